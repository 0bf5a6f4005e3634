package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Optional;

/** The parameters of a request that describe a planned or existing system. All are optional. */
@JsonClassDescription("What is known of a system that need not exist yet.")
public record SystemDescription(
    @JsonPropertyDescription(
            "Directory of a repository to judge instead of a described system, relative to the"
                + " root.")
        Optional<String> path,
    @JsonAlias({"database", "store"})
        @JsonPropertyDescription("Database, broker or other store, as the catalog names it.")
        Optional<String> db,
    @JsonPropertyDescription("What a read must see.") Optional<Consistency> consistency,
    @JsonPropertyDescription("high, standard, or the share of time in which it must answer: 99.9%.")
        Optional<String> availability,
    @JsonPropertyDescription("What the smaller side does while the network is split.")
        Optional<Partition> partition,
    @JsonPropertyDescription("Algorithm or pattern of the topic, such as raft, 2pc or or-set.")
        Optional<String> algorithm,
    @JsonAlias({"members", "replicas"})
        @Range(min = 1, max = 99)
        @JsonPropertyDescription("Number of members of the store, or of shards.")
        Optional<Integer> nodes,
    @Range(min = 1, max = 9) @JsonPropertyDescription("Number of zones.") Optional<Integer> zones,
    @Range(min = 1, max = 99) @JsonPropertyDescription("Number of regions.")
        Optional<Integer> regions,
    @Range(min = 1, max = 9999) @JsonPropertyDescription("Number of services.")
        Optional<Integer> services,
    @Range(min = 1, max = 99_999)
        @JsonPropertyDescription("Number of people who work on the system.")
        Optional<Integer> team,
    @JsonPropertyDescription("What a lock or leader protects.") Optional<Purpose> purpose,
    @JsonPropertyDescription("What kind of data replicas change.") Optional<Data> data,
    @JsonPropertyDescription("Whether one server carries the load.") Optional<Size> size,
    @JsonProperty("key-order") @JsonPropertyDescription("How new values of the shard key come.")
        Optional<KeyOrder> keyOrder,
    @JsonProperty("key-values") @JsonPropertyDescription("How many values the shard key has.")
        Optional<KeyValues> keyValues,
    @JsonPropertyDescription("Whether others may see a transaction before it is complete.")
        Optional<Isolation> isolation,
    @JsonPropertyDescription("Whether the boundaries between services are known.")
        Optional<Boundaries> boundaries) {

  /** The description in which every parameter is left out. */
  static final SystemDescription NOTHING =
      RequestJson.read(java.util.Map.of(), SystemDescription.class);

  /** What a read must see. */
  public enum Consistency {
    /** The latest acknowledged write. */
    @JsonAlias("linearizable")
    @JsonProperty("strong")
    STRONG,
    /** One order for all, possibly late. */
    @JsonProperty("sequential")
    SEQUENTIAL,
    /** No effect before its cause. */
    @JsonProperty("causal")
    CAUSAL,
    /** Users see their own writes. */
    @JsonProperty("session")
    SESSION,

    /** Data no older than a fixed limit. */
    @JsonProperty("bounded-staleness")
    BOUNDED_STALENESS,
    /** Any earlier state. */
    @JsonProperty("eventual")
    EVENTUAL
  }

  /** What the smaller side does while the network is split. */
  public enum Partition {
    /** It returns errors. */
    @JsonProperty("refuse")
    REFUSE,
    /** It keeps answering. */
    @JsonProperty("serve")
    SERVE
  }

  /** What a lock or leader protects. */
  public enum Purpose {
    /** Two at once only waste work. */
    @JsonProperty("efficiency")
    EFFICIENCY,
    /** Two at once corrupt data. */
    @JsonProperty("correctness")
    CORRECTNESS
  }

  /** What kind of data replicas change. */
  public enum Data {
    /** A number that grows. */
    @JsonProperty("counter")
    COUNTER,
    /** A number that grows and shrinks. */
    @JsonProperty("up-down-counter")
    UP_DOWN_COUNTER,

    /** Elements without order. */
    @JsonProperty("set")
    SET,
    /** One value. */
    @JsonProperty("register")
    REGISTER,
    /** Fields with values. */
    @JsonProperty("object")
    OBJECT,

    /** Text or a list that several users edit. */
    @JsonProperty("text")
    TEXT
  }

  /** Whether one server carries the load. */
  public enum Size {
    /** It does, for years. */
    @JsonProperty("small")
    SMALL,
    /** It does not, or soon will not. */
    @JsonProperty("large")
    LARGE
  }

  /** How the new values of a shard key are distributed. */
  public enum KeyOrder {

    /** Evenly over all possible values. */
    @JsonProperty("random")
    RANDOM,
    /** Each is larger than those before. */
    @JsonAlias("monotonic")
    @JsonProperty("increasing")
    INCREASING
  }

  /** How many values a key has. */
  public enum KeyValues {
    /** Many, evenly used. */
    @JsonProperty("many")
    MANY,
    /** Few, or some that dominate. */
    @JsonProperty("few")
    FEW
  }

  /** Whether others may see a transaction before it is complete. */
  public enum Isolation {
    /** They must not. */
    @JsonProperty("required")
    REQUIRED,
    /** They may. */
    @JsonProperty("relaxed")
    RELAXED
  }

  /** Whether the boundaries between services are known. */
  public enum Boundaries {
    /** They have been stable for months. */
    @JsonProperty("clear")
    CLEAR,
    /** They still change. */
    @JsonProperty("unclear")
    UNCLEAR
  }

  /** Returns this description with another algorithm. */
  SystemDescription running(String newAlgorithm) {
    return new SystemDescription(
        path,
        db,
        consistency,
        availability,
        partition,
        Optional.of(newAlgorithm),
        nodes,
        zones,
        regions,
        services,
        team,
        purpose,
        data,
        size,
        keyOrder,
        keyValues,
        isolation,
        boundaries);
  }
}
