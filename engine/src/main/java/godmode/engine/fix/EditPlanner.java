package godmode.engine.fix;

import godmode.core.catalog.TechnologyLookup;
import godmode.core.fact.Attributes;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.core.review.Finding;
import godmode.core.review.Review;
import godmode.engine.fix.Target.Site;
import godmode.formats.edit.EditRefused;
import godmode.formats.edit.EditedSnapshot;
import godmode.formats.edit.Literals;
import godmode.formats.edit.References;
import godmode.formats.edit.References.Definition;
import godmode.formats.edit.Span;
import godmode.formats.edit.ValueFinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Proposes edits for the changes of a fix. Whether they work is for {@link Verification}. */
final class EditPlanner {
  /** How many definitions of a reference are tried, one by one. */
  private static final int DEFINITIONS_MAX = 3;

  /**
   * An edit that adds lines.
   *
   * @param at the place that it works from; places further up stay valid
   */
  record Addition(SourceLocation at, UnaryOperator<String> edit) {}

  private record Replacement(List<Definition> definitions, String value, String key) {}

  private final EditedSnapshot files;
  private final Review review;
  private final References references;
  private final MissingSettings missing;

  EditPlanner(EditedSnapshot files, Review review, TechnologyLookup catalog) {
    this.files = files;
    this.review = review;
    this.references = new References(files);
    this.missing = new MissingSettings(catalog);
  }

  /**
   * Ways to make the changes, the most likely first. Each has new texts by path.
   *
   * @throws EditRefused if there is none
   */
  List<SortedMap<String, String>> candidates(Finding finding) {
    List<Replacement> replacements = new ArrayList<>();
    List<Addition> additions = new ArrayList<>();
    Set<SourceLocation> judged = new HashSet<>();
    for (var change : finding.remedy().changes()) {
      Target target = Target.of(change, finding, review);
      List<Addition> structural = WorkloadEdits.of(target, files);
      additions.addAll(structural);
      if (structural.isEmpty()) {
        plan(target, replacements, additions, judged);
      }
    }
    replacements.forEach(it -> requireUnshared(it, judged, replacements));
    int ways = replacements.stream().mapToInt(it -> it.definitions().size()).max().orElse(1);
    List<SortedMap<String, String>> candidates = new ArrayList<>();
    for (int way = 0; way < Math.min(ways, DEFINITIONS_MAX); way++) {
      candidates.add(apply(replacements, way, additions));
    }
    if (ways > 1) {
      candidates.add(apply(replacements, -1, additions));
    }
    if (candidates.get(0).isEmpty()) {
      throw new EditRefused("no edit is known for it");
    }
    for (String file : candidates.get(0).keySet()) {
      if (review.topology().chartValueOrigins().isThirdParty(SourceLocation.startOf(file))) {
        throw new EditRefused(file + " belongs to a chart that others maintain");
      }
    }
    return candidates;
  }

  private void plan(
      Target target,
      List<Replacement> replacements,
      List<Addition> additions,
      Set<SourceLocation> judged) {
    List<Site> written =
        target.sites().stream().filter(it -> it.directness() != InferenceLevel.DEFAULT).toList();
    if (target.attribute().equals(Attributes.MISPLACED_VOLUME)) {
      VolumeEdits.requireOwnDirectory(target.value());
    }
    if (written.isEmpty()) {
      additions.addAll(missing.additions(target));
    }
    for (Site site : written) {
      if (!Literals.same(site.value(), target.value())) {
        Span token = token(target, site);
        judged.add(references.lineOf(token));
        replacements.add(replacement(target, site, token));
      }
    }
  }

  private static String key(Target target, Site site) {
    return site.key().isEmpty() ? target.attribute().label() : site.key();
  }

  private Span token(Target target, Site site) {
    Class<?> type = target.attribute().type();
    boolean exact = target.attribute().isSetting() || type == Integer.class;
    String text = files.text(site.at().file());
    String key = key(target, site);
    Optional<Span> token = ValueFinder.find(text, site.at(), key, site.value(), exact);
    if (token.isEmpty() && target.attribute().equals(Attributes.ACKNOWLEDGED_BY)) {
      token = ValueFinder.find(text, site.at(), "acks", site.value(), false);
    }
    return token
        .filter(it -> type != Duration.class || it.in(text).matches("\\d+"))
        .orElseThrow(() -> new EditRefused(site.at() + " does not spell out the value of " + key));
  }

  private Replacement replacement(Target target, Site site, Span token) {
    List<Definition> definitions = references.follow(token, site.value());
    if (definitions.isEmpty()) {
      throw new EditRefused("the value at " + site.at() + " is computed");
    }
    return new Replacement(definitions, target.value(), key(target, site));
  }

  /** Refuses a variable that other settings use, too. */
  private void requireUnshared(
      Replacement replacement, Set<SourceLocation> judged, List<Replacement> all) {
    Definition strongest = replacement.definitions().get(0);
    for (SourceLocation use : strongest.uses()) {
      if (strongest.uses().size() > 1
          && !judged.contains(use)
          && all.stream().noneMatch(it -> references.sets(use, it.key()))) {
        throw new EditRefused(
            "the value at " + references.lineOf(strongest.value()) + " is shared with " + use);
      }
    }
  }

  /**
   * @param way which definition of each value to change; all of them if negative
   */
  private SortedMap<String, String> apply(
      List<Replacement> replacements, int way, List<Addition> additions) {
    Map<Span, String> spans =
        new TreeMap<>(Comparator.comparing(Span::file).thenComparing(Span::start).reversed());
    for (Replacement replacement : replacements) {
      List<Definition> all = replacement.definitions();
      (way < 0 ? all : List.of(all.get(Math.min(way, all.size() - 1))))
          .forEach(it -> spans.put(it.value(), replacement.value()));
    }
    EditedSnapshot edited = files;
    for (Map.Entry<Span, String> entry : spans.entrySet()) {
      Span span = entry.getKey();
      String text = edited.text(span.file());
      edited =
          edited.with(
              span.file(), span.replace(text, Literals.replacing(text, span, entry.getValue())));
    }
    for (Addition addition :
        additions.stream().sorted(Comparator.comparing(Addition::at).reversed()).toList()) {
      String file = addition.at().file();
      edited = edited.with(file, addition.edit().apply(edited.text(file)));
    }
    return edited.changedSince(files);
  }
}
