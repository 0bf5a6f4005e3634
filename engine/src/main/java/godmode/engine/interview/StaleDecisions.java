package godmode.engine.interview;

import godmode.core.design.BusinessOperation;
import godmode.core.design.Cluster;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.interview.advice.DecisionContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Marks decisions that depend on a data class's CAP choice for review when that choice changes. */
final class StaleDecisions {
  private StaleDecisions() {}

  /** The record paths that depend on the CAP choice of a data class. */
  static List<String> dependents(DecisionContext it, String dataClass) {
    String data = "data." + DesignRecordKey.key(dataClass) + ".";
    List<String> paths = new ArrayList<>();
    List.of("else", "conflicts.strategy", "rpo", "rto").forEach(f -> paths.add(data + f));
    for (BusinessOperation operation : it.operations()) {
      if (operation.dataClass().equals(dataClass)) {
        paths.add(DesignRecordKey.of("operations.*.consistency", operation.id()));
      }
    }
    for (Cluster store : it.storesOf(dataClass)) {
      paths.add(DesignRecordKey.of("stores.*.replication.style", store.id()));
      paths.add(DesignRecordKey.of("stores.*.failover", store.id()));
    }
    paths.add("consensus.protocol");
    paths.add("consensus.because");
    List.of("during", "healing", "after").forEach(f -> paths.add("partition-plan." + f));
    return paths;
  }

  /**
   * The paths to mark, with the reason.
   *
   * @param before the previous declarations
   * @param after the current declarations
   * @param given the answers of this session, which are not stale
   */
  static Map<String, String> of(
      DeclaredValues before, DeclaredValues after, DecisionContext it, Set<String> given) {
    Map<String, String> marks = new LinkedHashMap<>();
    for (String dataClass : it.classes()) {
      for (String field : List.of("reads", "partition")) {
        String path = "data." + DesignRecordKey.key(dataClass) + "." + field;
        Optional<String> old = before.text(path);
        Optional<String> now = after.text(path);
        if (old.isPresent() && now.isPresent() && !old.equals(now)) {
          for (String dependent : dependents(it, dataClass)) {
            if (before.text(dependent).isPresent() && !given.contains(dependent)) {
              marks.putIfAbsent(dependent, path + " was " + old.get() + " and is " + now.get());
            }
          }
        }
      }
    }
    return marks;
  }
}
