package godmode.rules.fixes;

import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.quorum.Majority;
import godmode.core.review.Fix;
import godmode.rules.Plural;
import godmode.rules.ProductLookup;
import java.util.Map;

/** Changes to the voters of a cluster. Products store their membership, so files do not set it. */
public final class MembershipFixes {
  private static final Map<String, String> HOW_TO_ADD =
      Map.of(
          "etcd",
          "Register each new member with 'etcdctl member add --learner', start it with"
              + " initial-cluster-state=existing, and promote it when it has caught up.",
          "zookeeper",
          "Add one server to the server list of all members and start it, then restart the others"
              + " one at a time, the leader last.",
          "kafka",
          "Add each controller with 'kafka-metadata-quorum.sh add-controller'. That needs a dynamic"
              + " quorum (Kafka 3.9 or later); do not edit controller.quorum.voters in place.",
          "mongodb",
          "Add each new member with rs.add(), and wait until it is a secondary.");

  private MembershipFixes() {}

  /** The step that adds a voter to a running cluster. */
  public static String addStep(RuleSubject cluster) {
    return ProductLookup.of(cluster)
        .map(product -> HOW_TO_ADD.get(product.id()))
        .orElse(
            "Join one new member at a time to the existing cluster, and wait until it has caught"
                + " up.");
  }

  /** The step that removes a voter from a running cluster. */
  public static String removeStep(RuleSubject cluster) {
    return "Remove one member at a time with the membership commands of "
        + ProductLookup.name(cluster)
        + " before you stop it; a stopped member can still count toward the quorum.";
  }

  /** Adds voters to reach a size. */
  public static Fix grow(RuleSubject cluster, int size, String noun) {
    String failures = Plural.of(Majority.tolerates(size), "failure");
    String action =
        "Run " + size + " " + noun + "s of " + cluster.id() + ", which tolerate " + failures + ".";
    Fix fix = ManagedFixes.orElse(cluster, action, Fix.needsSteps(action, addStep(cluster)));
    Fact<Integer> voters = cluster.fact(Attributes.VOTERS);
    Fact<Integer> peers = cluster.fact(Attributes.PEERS);
    if (!voters.isAbsent() || ProductLookup.runs(cluster, "kafka")) {
      return fix; // more members are not more voters
    }
    Fix grown = fix.changing(cluster.fact(Attributes.MEMBERS), size);
    return peers.isAbsent() ? grown : grown.changing(peers, size);
  }

  /** Makes a configured member list and the deployment agree. */
  public static Fix reconcile(RuleSubject cluster, int listed, int running) {
    return Fix.needsDecision(
        "List " + Plural.of(running, "member") + ", or deploy " + listed + ".",
        "Ask the cluster which members it has registered, and take a backup.",
        listed > running
            ? "To keep the list, start the missing members. To shorten it, first remove them with"
                + " the membership commands of "
                + ProductLookup.name(cluster)
                + "."
            : addStep(cluster));
  }

  /** Replaces the arbiters of a MongoDB replica set. */
  public static Fix replaceArbiters() {
    return Fix.needsSteps(
        "Replace every arbiter with a data-bearing member.",
        "Set the default write concern with setDefaultRWConcern; since MongoDB 5.0, a"
            + " reconfiguration that would change the implicit one is refused.",
        "Add the new member with rs.add(), with votes: 0 and priority: 0, and wait until it is a"
            + " secondary.",
        "Give it a vote, remove the arbiter with rs.remove(), and then raise its priority.");
  }
}
