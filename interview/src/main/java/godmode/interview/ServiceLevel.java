package godmode.interview;

import godmode.core.design.Pacelc;
import godmode.core.failure.Loss;
import godmode.core.vocabulary.SharedPhrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a class of data needs, or what its stores provide, in the values of the design record.
 *
 * @param failures how many members may fail while writes continue
 * @param loss which acknowledged writes may be lost
 * @param serves whether both sides of a partition accept writes
 * @param staleReads whether a read may miss the latest write
 * @param recent the RPO that stands for the loss of the latest writes
 */
record ServiceLevel(int failures, Loss loss, boolean serves, boolean staleReads, String recent) {
  /** A level at which replication lag is all that may be lost. */
  ServiceLevel(int failures, Loss loss, boolean serves, boolean staleReads) {
    this(failures, loss, serves, staleReads, "1m");
  }

  /**
   * The values by field name below {@code data.NAME}.
   *
   * @param replicated whether the CAP choice is part of it
   */
  Map<String, String> values(boolean replicated) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("survives", Integer.toString(failures));
    if (loss == Loss.ALL) {
      values.put("disposable", "true");
    } else {
      values.put("rpo", loss == Loss.NONE ? "0s" : recent);
    }
    if (replicated) {
      values.put("reads", staleReads ? "any" : "latest");
      values.put("partition", serves ? "serve" : "refuse");
      values.put("else", staleReads ? "latency" : "consistency");
    }
    return values;
  }

  /** The same values in the terms that people look up. */
  String terms(boolean replicated) {
    List<String> terms = new ArrayList<>();
    terms.add("tolerates " + SharedPhrases.count(failures, "failure"));
    terms.add(loss == Loss.ALL ? "no RPO" : "RPO " + (loss == Loss.NONE ? "0s" : recent));
    if (replicated) {
      terms.add(staleReads ? "stale reads" : "latest reads");
      terms.add(serves ? "AP" : "CP");
      terms.add(Pacelc.of(!serves, !staleReads).word());
    }
    return String.join(", ", terms);
  }
}
