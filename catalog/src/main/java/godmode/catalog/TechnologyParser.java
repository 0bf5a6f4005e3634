package godmode.catalog;

import godmode.core.catalog.CapClass;
import godmode.core.catalog.CapStance;
import godmode.core.catalog.ClusteringTrait;
import godmode.core.catalog.ConsensusProfile;
import godmode.core.catalog.ConsensusProtocol;
import godmode.core.catalog.ConsistencyOptions;
import godmode.core.catalog.CustomResource;
import godmode.core.catalog.DefaultSettingRisk;
import godmode.core.catalog.DefaultTimeout;
import godmode.core.catalog.DocumentedSetting;
import godmode.core.catalog.EvenVoterCountEffect;
import godmode.core.catalog.FactExtractionPattern;
import godmode.core.catalog.FaultInjectionStudy;
import godmode.core.catalog.FencingSupport;
import godmode.core.catalog.FencingTokenUsability;
import godmode.core.catalog.Fingerprints;
import godmode.core.catalog.PacelcClass;
import godmode.core.catalog.PacelcStance;
import godmode.core.catalog.PackageEcosystem;
import godmode.core.catalog.QuorumModel;
import godmode.core.catalog.ReplicationProfile;
import godmode.core.catalog.SettingSyntax;
import godmode.core.catalog.ShardingProfile;
import godmode.core.catalog.SourceCitations;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyNote;
import godmode.core.catalog.TechnologyRole;
import godmode.core.catalog.VersionRange;
import godmode.core.evidence.ComponentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses a technology file; the module's README describes the keys. */
final class TechnologyParser {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.]+");

  private TechnologyParser() {}

  static Technology technology(
      String id, YamlSection file, Optional<ReplicationProfile> replication) {
    List<DocumentedSetting> settings =
        new ArrayList<>(file.list("settings", TechnologyParser::setting));
    settings.addAll(file.list("more-settings", TechnologyParser::setting));
    return new Technology(
        id,
        file.text("name"),
        file.constant(ComponentType.class, "type"),
        file.constants(TechnologyRole.class, "roles"),
        file.flag("stateful"),
        file.optionalText("data-model"),
        file.optional("fingerprints", TechnologyParser::fingerprints)
            .orElseThrow(() -> new IllegalArgumentException("'fingerprints' is missing")),
        file.list("quorums", TechnologyParser::quorum),
        file.optional("consensus", TechnologyParser::consensus),
        file.optional("cap", TechnologyParser::cap),
        file.optional("pacelc", TechnologyParser::pacelc),
        file.optional("consistency", TechnologyParser::consistency),
        settings,
        file.optional("fencing", TechnologyParser::fencing),
        file.optional("split-brain", TechnologyParser::remark),
        file.optional("sharding", TechnologyParser::sharding),
        file.list("timings", TechnologyParser::timing),
        file.optional("lifecycle", TechnologyParser::remark),
        file.list("analyses", TechnologyParser::analysis),
        file.list("remarks", TechnologyParser::remark),
        file.texts("sources"),
        file.optional("written-in", TechnologyParser::spelling).orElse(SettingSyntax.PLAIN),
        file.listByName("hazards", HazardParser::hazard),
        file.constants(ClusteringTrait.class, "traits"),
        replication);
  }

  private static SettingSyntax spelling(YamlSection in) {
    return new SettingSyntax(
        in.texts("programs"),
        in.texts("files"),
        in.texts("environment"),
        in.texts("options"),
        in.texts("below"),
        in.optionalText("voter"),
        in.texts("joins"),
        in.textsByWord("used-as"),
        in.list("patterns", TechnologyParser::clue));
  }

  private static FactExtractionPattern clue(YamlSection in) {
    return new FactExtractionPattern(
        in.texts("in"),
        in.optionalText("key"),
        in.optionalText("value").orElse("^"),
        in.texts("with"),
        in.texts("without"),
        in.textByWord("says"),
        in.optionalFlag("inferred").orElse(false));
  }

  private static Fingerprints fingerprints(YamlSection in) {
    return new Fingerprints(
        in.texts("images"),
        in.texts("bare-images"),
        in.texts("weak-images"),
        in.numbers("ports"),
        in.textsByConstant(PackageEcosystem.class, "dependencies"),
        in.textsByConstant(PackageEcosystem.class, "server-dependencies"),
        in.texts("configuration-keys"),
        in.texts("server-configuration-keys"),
        in.texts("server-environment"),
        in.texts("weak-server-environment"),
        in.texts("client-environment"),
        in.texts("environment"),
        in.texts("url-schemes"),
        in.texts("files"),
        in.texts("weak-files"),
        in.list("resources", TechnologyParser::resource),
        in.texts("java-imports"),
        in.texts("server-annotations"),
        in.texts("client-annotations"));
  }

  private static CustomResource resource(YamlSection in) {
    return new CustomResource(
        in.text("api"),
        in.text("kind"),
        in.optionalText("members"),
        in.optionalText("members-default"),
        in.textByWord("sets"),
        in.textByWord("paths"),
        in.optionalText("note"),
        in.provenance());
  }

  private static QuorumModel quorum(YamlSection in) {
    return new QuorumModel(
        in.text("of"),
        in.optionalText("formula"),
        in.number("minimum"),
        in.optionalText("minimum-text"),
        in.numbers("recommended-sizes"),
        in.optionalText("recommended"),
        in.number("maximum"),
        in.constant(EvenVoterCountEffect.class, "even"),
        in.texts("invariants"),
        in.optionalText("note"),
        in.provenance());
  }

  private static ConsensusProfile consensus(YamlSection in) {
    return new ConsensusProfile(
        in.constant(ConsensusProtocol.class, "protocol"), in.text("note"), in.provenance());
  }

  private static CapStance cap(YamlSection in) {
    return new CapStance(
        in.constant(CapClass.class, "stance"),
        in.texts("tunable-by"),
        in.optionalText("note"),
        in.provenance());
  }

  private static PacelcStance pacelc(YamlSection in) {
    return new PacelcStance(
        in.constant(PacelcClass.class, "stance"),
        in.text("when"),
        in.optionalText("otherwise"),
        in.provenance());
  }

  private static ConsistencyOptions consistency(YamlSection in) {
    return new ConsistencyOptions(
        in.optional("read", TechnologyParser::levels),
        in.optional("write", TechnologyParser::levels),
        in.optional("isolation", TechnologyParser::levels),
        in.provenance());
  }

  private static ConsistencyOptions.Levels levels(YamlSection in) {
    return new ConsistencyOptions.Levels(
        in.texts("levels"), in.text("default"), in.optionalText("note"));
  }

  private static DocumentedSetting setting(YamlSection in) {
    return new DocumentedSetting(
        in.text("key"),
        in.texts("scopes"),
        standard(in),
        defaults(in),
        in.optionalText("unit").orElse(""),
        in.text("safe"),
        in.constant(DefaultSettingRisk.class, "risk"),
        in.text("why"),
        in.optionalText("versions"),
        in.optionalText("environment"),
        in.optionalText("formerly"),
        in.texts("also"),
        says(in),
        in.optionalText("note"),
        in.provenance());
  }

  /** {@code says: peers}, or with words {@code says: {flush: {'off': never}}}. */
  private static SortedMap<String, SortedMap<String, String>> says(YamlSection in) {
    SortedMap<String, SortedMap<String, String>> says = new TreeMap<>();
    if (in.isMapping("says")) {
      in.optional(
          "says",
          words -> {
            in.keys("says").forEach(attribute -> says.put(attribute, words.textByWord(attribute)));
            return says;
          });
    } else {
      in.texts("says").forEach(attribute -> says.put(attribute, new TreeMap<>()));
    }
    return says;
  }

  /** The default as display text: {@code 1 (<3.0), all (>=3.0)}. */
  private static String standard(YamlSection in) {
    return in.isMapping("default")
        ? in.textByWord("default").entrySet().stream()
            .map(entry -> entry.getValue() + " (" + entry.getKey() + ")")
            .collect(Collectors.joining(", "))
        : in.text("default");
  }

  /** Only plain values. A default that needs a sentence is display text. */
  private static List<DocumentedSetting.Default> defaults(YamlSection in) {
    if (in.isMapping("default")) {
      return in.textByWord("default").entrySet().stream()
          .map(
              entry ->
                  new DocumentedSetting.Default(VersionRange.of(entry.getKey()), entry.getValue()))
          .toList();
    }
    String text = in.text("default");
    return PLAIN.matcher(text).matches()
        ? List.of(new DocumentedSetting.Default(VersionRange.all(), text))
        : List.of();
  }

  private static FencingSupport fencing(YamlSection in) {
    return new FencingSupport(
        in.text("token"),
        in.constant(FencingTokenUsability.class, "usable-by-resource"),
        in.optionalText("condition"),
        in.optionalText("how"),
        in.optionalText("note"),
        in.provenance());
  }

  private static ShardingProfile sharding(YamlSection in) {
    return new ShardingProfile(
        in.text("key"),
        in.optionalText("hot-spot"),
        in.optionalText("reversible"),
        in.optionalText("sizing"),
        in.provenance());
  }

  private static DefaultTimeout timing(YamlSection in) {
    return new DefaultTimeout(in.text("key"), in.text("value"), in.provenance());
  }

  /** An analysis is its own source. */
  private static FaultInjectionStudy analysis(YamlSection in) {
    String address = in.text("address");
    int year = in.number("year").orElseThrow(() -> new IllegalArgumentException("no year"));
    Optional<String> part = in.optionalText("unverified-part");
    boolean unverified = in.optionalFlag("unverified").orElse(false);
    return new FaultInjectionStudy(
        in.text("target"),
        year,
        in.text("finding"),
        address,
        new SourceCitations(List.of(address), unverified, part));
  }

  private static TechnologyNote remark(YamlSection in) {
    return new TechnologyNote(in.text("about"), in.text("text"), in.provenance());
  }
}
