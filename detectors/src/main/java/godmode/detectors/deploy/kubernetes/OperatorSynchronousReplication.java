package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.ReplicationMode;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;

/**
 * Determines whether an operator's cluster replicates writes synchronously, and to how many
 * replicas.
 */
final class OperatorSynchronousReplication {
  private OperatorSynchronousReplication() {}

  /** PostgreSQL waits for a number of copies, unless it prefers to go on without them. */
  static void cloudNativePg(OperatorResource is) {
    if (!waits(is, "postgresql.synchronous.number") && !waits(is, "minSyncReplicas")) {
      alone(is);
    }
    // minSyncReplicas shrinks with the copies that are there, and so does "preferred".
    boolean strict =
        is.spec()
            .text("postgresql.synchronous.dataDurability")
            .filter("preferred"::equals)
            .isEmpty();
    is.number("postgresql.synchronous.number")
        .filter(copies -> copies > 0 && strict)
        .ifPresent(copies -> waitsFor(is, copies, "postgresql.synchronous.number"));
  }

  /** Whether a path has a number of replicas; reports it if so. */
  private static boolean waits(OperatorResource is, String path) {
    Optional<SourceLocation> at =
        is.number(path).filter(n -> n > 0).flatMap(n -> is.spec().get(path)).map(ConfigNode::place);
    at.ifPresent(
        place ->
            is.say(
                ObservedValue.stated(
                    Attributes.REPLICATION_MODE, ReplicationMode.SYNCHRONOUS, place)));
    return at.isPresent();
  }

  /**
   * "Synchronous replication is disabled by default"; a cluster that follows another has no say.
   */
  private static void alone(OperatorResource is) {
    boolean copied = is.number("instances").filter(n -> n > 1).isPresent();
    if (copied && is.spec().at("replica").isEmpty()) {
      is.spec()
          .at("instances")
          .map(
              at ->
                  ObservedValue.byDefault(
                      Attributes.REPLICATION_MODE, ReplicationMode.ASYNCHRONOUS, at.place()))
          .ifPresent(is::say);
    }
  }

  private static void waitsFor(OperatorResource is, int copies, String path) {
    is.spec()
        .get(path)
        .ifPresent(
            at -> is.say(ObservedValue.stated(Attributes.SYNCHRONOUS_COPIES, copies, at.place())));
  }

  /**
   * The policy of each keyspace of Vitess; one that waits for nothing decides. But for {@code
   * none}, each asks for one tablet that has the write, however long it takes.
   */
  static void vitess(OperatorResource is) {
    List<ConfigNode> policies =
        is.each("keyspaces").stream()
            .flatMap(keyspace -> keyspace.spec().at("durabilityPolicy").stream())
            .toList();
    Optional<ConfigNode> lax =
        policies.stream().filter(policy -> policy.written().equals("none")).findFirst();
    if (lax.isPresent()) {
      is.say(
          ObservedValue.stated(
              Attributes.REPLICATION_MODE, ReplicationMode.ASYNCHRONOUS, lax.get().place()));
    } else if (!policies.isEmpty()) {
      SourceLocation at = policies.get(0).place();
      is.say(ObservedValue.stated(Attributes.REPLICATION_MODE, ReplicationMode.SYNCHRONOUS, at));
      is.say(ObservedValue.stated(Attributes.SYNCHRONOUS_COPIES, 1, at));
    }
  }
}
