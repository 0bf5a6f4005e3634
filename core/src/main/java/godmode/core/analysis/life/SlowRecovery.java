package godmode.core.analysis.life;

import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Mishap;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.fact.Fact;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a member of a store does after a crash before it responds.
 *
 * @param duration how long that often takes
 */
public record SlowRecovery(String work, Duration duration) {
  private static final Duration STATE_TRANSFER = Duration.ofMinutes(10);
  private static final Duration LOG_REPLAY = Duration.ofMinutes(2);

  /** Even small databases sometimes need this long. */
  private static final Duration SHORT_REPLAY = Duration.ofMinutes(1);

  private static final Map<String, SlowRecovery> BY_PRODUCT =
      Map.of(
          "galera", new SlowRecovery("a state transfer (SST)", STATE_TRANSFER),
          "mysql-group-replication", new SlowRecovery("distributed recovery", STATE_TRANSFER),
          "mysql", new SlowRecovery("InnoDB crash recovery", LOG_REPLAY),
          "postgresql", new SlowRecovery("crash recovery", LOG_REPLAY),
          "mongodb", new SlowRecovery("recovery from the journal", LOG_REPLAY),
          "cassandra", new SlowRecovery("the replay of its commit log", LOG_REPLAY),
          "neo4j", new SlowRecovery("recovery from its transaction log", LOG_REPLAY));

  public static Optional<SlowRecovery> of(Cluster store) {
    return store.technology().map(it -> BY_PRODUCT.get(it.id()));
  }

  /** A log replay often ends within a minute, unlike a transfer of all data. */
  private boolean oftenEndsWithin(Duration deadline) {
    return deadline.compareTo(duration.equals(LOG_REPLAY) ? SHORT_REPLAY : duration) >= 0;
  }

  /** The stores whose liveness probe gives up too early. */
  static Stream<Mishap> mishaps(Design design) {
    return design.clusters().stream()
        .flatMap(store -> of(store).flatMap(it -> it.mishap(store)).stream());
  }

  private Optional<Mishap> mishap(Cluster store) {
    Fact<Duration> deadline = store.fact(Attributes.LIVENESS_DEADLINE);
    return deadline
        .value()
        .filter(it -> !oftenEndsWithin(it))
        .map(
            it ->
                new Mishap(
                    store.id(),
                    Mishap.Kind.KILLED_RECOVERY,
                    List.of(Long.toString(it.toSeconds()), work),
                    Certainty.WRITTEN.varyingIf(true).guessedUnless(!store.isProductGuessed()),
                    deadline.places(),
                    List.of()));
  }
}
