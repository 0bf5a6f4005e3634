package godmode.core.consistency;

import godmode.core.catalog.CapClass;
import godmode.core.catalog.ConsensusProtocol;
import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.ReplicationStyle;
import java.util.Optional;
import java.util.stream.Stream;

/** How a store keeps its replicas consistent. */
public enum ReplicationMechanism {
  /** One member holds the data. */
  SINGLE_NODE,
  /** Raft, Zab, Paxos. Whether each write waits for the majority can be up to the client. */
  CONSENSUS,
  /** An elected leader waits for its in-sync replicas. */
  IN_SYNC_REPLICAS,
  /** A primary accepts writes; unless it waits for a replica, a failover can lose some. */
  ASYNCHRONOUS,
  /** Every replica accepts writes. */
  LEADERLESS,
  /** Each item is on one member, so a partition separates no replicas. */
  UNREPLICATED,
  /** The provider of the service replicates, by means that it does not publish. */
  MANAGED,
  /** Not known, or chosen by a setting that no file shows. */
  UNKNOWN;

  /** Whether replicas on the minority side of a partition cannot accept writes at all. */
  public boolean stopsTheMinority() {
    return this == CONSENSUS || this == IN_SYNC_REPLICAS;
  }

  /** Whether members of a store may hold replicas of the same item. */
  public static boolean mayReplicate(Cluster store) {
    return of(store) != UNREPLICATED;
  }

  /**
   * The mechanism of a store with several members. What the design declares counts where the
   * product leaves the choice open.
   */
  static ReplicationMechanism of(Cluster store) {
    ReplicationMechanism product = store.technology().map(ReplicationMechanism::of).orElse(UNKNOWN);
    boolean configured = product != ASYNCHRONOUS || isReplicated(store);
    boolean open = product == UNKNOWN || product == UNREPLICATED || product == MANAGED;
    return open || !configured
        ? store
            .fact(Attributes.REPLICATION_STYLE)
            .value()
            .map(ReplicationMechanism::declared)
            .orElse(configured ? product : UNKNOWN)
        : product;
  }

  /**
   * Whether something shows that the members of a store replicate. Several servers of a product
   * that can replicate may be unrelated, such as a plain Deployment of Redis.
   */
  private static boolean isReplicated(Cluster store) {
    return store.members().size() > 1
        || Stream.of(
                Attributes.REPLICATION_MODE,
                Attributes.FAILOVER,
                Attributes.SENTINELS,
                Attributes.MIN_REPLICAS_TO_WRITE,
                Attributes.SYNCHRONOUS_COPIES)
            .anyMatch(attribute -> store.fact(attribute).value().isPresent());
  }

  private static ReplicationMechanism declared(ReplicationStyle style) {
    return switch (style) {
      case QUORUM -> CONSENSUS;
      case SINGLE_LEADER -> ASYNCHRONOUS;
      case LEADERLESS, MULTI_LEADER -> LEADERLESS;
      default -> UNKNOWN;
    };
  }

  /**
   * A protocol in which only some members vote governs only their part, such as Kafka's metadata,
   * and not the data.
   */
  private static ReplicationMechanism of(Technology known) {
    if (known.quorum("data").isPresent()) {
      return IN_SYNC_REPLICAS;
    }
    Optional<ConsensusProtocol> protocol = known.consensus().map(it -> it.protocol());
    boolean refuses = known.cap().filter(cap -> cap.stance() == CapClass.CP).isPresent();
    boolean alone = known.cap().filter(cap -> cap.stance() == CapClass.SINGLE_COPY).isPresent();
    boolean allVote = known.quorum("members").or(() -> known.quorum("copies")).isPresent();
    return protocol
        .map(
            it ->
                switch (it) {
                  case RAFT, ZAB, PAXOS, VIRTUAL_SYNCHRONY ->
                      refuses && allVote ? CONSENSUS : UNKNOWN;
                  case MAJORITY_VOTING -> refuses ? IN_SYNC_REPLICAS : UNKNOWN;
                  case PRIMARY_BACKUP -> ASYNCHRONOUS;
                  case GOSSIP -> LEADERLESS;
                  case MANAGED -> MANAGED;
                  case NONE -> alone ? UNREPLICATED : UNKNOWN;
                  case DELEGATED -> UNKNOWN;
                })
        .orElse(UNKNOWN);
  }
}
