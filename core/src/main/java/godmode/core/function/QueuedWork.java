package godmode.core.function;

import godmode.core.delivery.Deliveries;
import godmode.core.delivery.Delivery;
import godmode.core.delivery.Hazard;
import godmode.core.dependency.ChannelEnd;
import godmode.core.dependency.Step;
import godmode.core.design.Design;
import godmode.core.vocabulary.EdgeType;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Relates the places that a function comes to with the message paths of its deployment. */
final class QueuedWork {
  /** The consumer has given the message up when its work fails. */
  private static final Set<Hazard> GIVING_UP =
      EnumSet.of(
          Hazard.DROPPED_AFTER_FAILURE, Hazard.SKIPPED_AFTER_FAILURE, Hazard.ATTEMPTS_EXHAUSTED);

  private final List<Delivery> deliveries;

  QueuedWork(Design design) {
    this.deliveries = Deliveries.of(design);
  }

  /** The paths that begin or end at a step that is certain. */
  List<Delivery> carrying(List<Step> steps) {
    return deliveries.stream()
        .filter(
            it ->
                it.path().ends().stream()
                    .anyMatch(
                        end -> steps.stream().anyMatch(step -> step.certain() && isAt(end, step))))
        .toList();
  }

  /** Whether messages are lost, and not merely late, while the component of a step is down. */
  boolean isLostWithout(Step step) {
    return receivedAt(step).anyMatch(it -> it.path().dropsWithoutConsumer())
        || isDroppedBySender(step)
        || (step.type() == EdgeType.QUEUED && isGivenUp(step));
  }

  /** Whether the step leads to a broker, from a sender that ignores a failed send. */
  private boolean isDroppedBySender(Step step) {
    Step sender = step.previous();
    return sender != null
        && deliveries.stream()
            .filter(it -> isBroker(it, step.component()))
            .filter(it -> it.path().sends().stream().anyMatch(end -> isAt(end, sender)))
            .anyMatch(it -> it.whole().has(Hazard.SEND_ERROR_DROPPED));
  }

  /** Whether the step lies behind a consumer that gives up the messages on which it fails. */
  private boolean isGivenUp(Step step) {
    for (Step before = step.previous(); before != null; before = before.previous()) {
      List<Delivery> received = receivedAt(before).toList();
      if (!received.isEmpty()) {
        return received.stream()
            .filter(it -> !isBroker(it, step.component()))
            .anyMatch(it -> GIVING_UP.stream().anyMatch(it.whole()::has));
      }
    }
    return false;
  }

  /**
   * Whether the code of a consumer on the way to a step is known. Only that can show that work is
   * kept while it waits.
   */
  boolean isConsumerKnown(Step step) {
    for (Step at = step; at != null; at = at.previous()) {
      if (receivedAt(at).findAny().isPresent()) {
        return true;
      }
    }
    return deliveries.stream().anyMatch(it -> isBroker(it, step.component()));
  }

  static boolean isBroker(Delivery delivery, String component) {
    return delivery.path().broker().filter(it -> it.id().equals(component)).isPresent();
  }

  private Stream<Delivery> receivedAt(Step step) {
    return deliveries.stream()
        .filter(it -> it.path().receiver().filter(end -> isAt(end, step)).isPresent());
  }

  /** Where the route is unknown, a step stands for all the work of its component. */
  private static boolean isAt(ChannelEnd end, Step step) {
    return !step.isPassed()
        && end.handler().owner().equals(step.component())
        && (step.route().isEmpty()
            ? end.send().isPresent() || step.type() == EdgeType.QUEUED
            : end.handler().trigger().function().equals(step.route()));
  }
}
