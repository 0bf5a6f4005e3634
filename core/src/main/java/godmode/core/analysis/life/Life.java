package godmode.core.analysis.life;

import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.DetectedWiring;
import godmode.core.assembly.evidence.Mishap;
import godmode.core.assembly.evidence.Wiring;
import godmode.core.facts.vocabulary.Grouping;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What goes wrong in a deployment on an ordinary day. */
public record Life(List<Mishap> mishaps) {
  private static final Set<Mishap.Kind> NEED_REQUESTS =
      EnumSet.of(Mishap.Kind.EARLY_TRAFFIC, Mishap.Kind.LATE_TRAFFIC, Mishap.Kind.DEPLOY_GAP);

  /** At most one mishap of each kind for each component, in the order of the moments. */
  public static Life of(Design design) {
    return design.derived(Life.class, Life::compute);
  }

  public boolean has(Mishap.Kind kind, String component) {
    return mishaps.stream().anyMatch(it -> it.kind() == kind && it.owner().equals(component));
  }

  private static Life compute(Design design) {
    Stream<Mishap> detected =
        design.wiring().stream()
            .map(DetectedWiring::wiring)
            .filter(Mishap.class::isInstance)
            .map(Mishap.class::cast)
            .filter(it -> !design.environment().isForDevelopment() || !needsProduction(it.kind()))
            .filter(
                it ->
                    design.service(it.owner()).isPresent()
                        || design.cluster(it.owner()).isPresent())
            .map(
                it ->
                    NEED_REQUESTS.contains(it.kind())
                        ? it.known(it.certainty().guessedUnless(getsRequests(it.owner(), design)))
                        : it);
    return new Life(
        Grouping.by(
                ObservedMishaps.applied(
                    design, Stream.concat(detected, SlowRecovery.mishaps(design))),
                it -> List.of(it.kind(), it.owner()))
            .map(alike -> Collections.max(alike, Comparator.comparing(Mishap::voice)))
            .sorted(Comparator.comparing(Mishap::kind).thenComparing(Mishap::owner))
            .toList());
  }

  /** A deployment for development does not run for a year, and is often meant to start empty. */
  private static boolean needsProduction(Mishap.Kind kind) {
    return kind.moment() == Mishap.Moment.YEAR
        || kind == Mishap.Kind.WIPING_START
        || kind == Mishap.Kind.MISSED_BOOT;
  }

  /** A Service alone proves no requests, because many exist only for metrics. */
  private static boolean getsRequests(String id, Design design) {
    return design.linksTo(id).stream()
            .anyMatch(
                link -> design.service(link.source()).filter(it -> it.type().observes()).isEmpty())
        || design.wiring().stream()
            .anyMatch(
                it ->
                    it.wiring() instanceof Wiring.Entry entry
                        && entry.kind() == Wiring.EntryKind.PUBLIC
                        && entry.handler().equals(id));
  }
}
