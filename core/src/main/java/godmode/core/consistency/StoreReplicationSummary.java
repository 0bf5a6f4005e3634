package godmode.core.consistency;

import godmode.core.design.Cluster;
import godmode.core.design.Design;
import java.util.List;
import java.util.Optional;

/**
 * What CAP needs to know of one store in all environments. The failure analysis has the rest.
 *
 * @param store id of the component
 * @param product its name for a sentence
 * @param members of the largest environment; empty if unknown
 */
public record StoreReplicationSummary(
    String store, String product, Optional<Integer> members, ReplicationMechanism mechanism) {

  /** Of a store that one of the designs has. */
  static StoreReplicationSummary of(List<Design> designs, Cluster store) {
    MemberCountsByEnvironment sizes = MemberCountsByEnvironment.of(designs, store.id());
    return sizes.isSingle()
        ? new StoreReplicationSummary(
            store.id(), store.product(), Optional.of(1), ReplicationMechanism.SINGLE_NODE)
        : new StoreReplicationSummary(
            store.id(), store.product(), sizes.largest(), ReplicationMechanism.of(store));
  }

  /** Whether a partition can separate replicas; unknown members may be several. */
  public boolean canBeSeparated() {
    return mechanism != ReplicationMechanism.SINGLE_NODE
        && mechanism != ReplicationMechanism.UNREPLICATED;
  }

  /** The minority as a phrase: {@code 1 of the 3 members of kafka}. */
  String minority() {
    return members
        .filter(n -> n > 1)
        .map(n -> Math.max(1, (n - 1) / 2) + " of the " + n + " members of " + store)
        .orElse("one member of " + store);
  }

  /** The members that remain connected. */
  String majority() {
    return members
        .filter(n -> n > 1)
        .map(n -> "the other " + (n - Math.max(1, (n - 1) / 2)))
        .orElse("the others");
  }
}
