package godmode.core.failure;

import godmode.core.fact.Attributes;
import java.util.Optional;
import java.util.stream.Stream;

/** The outcomes in which an ordinary fault loses data of a store. */
public final class OrdinaryLosses {
  private OrdinaryLosses() {}

  /** The loss of the only host of a Compose project is left out: it hits all its stores. */
  public static Optional<FailureOutcome> ofAllData(StoreAnalysis store) {
    return Stream.of(Fault.RESTART, Fault.MAINTENANCE, Fault.MEMBER, Fault.NODE)
        .filter(fault -> fault != Fault.NODE || !store.isOnOneHost())
        .flatMap(fault -> store.outcome(fault).stream())
        .filter(it -> it.loss() == Loss.ALL && it.certain())
        .findFirst();
  }

  /** The loss of the latest writes in a failover, unless the design record accepts it. */
  public static Optional<FailureOutcome> inFailover(StoreAnalysis store) {
    return Stream.of(Fault.MEMBER, Fault.PARTITION)
        .flatMap(fault -> store.outcome(fault).stream())
        // A failover has happened only if some member still accepts writes.
        .filter(
            outcome ->
                outcome.loss() == Loss.RECENT
                    && (outcome.writes() == Writes.SPLIT || outcome.writes() == Writes.CONTINUE))
        .filter(it -> !acceptsLoss(store))
        .findFirst();
  }

  /** Also counts the writes that a crashed member had only in memory. */
  public static Optional<FailureOutcome> inFailoverOrCrash(StoreAnalysis store) {
    return inFailover(store)
        .or(
            () ->
                store
                    .outcome(Fault.MEMBER)
                    .filter(it -> it.loss() == Loss.RECENT && !acceptsLoss(store)));
  }

  /** An RPO above zero in the design record accepts the loss of the latest writes. */
  private static boolean acceptsLoss(StoreAnalysis store) {
    return store.subject().fact(Attributes.RPO).value().filter(rpo -> !rpo.isZero()).isPresent();
  }
}
