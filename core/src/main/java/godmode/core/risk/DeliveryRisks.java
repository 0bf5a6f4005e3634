package godmode.core.risk;

import godmode.core.delivery.Delivery;
import godmode.core.delivery.DeliveryCause;
import godmode.core.delivery.Hazard;
import godmode.core.design.Cluster;
import godmode.core.fact.SourceLocation;
import godmode.core.review.Fix;
import godmode.core.vocabulary.EnumSpelling;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The risks that messages are lost, or that a repeat does harm. What a broker loses is among the
 * {@link DataLossRisks}.
 */
final class DeliveryRisks {
  /**
   * Hazards that one change removes. Their names are in the last column of {@code rule-risks.tsv}.
   */
  private enum Group {
    EARLY_ACKNOWLEDGMENT(
        ": the message is acknowledged before the work is done",
        Hazard.ACKNOWLEDGED_BEFORE_WORK,
        Hazard.ACKNOWLEDGED_ON_TIMER,
        Hazard.WORK_NOT_AWAITED),
    FAILED_MESSAGE(
        ": it is neither delivered again nor kept",
        Hazard.DROPPED_AFTER_FAILURE,
        Hazard.SKIPPED_AFTER_FAILURE,
        Hazard.ATTEMPTS_EXHAUSTED),
    DUAL_WRITE(" (a dual write)", Hazard.SENT_BEFORE_COMMIT, Hazard.SENT_AFTER_COMMIT),
    UNCONFIRMED_SEND(
        "",
        Hazard.UNCONFIRMED,
        Hazard.CONFIRMED_BY_LEADER_ONLY,
        Hazard.SEND_NOT_AWAITED,
        Hazard.SEND_ERROR_DROPPED),
    TRANSIENT_MESSAGE(
        "", Hazard.NOT_DURABLE, Hazard.NOT_PERSISTENT, Hazard.QUEUE_ENDS_WITH_CONSUMER),
    EVICTION("", Hazard.EVICTED),
    SHORT_LEASE("", Hazard.OUTLIVES_LEASE),
    HARMFUL_REPEAT("", Hazard.REPEAT_DOES_HARM);

    private final String explanation;
    private final Hazard first;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<Hazard> others;

    Group(String explanation, Hazard first, Hazard... others) {
      this.explanation = explanation;
      this.first = first;
      this.others = Set.of(others);
    }

    boolean has(Hazard hazard) {
      return hazard == first || others.contains(hazard);
    }

    String id(String component) {
      return EnumSpelling.of(this) + ":" + component;
    }
  }

  private record Seen(Group group, DeliveryCause cause, Delivery delivery) {}

  private DeliveryRisks() {}

  /** One for each cause in a component. A finding with the same cause takes its place. */
  static List<Risk> of(List<Delivery> deliveries, FindingRisks findings) {
    Map<String, List<Seen>> byId = new LinkedHashMap<>();
    // A consumer's send that is not awaited is one cause on two paths.
    Set<SourceLocation> unawaitedWork =
        deliveries.stream()
            .flatMap(
                it -> it.whole().cause(Hazard.WORK_NOT_AWAITED).flatMap(DeliveryCause::at).stream())
            .collect(Collectors.toSet());
    for (Delivery delivery : deliveries) {
      String broker = delivery.path().broker().map(Cluster::id).orElse("");
      Set<List<String>> changes = new HashSet<>();
      for (DeliveryCause cause : delivery.causes()) {
        if (cause.hazard() == Hazard.SEND_NOT_AWAITED
            && cause.at().filter(unawaitedWork::contains).isPresent()) {
          continue;
        }
        Stream.of(Group.values())
            .filter(it -> it.has(cause.hazard()))
            .filter(it -> it != Group.SHORT_LEASE || !delivery.whole().idempotent())
            .filter(
                it ->
                    !findings.explains(it.id(cause.component()))
                        && !findings.explains(it.id(broker)))
            .findFirst()
            .filter(it -> changes.add(List.of(cause.component(), cause.change())))
            .ifPresent(
                it ->
                    byId.computeIfAbsent(it.id(cause.component()), id -> new ArrayList<>())
                        .add(new Seen(it, cause, delivery)));
      }
    }
    return byId.entrySet().stream().map(it -> risk(it.getKey(), it.getValue())).toList();
  }

  private static Risk risk(String id, List<Seen> all) {
    Seen first = all.get(0);
    DeliveryCause cause = first.cause;
    boolean isLoss = cause.hazard().harm() == Hazard.Harm.LOSS;
    String message =
        switch (cause.hazard().harm()) {
          case LOSS ->
              (cause.hazard() == Hazard.SENT_BEFORE_COMMIT
                      ? "A consumer can miss the data of a message if "
                      : "A message is lost if ")
                  + cause.when()
                  + first.group.explanation;
          case REPEAT -> "Work runs twice if " + cause.when();
          case HARMFUL_REPEAT ->
              "A message arrives again if "
                  + first.delivery.whole().repeats().get(0).when()
                  + ", and "
                  + cause.when();
        };
    return new Risk(
        id,
        List.of(cause.component()),
        isLoss ? Risk.Damage.LOST_MESSAGES : Risk.Damage.REPEATED_WORK,
        Risk.Trigger.MEMBER,
        true,
        message,
        Fix.needsDecision(cause.change() + "."),
        all.stream().flatMap(it -> it.cause.evidence().stream()).distinct().toList());
  }
}
