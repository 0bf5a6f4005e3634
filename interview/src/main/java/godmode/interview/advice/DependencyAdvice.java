package godmode.interview.advice;

import godmode.core.design.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Recommends fallbacks for failed dependencies, and protection against crashes between writes. */
final class DependencyAdvice {
  static final List<String> NAMES =
      List.of("queue", "stale", "saga", "outbox", "after-commit", "inbox", "order-per-key");

  private static final String RICHARDSON =
      "Richardson, Microservices Patterns, chapters 3 and 4, 2018";
  private static final String SAGAS = "Garcia-Molina and Salem, Sagas, SIGMOD 1987";

  private DependencyAdvice() {}

  static List<Recommendation> of(DecisionContext it) {
    List<Recommendation> rows = new ArrayList<>();
    for (String name : it.declared().keys("dependencies")) {
      dependency(it, name).ifPresent(rows::add);
    }
    for (String name : it.declared().keys("dual-writes")) {
      dualWrite(it, name).ifPresent(rows::add);
    }
    for (String name : it.declared().keys("messages")) {
      if (it.text("messages", name, "duplicates").filter("must-not"::equals).isPresent()) {
        rows.add(inbox(it, name));
      }
      if (it.text("messages", name, "order").filter("per-key"::equals).isPresent()) {
        rows.add(order(it, name));
      }
    }
    return rows;
  }

  private static Optional<Recommendation> dependency(DecisionContext it, String name) {
    return switch (it.text("dependencies", name, "when-down").orElse("")) {
      case "queue" ->
          Optional.of(
              RecommendationBuilder.of("queue", "resilience", name)
                  .choose(
                      "store work for %s in an outbox, retry with backoff and jitter, and limit the"
                          + " queue",
                      name)
                  .because(
                      "Work waits while %s is down. It must survive a crash of its sender, and the"
                          + " queue must not grow without a limit.",
                      name)
                  .not("an unbounded buffer in memory", "a crash loses everything in it")
                  .sources("unplanned-partition", RICHARDSON));
      case "stale" ->
          Optional.of(
              RecommendationBuilder.of("stale", "resilience", name)
                  .choose(
                      "serve the last response of %s, up to a maximum age, behind a circuit"
                          + " breaker",
                      name)
                  .because(
                      "Callers of %s may return older data, provided that its age is known and"
                          + " limited.",
                      name)
                  .not("default values", "a made-up value can end up in a write")
                  .sources("unplanned-partition", "Nygard, Release It!, 2nd edition, chapter 5"));
      default -> Optional.empty();
    };
  }

  private static Optional<Recommendation> dualWrite(DecisionContext it, String service) {
    return switch (it.text("dual-writes", service, "after-crash").orElse("")) {
      case "both" ->
          Optional.of(
              it.storesOfService(service).size() > 1 ? saga(it, service) : outbox(it, service));
      case "first-may-be-undone" -> Optional.of(saga(it, service));
      case "second-may-be-lost" ->
          Optional.of(
              RecommendationBuilder.of("after-commit", "transactions", service)
                  .choose(
                      "publish the messages of %s after the commit, and document which may be lost",
                      service)
                  .because(
                      "If %s crashes between the two writes, the second is missing. This loss is"
                          + " accepted.",
                      service)
                  .not(
                      "publishing before the commit",
                      "a rollback leaves a message about a change that does not exist")
                  .sources(RICHARDSON));
      default -> Optional.empty();
    };
  }

  private static Recommendation saga(DecisionContext it, String service) {
    return RecommendationBuilder.of("saga", "transactions", service)
        .choose(
            "use a saga for %s across %s: compensable steps, a pivot step, then retryable steps",
            service, String.join(", ", places(it, service)))
        .because(
            "No transaction spans the %d places that %s writes to. Each step needs a compensation,"
                + " and the state of the saga must be stored.",
            places(it, service).size(), service)
        .not("two-phase commit", "it holds its locks while the coordinator is down")
        .not("independent writes", "a crash between them leaves only some of them")
        .sources(SAGAS, RICHARDSON);
  }

  private static List<String> places(DecisionContext it, String service) {
    List<String> places = new ArrayList<>(it.storesOfService(service));
    places.addAll(it.brokersOfService(service));
    return places.isEmpty() ? List.of("its stores") : places;
  }

  private static Recommendation outbox(DecisionContext it, String service) {
    return RecommendationBuilder.of("outbox", "transactions", service)
        .choose(
            "use a transactional outbox: store the message in the transaction of %s; a relay or CDC"
                + " publishes it",
            service)
        .because(
            "%s writes to %s. A crash between these writes leaves one without the other.",
            service, String.join(" and to ", places(it, service)))
        .not("a dual write", "the process can crash between the two writes")
        .not(
            "two-phase commit with the broker",
            "most brokers do not support it, and it blocks while the coordinator is down")
        .sources(
            RICHARDSON,
            "https://debezium.io/documentation/reference/stable/"
                + "transformations/outbox-event-router.html");
  }

  private static Recommendation inbox(DecisionContext it, String broker) {
    String horizon =
        it.text("messages", broker, "redelivery")
            .map(time -> "at least " + time)
            .orElse("as long as it can redeliver a message");
    return RecommendationBuilder.of("inbox", "messages", broker)
        .choose(
            "let consumers of %s store each message ID in the transaction of its effect, for %s",
            broker, horizon)
        .because(
            "%s redelivers a message whose consumer crashed before it acknowledged it. A duplicate"
                + " has no effect only if the message ID and the effect are committed together.",
            broker)
        .not("an exactly-once setting alone", "it does not cover effects outside the broker")
        .sources("Helland, Idempotence Is Not a Medical Condition, ACM Queue 10(4), 2012");
  }

  private static boolean isKafka(Cluster broker) {
    return broker.runs("kafka") || broker.runs("redpanda");
  }

  /** What keeps messages in order depends on the broker; the advice for others holds for all. */
  private static Recommendation order(DecisionContext it, String broker) {
    String key = it.text("messages", broker, "key").orElse("key");
    if (it.cluster(broker).filter(DependencyAdvice::isKafka).isPresent()) {
      return RecommendationBuilder.of("order-per-key", "order", broker)
          .choose(
              "use the %s as the message key of %s, and keep the number of partitions", key, broker)
          .because(
              "%s keeps messages in order only within a partition, and the key selects the"
                  + " partition. Idempotent producers keep the order when they retry.",
              broker)
          .not("no key, or a random one", "messages with the same " + key + " get out of order")
          .sources("https://kafka.apache.org/documentation/#producerconfigs_enable.idempotence");
    }
    if (it.cluster(broker).filter(known -> known.runs("rabbitmq")).isPresent()) {
      return RecommendationBuilder.of("order-per-key", "order", broker)
          .choose(
              "route messages of %s with the same %s to one queue with a single active consumer",
              broker, key)
          .because(
              "%s keeps messages in order within a queue. Several consumers of one queue can"
                  + " overtake each other.",
              broker)
          .not("several active consumers for one queue", "a later message can be processed first")
          .sources("https://www.rabbitmq.com/docs/consumers#single-active-consumer");
    }
    return RecommendationBuilder.of("order-per-key", "order", broker)
        .choose(
            "let one consumer of %s at a time process the messages with the same %s", broker, key)
        .because("Several consumers that process messages in parallel can overtake each other.")
        .not("parallel consumers without a key", "a later message can be processed first")
        .sources(RICHARDSON);
  }
}
