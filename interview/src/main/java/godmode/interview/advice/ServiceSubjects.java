package godmode.interview.advice;

import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attributes;
import java.util.List;
import java.util.stream.Stream;

/** The facts about locks, leaders, calls and messages that the table of advice reads. */
final class ServiceSubjects {
  private final DecisionContext context;

  ServiceSubjects(DecisionContext context) {
    this.context = context;
  }

  Stream<AdviceSubject> guards() {
    return Stream.concat(
        Stream.of(MutualExclusionKind.LOCK, MutualExclusionKind.SCHEDULE)
            .flatMap(kind -> context.guards(kind).stream())
            .map(
                lock ->
                    declared("locks", lock.kind().section(), lock.id(), "resource")
                        .withKnown("purpose", lock.fact(Attributes.PURPOSE).value())),
        context.guards(MutualExclusionKind.LEADER).stream()
            .map(leader -> declared("leaders", "leaders", leader.id(), "two-at-once")));
  }

  Stream<AdviceSubject> dependencies() {
    return context.declared().keys("dependencies").stream()
        .map(name -> declared("resilience", "dependencies", name, "when-down"));
  }

  Stream<AdviceSubject> dualWrites() {
    return context.declared().keys("dual-writes").stream().map(this::dualWrite);
  }

  private AdviceSubject dualWrite(String service) {
    List<String> databases = context.storesOfService(service);
    List<String> places =
        Stream.concat(databases.stream(), context.brokersOfService(service).stream()).toList();
    return declared("transactions", "dual-writes", service, "after-crash")
        .withIf(databases.size() > 1, "databases", "several")
        .withIf(!places.isEmpty(), "places", String.join(", ", places))
        .withIf(!places.isEmpty(), "each-place", String.join(" and to ", places))
        .withIf(places.size() > 1, "counted-places", places.size() + " places");
  }

  Stream<AdviceSubject> messages() {
    return context.declared().keys("messages").stream()
        .flatMap(
            broker ->
                Stream.of(
                    declared("messages", "messages", broker, "duplicates", "redelivery"),
                    declared("order", "messages", broker, "order", "key")
                        .withKnown(
                            "product",
                            context
                                .cluster(broker)
                                .flatMap(Cluster::technology)
                                .map(Technology::id))));
  }

  /** A subject whose facts are these fields of its entry in the design record. */
  private AdviceSubject declared(String topic, String section, String name, String... fields) {
    AdviceSubject subject = new AdviceSubject(topic, name);
    for (String field : fields) {
      subject.withKnown(field, context.text(section, name, field));
    }
    return subject;
  }
}
