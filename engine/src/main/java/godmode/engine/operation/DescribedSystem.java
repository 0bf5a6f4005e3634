package godmode.engine.operation;

import godmode.core.design.DeclaredValues;
import godmode.core.fact.FactOrigin;
import godmode.engine.operation.SystemDescription.Consistency;
import godmode.engine.operation.SystemDescription.KeyOrder;
import godmode.engine.operation.SystemDescription.KeyValues;
import godmode.engine.operation.SystemDescription.Partition;
import godmode.engine.operation.SystemDescription.Size;
import godmode.record.DesignRecordSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a system description to a design record, so that the rules can evaluate it. */
final class DescribedSystem {
  private static final String DATA = "data.records.";

  /** A store in which every member votes, where consensus is asked for and no store is named. */
  private static final String VOTING = "etcd";

  private static final int COPIES_STANDARD = 3;
  private static final List<String> STRATEGIES = List.of("last-writer-wins", "version-vectors");

  private final Topic topic;
  private final SystemDescription it;
  private final String store;
  private final Map<String, String> record = new LinkedHashMap<>();

  private DescribedSystem(Topic topic, SystemDescription description, Optional<String> technology) {
    this.topic = topic;
    this.it = description;
    this.store = technology.orElse("store");
    technology
        .or(() -> topic == Topic.CONSENSUS ? Optional.of(VOTING) : Optional.empty())
        .ifPresent(id -> record.put("stores." + store + ".technology", id));
  }

  /**
   * What a design record would declare.
   *
   * @param technology the store, by its id in the catalog
   */
  static DeclaredValues of(Topic topic, SystemDescription it, Optional<String> technology) {
    Map<String, String> record = new DescribedSystem(topic, it, technology).record();
    Map<String, DeclaredValues.Declared> declared = new LinkedHashMap<>();
    record.forEach(
        (path, text) ->
            DesignRecordSchema.expand(path, text)
                .forEach(
                    (field, value) ->
                        declared.put(
                            field,
                            new DeclaredValues.Declared(
                                value, new FactOrigin.Answered("the request")))));
    return DeclaredValues.of(declared);
  }

  private Map<String, String> record() {
    boolean sharded = topic == Topic.SHARDING;
    int copies = sharded ? COPIES_STANDARD : it.nodes().orElse(COPIES_STANDARD);
    put("stores." + store + ".nodes", String.valueOf(copies));
    put("services.application.uses", store);
    put(DATA + "stores", store);
    data(copies);
    if (it.regions().isPresent()) {
      put("system.topology", it.regions().get() > 1 ? "multi-region" : "single-region");
    }
    switch (topic) {
      case CONSENSUS -> consensus(copies);
      case LOCKS -> guard("locks.lock.");
      case LEADER_ELECTION -> guard("leaders.leader.");
      case SHARDING -> sharding();
      case EVENTUAL_CONSISTENCY, CRDTS -> conflicts();
      case TRANSACTIONS -> transaction(copies);
      case CAP, PARTITIONS, TOPOLOGY, MICROSERVICES -> {}
    }
    return record;
  }

  private void put(String path, String text) {
    if (!text.isEmpty()) {
      record.put(path, text);
    }
  }

  private void data(int copies) {
    Optional<Consistency> wanted = it.consistency();
    boolean strict =
        wanted
            .filter(level -> level == Consistency.STRONG || level == Consistency.SEQUENTIAL)
            .isPresent();
    if (wanted.isPresent() && wanted.get() != Consistency.BOUNDED_STALENESS) {
      put(DATA + "reads", strict ? "latest" : "any");
    }
    if (copies == 1) {
      put(DATA + "partition", "single-copy");
    } else if (it.partition().isPresent()) {
      put(DATA + "partition", it.partition().get() == Partition.SERVE ? "serve" : "refuse");
    } else if (wanted.isPresent()) {
      put(DATA + "partition", strict ? "refuse" : "serve");
    }
  }

  private void consensus(int copies) {
    String protocol = it.algorithm().orElse("raft").replace("multi-", "");
    put("consensus.protocol", protocol);
    put("consensus.because", "requested");
    put("consensus.members", String.valueOf(copies));
  }

  private void guard(String path) {
    it.purpose().ifPresent(purpose -> put(path + "purpose", RequestJson.word(purpose)));
    String mechanism = it.algorithm().or(it::db).orElse("").replace("redlock", "redis");
    put(path + "mechanism", mechanism);
  }

  private void sharding() {
    put("sharding.strategy", it.algorithm().orElse(""));
    put("sharding.key", it.keyOrder().isPresent() || it.keyValues().isPresent() ? "key" : "");
    it.keyOrder()
        .ifPresent(
            order -> put("sharding.key-order", order == KeyOrder.RANDOM ? "random" : "monotonic"));
    it.keyValues()
        .ifPresent(values -> put("sharding.key-values", values == KeyValues.MANY ? "many" : "few"));
    it.size().ifPresent(size -> put("load.size", size == Size.SMALL ? "small" : "large"));
  }

  private void conflicts() {
    boolean serves = "serve".equals(record.get(DATA + "partition"));
    String algorithm = it.algorithm().orElse("");
    if (serves && (topic == Topic.CRDTS || algorithm.equals("crdt"))) {
      put(DATA + "conflicts.strategy", "crdt");
    } else if (serves && STRATEGIES.contains(algorithm)) {
      put(DATA + "conflicts.strategy", algorithm);
    }
  }

  private void transaction(int copies) {
    if (it.services().orElse(2) > 1) {
      put("stores.other.nodes", String.valueOf(copies));
      put("services.application.uses", store + ", other");
      put("dual-writes.application.after-crash", "both");
    }
  }
}
