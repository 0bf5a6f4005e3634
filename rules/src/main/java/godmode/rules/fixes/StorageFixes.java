package godmode.rules.fixes;

import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.failure.StoreAnalysis;
import godmode.core.review.Fix;
import godmode.core.vocabulary.Orchestrator;
import godmode.rules.ProductLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes to where a store keeps its data, and how many copies it keeps. */
public final class StorageFixes {
  private StorageFixes() {}

  /** Mounts a volume where there is none. It starts empty. */
  public static Fix addVolume(StoreAnalysis store) {
    RuleSubject subject = store.subject();
    List<String> steps = new ArrayList<>();
    steps.add("Back up the data first; the change replaces the container.");
    if (!subject.fact(Attributes.START_ORDER).isAbsent()) {
      steps.add("Recreate the StatefulSet (--cascade=orphan); its claim templates are immutable.");
    }
    steps.add(
        store.replication().copies().matches(copies -> copies > 1)
            ? "Replace one member at a time and wait until it has caught up. Move the primary or"
                + " leader away before you replace it."
            : "Restore the data into the new volume.");
    boolean docker =
        store.isOnOneHost()
            || subject
                .fact(Attributes.ORCHESTRATOR)
                .value()
                .equals(Optional.of(Orchestrator.SWARM));
    return Fix.needsSteps(
            "Mount "
                + (docker ? "a named volume" : "a PersistentVolumeClaim")
                + " at "
                + subject.fact(Attributes.DATA_DIRECTORY).value().orElse("its data directory")
                + ".",
            steps)
        .changing(subject.fact(Attributes.PERSISTENT), true);
  }

  /** Gives each instance its own volume. */
  public static Fix separateVolumes() {
    return Fix.needsDecision(
            "Run 1 instance with strategy.type: Recreate.",
            "Back up the data, and check it for corruption.")
        .or("Or migrate to a StatefulSet with volumeClaimTemplates and configure replication.");
  }

  /** Raises the replication factor of a store. */
  public static Fix raiseFactor(RuleSubject store, int value) {
    Fact<Integer> factor = store.fact(Attributes.REPLICATION_FACTOR);
    String key = SettingKeys.of(factor, store);
    if (ProductLookup.runs(store, "kafka")) {
      return KafkaFixes.raiseFactor(key, List.of(factor), value);
    }
    return Fix.needsSteps(
            "Set " + key + " to " + value + ".",
            "Make sure that at least " + value + " members run.",
            "Copy the existing data to the new replicas with a repair or rebalance; until then,"
                + " they can answer reads without it.")
        .changing(factor, value);
  }
}
