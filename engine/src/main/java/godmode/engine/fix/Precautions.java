package godmode.engine.fix;

import java.util.ArrayList;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.design.Cluster;
import godmode.core.review.Fix;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import godmode.core.vocabulary.Orchestrator;
import java.util.Set;
import godmode.core.vocabulary.Storage;
import godmode.core.review.Fix.Applicability;
import godmode.engine.fix.Addition.Caution;

/** Adds to a fix what deploying its edit does to a store: it restarts, and may lose its data. */
final class Precautions {
  /** Changing these replaces no running member. */
  private static final Set<Attribute<?>> WITHOUT_RESTART =
      Set.of(
          Attributes.MAX_UNAVAILABLE,
          Attributes.UNREADY_ADDRESSES,
          Attributes.UPDATE_ORDER,
          Attributes.START_ORDER,
          Attributes.CLAIM_DELETION_POLICY,
          Attributes.PROXY_RETRIES,
          Attributes.SENTINELS,
          Attributes.SENTINEL_QUORUM,
          Attributes.MEMBERS);

  /** The steps of these fixes include the backup. */
  private static final Set<Attribute<?>> VOLUMES =
      Set.of(Attributes.PERSISTENT, Attributes.MISPLACED_VOLUME, Attributes.HOST_PATH);

  private final Set<String> first = new LinkedHashSet<>();
  private final Set<String> last = new LinkedHashSet<>();

  private Precautions() {}

  /** The fix, with the steps and the applicability that its edit has. */
  static Fix of(Fix fix, List<Target> targets, List<Caution> cautions) {
    Precautions precautions = new Precautions();
    cautions.forEach(it -> precautions.last.add(it.step()));
    boolean mounts = targets.stream().anyMatch(it -> VOLUMES.contains(it.attribute()));
    for (Target target : targets) {
      for (var owner : target.owners()) {
        if (owner instanceof Cluster store && !WITHOUT_RESTART.contains(target.attribute())) {
          precautions.restart(store, mounts);
        }
      }
    }
    return precautions.addTo(fix, cautions.stream().anyMatch(Caution::needsDecision));
  }

  private void restart(Cluster store, boolean mounts) {
    Orchestrator runner = store.fact(Attributes.ORCHESTRATOR).value().orElse(null);
    if (runner == Orchestrator.MANAGED) {
      return;
    }
    boolean keepsData =
        runner == Orchestrator.MACHINES
            || store.technology().filter(it -> !it.stateful()).isPresent()
            || store.fact(Attributes.STORAGE).value().filter(Storage::survivesRestart).isPresent();
    if (!keepsData && !mounts) {
      first.add(
          "Back up "
              + store.id()
              + ", and move its data to a volume before you deploy this. No volume is known to"
              + " hold it, so a replaced member can start empty and fail to rejoin.");
    }
    if (store.fact(Attributes.MEMBERS).value().equals(Optional.of(1))) {
      last.add(
          "Plan for an outage: " + store.id() + " has one member, and is down while it restarts.");
    } else if (runner == Orchestrator.COMPOSE) {
      last.add(
          "Deploy to one member at a time with 'docker compose up -d --no-deps SERVICE'; without a"
              + " name, all members restart at once.");
    }
  }

  private Fix addTo(Fix fix, boolean needsDecision) {
    List<String> steps = new ArrayList<>(first);
    steps.addAll(fix.steps());
    steps.addAll(last);
    Applicability applicability =
        needsDecision || fix.applicability() == Applicability.NEEDS_DECISION
            ? Applicability.NEEDS_DECISION
            : steps.isEmpty() ? Applicability.SAFE : Applicability.NEEDS_STEPS;
    return new Fix(fix.action(), applicability, steps, fix.alternatives(), fix.changes());
  }
}
