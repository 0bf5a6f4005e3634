package godmode.templates;

import godmode.core.catalog.ConsensusProfile;
import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.quorum.Majority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A cluster that decides by majority, with its number of voters.
 *
 * @param voters how many vote
 */
public record VotingCluster(Cluster cluster, int voters) {
  /** The clusters with a known number of voters, in design order. */
  public static List<VotingCluster> in(Design design) {
    List<VotingCluster> all = new ArrayList<>();
    for (Cluster cluster : design.clusters()) {
      of(cluster).ifPresent(all::add);
    }
    return all;
  }

  /** The voters of a cluster, if it votes and their number is known. */
  public static Optional<VotingCluster> of(Cluster cluster) {
    for (Attribute<Integer> attribute :
        List.of(Attributes.VOTERS, Attributes.SENTINELS, Attributes.PEERS)) {
      Optional<VotingCluster> given = of(cluster, cluster.fact(attribute));
      if (given.isPresent()) {
        return given;
      }
    }
    return membersVote(cluster) ? of(cluster, cluster.fact(Attributes.MEMBERS)) : Optional.empty();
  }

  private static Optional<VotingCluster> of(Cluster cluster, Fact<Integer> count) {
    return count.value().filter(n -> n > 0).map(n -> new VotingCluster(cluster, n));
  }

  /** A replicated database without voting has a primary that a person or another system chooses. */
  private static boolean membersVote(Cluster cluster) {
    Optional<Technology> known = cluster.technology();
    return known.isEmpty()
        ? cluster.type() == ComponentType.COORDINATION
        : known.get().quorum("members").isPresent()
            && known.get().consensus().filter(VotingCluster::votes).isPresent();
  }

  private static boolean votes(ConsensusProfile consensus) {
    return switch (consensus.protocol()) {
      case RAFT, ZAB, PAXOS, VIRTUAL_SYNCHRONY, MAJORITY_VOTING -> true;
      case PRIMARY_BACKUP, GOSSIP, DELEGATED, MANAGED, NONE -> false;
    };
  }

  /** How many must agree. */
  public int quorum() {
    return Majority.of(voters);
  }

  /** How many may fail. */
  public int tolerates() {
    return Majority.tolerates(voters);
  }
}
