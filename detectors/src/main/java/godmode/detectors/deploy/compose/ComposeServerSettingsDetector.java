package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.Claim.AttributeUnread;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.server.settings.FactsFromSettings;
import godmode.detectors.server.settings.ServerExecutables;
import godmode.detectors.server.settings.ServerSettingsReader;
import godmode.formats.ParsedRepository;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reports the server settings of Compose projects: replication factors, quorums and peers. */
@AutoService(Detector.class)
public final class ComposeServerSettingsDetector implements Detector {
  @Override
  public String id() {
    return "compose-settings";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      for (Container container : project.containers()) {
        Optional<FactsFromSettings> reading =
            project
                .technology(container)
                .map(
                    technology ->
                        ServerSettingsReader.of(technology, container.settings(), container.at()));
        if (reading.isPresent()) {
          project
              .evidenceSinks(id(), sink, container)
              .forEach(out -> settings(container, reading.get(), out));
        }
      }
      ComposeSentinels.of(project)
          .forEach(
              (primary, sentinels) ->
                  project
                      .evidenceSinks(id(), sink, primary)
                      .forEach(out -> watched(primary, sentinels, out)));
    }
  }

  /** Who watches a server says how many must agree that it is down; the server does not. */
  private static void watched(
      Container primary, List<Container> sentinels, EvidenceSink.Scoped out) {
    SourceLocation first = sentinels.get(0).at();
    out.stated(
        ComposeSentinels.count(sentinels)
            .<Claim>map(
                n ->
                    new AttributeSeen(
                        primary.name(), ObservedValue.stated(Attributes.SENTINELS, n, first)))
            .orElseGet(
                () ->
                    new AttributeUnread(
                        primary.name(),
                        Attributes.SENTINELS,
                        "the files do not fix how many Sentinels run")),
        first);
    boolean set = false;
    for (Container sentinel : sentinels) {
      FactsFromSettings reading = ServerSettingsReader.of("redis", sentinel.settings());
      for (ObservedValue<?> observed : reading.values()) {
        if (observed.attribute().equals(Attributes.SENTINEL_QUORUM)) {
          out.stated(new AttributeSeen(primary.name(), observed), observed.at());
          set = true;
        }
      }
      set |=
          reading.gaps().stream()
              .anyMatch(gap -> gap.attribute().equals(Attributes.SENTINEL_QUORUM));
    }
    OptionalInt standard = ServerExecutables.defaultQuorum(sentinels.get(0).image());
    if (!set && standard.isPresent()) {
      SourceLocation at = sentinels.get(0).imageAt();
      ObservedValue<Integer> quorum =
          ObservedValue.byDefault(Attributes.SENTINEL_QUORUM, standard.getAsInt(), at);
      out.inferred(new AttributeSeen(primary.name(), quorum), at);
    }
  }

  private static void settings(
      Container container, FactsFromSettings reading, EvidenceSink.Scoped out) {
    for (ObservedValue<?> observed : reading.values()) {
      out.stated(new AttributeSeen(container.name(), observed), observed.at());
    }
    for (FactsFromSettings.Gap gap : reading.gaps()) {
      out.stated(new AttributeUnread(container.name(), gap.attribute(), gap.why()), gap.at());
    }
  }
}
