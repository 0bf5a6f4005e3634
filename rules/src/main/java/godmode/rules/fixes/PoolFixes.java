package godmode.rules.fixes;

import godmode.core.fact.Fact;
import godmode.core.review.Fix;
import godmode.rules.Plural;
import java.util.List;

/** Changes to the connection pools of a database's clients. */
public final class PoolFixes {
  private PoolFixes() {}

  /** The connections that all instances of a service open together. */
  public record Demand(String service, Fact<Integer> pool, int instances, int connections) {
    @Override
    public String toString() {
      return service + " " + connections + " (" + Plural.of(instances, "instance") + ")";
    }
  }

  /** Shrinks all pools by one factor, with room for one more instance of each service. */
  public static Fix shrink(List<Demand> demands, int usable) {
    Fix fix =
        Fix.needsSteps(
            "Reduce the pools until all instances together open at most "
                + usable
                + " connections, including the extra instances of a rolling update.",
            "Check how many connections each instance uses at its peak; beyond the size of the"
                + " pool, requests wait.");
    long peak =
        demands.stream()
            .mapToLong(it -> it.connections() + it.connections() / Math.max(1, it.instances()))
            .sum();
    Fix edited = fix;
    for (Demand demand : demands) {
      long size = (long) demand.pool().value().orElse(0) * usable / peak;
      if (size < 2) {
        return fix; // a pool that small can deadlock
      }
      edited = edited.changing(demand.pool(), size);
    }
    return edited;
  }
}
