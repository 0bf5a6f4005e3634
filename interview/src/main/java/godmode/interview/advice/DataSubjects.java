package godmode.interview.advice;

import godmode.core.catalog.Technology;
import godmode.core.design.BusinessOperation;
import godmode.core.design.Cluster;
import godmode.core.design.QuantityWithUnitParser;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.ConflictStrategy;
import godmode.core.vocabulary.ConsistencyLevel;
import godmode.core.vocabulary.FailoverMode;
import godmode.core.vocabulary.PartitionChoice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The facts about stores and classes of data that the table of advice reads. */
final class DataSubjects {
  private static final String STALE = "stale-at-most ";
  private static final Set<ConsistencyLevel> NEED_CURRENT_DATA =
      Set.of(ConsistencyLevel.LINEARIZABLE, ConsistencyLevel.SEQUENTIAL);

  /** An election timeout should last this many round trips. */
  private static final int ROUND_TRIPS = 10;

  private final DecisionContext context;

  DataSubjects(DecisionContext context) {
    this.context = context;
  }

  Stream<AdviceSubject> reads() {
    return context.classes().stream().flatMap(data -> Stream.of(replication(data), reads(data)));
  }

  private AdviceSubject replication(String data) {
    return dataClass("replication", data).withKnown("rto", context.text("data", data, "rto"));
  }

  private AdviceSubject reads(String data) {
    Optional<String> reads = context.of(data, Attributes.READS);
    List<String> operations =
        context.operations().stream()
            .filter(operation -> operation.dataClass().equals(data) && needsCurrentData(operation))
            .map(BusinessOperation::id)
            .toList();
    return dataClass("consistency", data)
        .withIf(anyStore(data, context::mayBePartitioned), "replicas", "possible")
        .withIf(anyStore(data, DataSubjects::clientsChooseReplica), "replica-chosen-by", "client")
        .withIf(!operations.isEmpty(), "operations", String.join(", ", operations))
        .withKnown("reads", reads)
        .withKnown(
            "staleness",
            reads.filter(it -> it.startsWith(STALE)).map(it -> it.substring(STALE.length())));
  }

  private AdviceSubject dataClass(String topic, String data) {
    return new AdviceSubject(topic, data)
        .withKnown("partition", context.of(data, Attributes.PARTITION))
        .with(
            "stores",
            context.storesOf(data).stream().map(Cluster::id).collect(Collectors.joining(", ")));
  }

  /** Consumers of a broker and clients of an object store do not choose the replica they read. */
  private static boolean clientsChooseReplica(Cluster store) {
    return store.type() != ComponentType.BROKER && store.type() != ComponentType.OBJECT_STORE;
  }

  private static boolean needsCurrentData(BusinessOperation operation) {
    return operation
        .fact(Attributes.CONSISTENCY)
        .value()
        .filter(NEED_CURRENT_DATA::contains)
        .isPresent();
  }

  /** The data that both sides of a partition change, and then the clocks that it depends on. */
  Stream<AdviceSubject> conflicts() {
    List<String> conflictingData =
        context.classes().stream().filter(data -> chooses(data, PartitionChoice.SERVE)).toList();
    boolean needsClocks =
        !context.guards(MutualExclusionKind.LEADER).isEmpty()
            || conflictingData.stream()
                .flatMap(data -> context.of(data, Attributes.CONFLICTS).stream())
                .anyMatch(ConflictStrategy.LAST_WRITER_WINS::equals);
    return Stream.concat(
        conflictingData.stream()
            .map(
                data ->
                    new AdviceSubject("conflicts", data)
                        .withKnown("strategy", context.of(data, Attributes.CONFLICTS))
                        .withKnown("clock-bound", context.text("clocks.bound"))),
        context.text("clocks.synchronised").stream()
            .filter(clocks -> needsClocks && !clocks.equals("monitored"))
            .map(clocks -> new AdviceSubject("clocks", context.system()).with("clocks", clocks)));
  }

  /** The replicated stores, once the record says how many failures they must survive. */
  Stream<AdviceSubject> placement() {
    return context.text("survives.failures").isEmpty()
        ? Stream.empty()
        : context.clusters().stream().filter(context::isReplicated).map(this::placement);
  }

  private AdviceSubject placement(Cluster store) {
    String domain = context.text("survives.domain").orElse("node");
    Optional<Long> roundTrip =
        context
            .text("survives.round-trip")
            .flatMap(QuantityWithUnitParser::duration)
            .map(Duration::toMillis);
    boolean hasTwoZones =
        context.every(store, Attributes.ZONES).contains(2)
            || context.declared().list("consensus.zones").size() == 2;
    int failures = context.failures();
    return new AdviceSubject("placement", store.id())
        .withKnown("product", store.technology().map(Technology::id))
        .withIf(hasTwoZones && !domain.equals("node"), "sites", "two")
        .withKnown("round-trip", roundTrip)
        .withKnown("election-timeout", roundTrip.map(millis -> millis * ROUND_TRIPS))
        .with("domain", domain)
        .with("spare", failures)
        .with("per-domain", Math.max(1, failures))
        .with("voters", 2 * failures + 1)
        .with("majority", failures + 1)
        // With min.insync.replicas=2, two replicas must remain after the failures.
        .with("replicas", failures + 2);
  }

  Stream<AdviceSubject> durability() {
    return context.classes().stream()
        .filter(data -> context.isReplicated(data) && !chooses(data, PartitionChoice.SINGLE_COPY))
        .map(
            data ->
                new AdviceSubject("durability", data)
                    .withKnown("rpo", context.text("data", data, "rpo"))
                    .withKnown(
                        "loss",
                        context
                            .duration("data", data, "rpo")
                            .map(it -> it.isZero() ? "none" : "some"))
                    .withIf(anyStore(data, this::failsOver), "failover", FailoverMode.AUTOMATIC)
                    .withIf(
                        anyStore(data, store -> store.type() == ComponentType.BROKER),
                        "store-type",
                        "broker"));
  }

  private boolean failsOver(Cluster store) {
    return context.every(store, Attributes.FAILOVER).contains(FailoverMode.AUTOMATIC);
  }

  /** Whether to shard, and by which key; each gets a recommendation of its own. */
  Stream<AdviceSubject> sharding() {
    return Stream.of(
        new AdviceSubject("sharding", context.system())
            .withKnown("size", context.text("load.size")),
        new AdviceSubject("sharding", context.system())
            .withKnown("key", context.text(Attributes.SHARDING_KEY.record()))
            .withKnown("key-order", context.text("sharding.key-order"))
            .withKnown("key-values", context.text("sharding.key-values"))
            .withKnown(
                "useful-shards",
                context.text("load.largest-key-share").flatMap(DataSubjects::usefulShards)));
  }

  /** A share of 20 % leaves no use for more than five shards. */
  private static Optional<Integer> usefulShards(String share) {
    String number = share.replace("%", "").strip();
    // Accepts "20" and "12.5"; any other text gives no advice.
    double percent = number.matches("\\d{1,3}(\\.\\d{1,9})?") ? Double.parseDouble(number) : 0;
    return percent > 0
        ? Optional.of((int) Math.max(1, Math.floor(100 / percent)))
        : Optional.empty();
  }

  private boolean chooses(String data, PartitionChoice choice) {
    return context.of(data, Attributes.PARTITION).filter(choice::equals).isPresent();
  }

  private boolean anyStore(String data, Predicate<Cluster> condition) {
    return context.storesOf(data).stream().anyMatch(condition);
  }
}
