package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import godmode.core.report.ReviewSection;
import java.util.List;

/** What a request is about. The flags of {@code godmode distributed} are other names of them. */
public enum Topic {
  /** CAP and PACELC. */
  @JsonProperty("cap")
  CAP(ReviewSection.CAP),
  /** Agreement between members. */
  @JsonProperty("consensus")
  CONSENSUS(ReviewSection.CONSENSUS),
  /** Replicas that converge. */
  @JsonAlias("consistency")
  @JsonProperty("eventual-consistency")
  EVENTUAL_CONSISTENCY(ReviewSection.CONSISTENCY),
  /** Changes in several stores or services. */
  @JsonProperty("transactions")
  TRANSACTIONS(ReviewSection.CONSISTENCY),
  /** Data types that merge by themselves. */
  @JsonProperty("crdts")
  CRDTS(ReviewSection.CONSISTENCY),
  /** One at a time. */
  @JsonAlias("lock")
  @JsonProperty("locks")
  LOCKS(ReviewSection.LOCK),
  /** Data over several servers. */
  @JsonAlias("shard")
  @JsonProperty("sharding")
  SHARDING(ReviewSection.SHARD),
  /** One member that leads. */
  @JsonAlias("leader")
  @JsonProperty("leader-election")
  LEADER_ELECTION(ReviewSection.LEADER),
  /** A network that is split. */
  @JsonAlias("partition")
  @JsonProperty("partitions")
  PARTITIONS(ReviewSection.PARTITION),
  /** Regions, zones and replicas. */
  @JsonProperty("topology")
  TOPOLOGY(ReviewSection.TOPOLOGY, ReviewSection.CONSENSUS),
  /** How an application is divided. */
  @JsonProperty("microservices")
  MICROSERVICES(ReviewSection.VALIDATE);

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<ReviewSection> parts;

  Topic(ReviewSection... parts) {
    this.parts = List.of(parts);
  }

  /** The parts of a design that it is about. */
  List<ReviewSection> parts() {
    return parts;
  }

  /** As requests name it. */
  public String word() {
    return RequestJson.word(this);
  }
}
