package godmode.rules.fixes;

import godmode.core.design.Cluster;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.review.Fix;

/** Changes to Redis and its Sentinels. */
public final class RedisFixes {
  private RedisFixes() {}

  /** With only one replica, the setting would block that replica after its promotion. */
  static Fix fence(RuleSubject redis) {
    String key = SettingKeys.of(redis.fact(Attributes.MIN_REPLICAS_TO_WRITE), redis);
    return Fix.needsSteps(
            "Run 2 replicas and set "
                + key
                + " to 1 on every server. That limits the loss to about min-replicas-max-lag"
                + " (10 s).",
            "Make sure that 2 replicas are online; with one, the promoted replica rejects all"
                + " writes.",
            "Run 'CONFIG SET min-replicas-to-write 1' on every server, which needs no restart.")
        .changing(redis.fact(Attributes.MIN_REPLICAS_TO_WRITE), 1);
  }

  /** Sets the quorum of running Sentinels, which rewrite their own configuration file. */
  public static Fix sentinelQuorum(Cluster redis, int quorum) {
    Fact<Integer> current = redis.fact(Attributes.SENTINEL_QUORUM);
    return Fix.needsSteps(
            "Set the quorum to " + quorum + current.key().map(" in "::concat).orElse("") + ".",
            "Run 'SENTINEL SET <name> quorum "
                + quorum
                + "' on every Sentinel; each keeps the old value in its own file.")
        .changing(current, quorum);
  }

  /** Adds Sentinels. */
  public static Fix threeSentinels(Cluster redis) {
    Fix fix =
        Fix.needsSteps(
                "Run 3 Sentinels on 3 hosts that fail independently, with a quorum of 2.",
                "Start one Sentinel at a time, pointed at the current primary, and wait until the others"
                    + " list it.",
                "Run 'SENTINEL SET <name> quorum 2' on every Sentinel.")
            .changing(redis.fact(Attributes.SENTINELS), 3);
    Fact<Integer> quorum = redis.fact(Attributes.SENTINEL_QUORUM);
    return quorum.value().orElse(2) == 2 ? fix : fix.changing(quorum, 2);
  }
}
