package godmode.core.analysis.delivery;

import godmode.core.analysis.dependency.MessagePath;
import godmode.core.assembly.evidence.Handler;
import godmode.core.assembly.evidence.HandlerOption;
import godmode.core.assembly.evidence.HandlerOptions;
import java.util.Optional;

/** What becomes of a message whose processing keeps failing, from the best outcome to the worst. */
public enum FailedWork {
  /** It is delivered again until the work succeeds. */
  RETRIED,
  /** It ends among the failed messages, where people can replay it. */
  SET_ASIDE,
  UNKNOWN,
  LOST;

  /** With this many attempts and their growing pauses, the retries outlast an outage. */
  private static final int LASTING_ATTEMPTS = 20;

  /**
   * Returns what becomes of failing work on a path. It is unknown without a consumer, and for a
   * consumer that retries but ignores some errors.
   */
  public static FailedWork of(MessagePath path) {
    HandlerOptions queueOptions =
        path.broker()
            .map(store -> BrokerStage.queueOptions(store, /* isConsumedByFunction= */ false))
            .orElse(HandlerOptions.NONE);
    return path.receiver()
        .map(receiver -> JobOptions.appliedTo(receiver.handler(), path))
        .flatMap(
            consumer ->
                Optional.of(of(consumer, queueOptions))
                    // A consumer that swallows some errors may acknowledge failed work, so retries
                    // are not certain.
                    .filter(fate -> fate != RETRIED || !ReceiveStage.ignoresErrors(consumer))
                    .filter(fate -> fate != RETRIED || !leavesUnacknowledged(consumer))
                    .filter(
                        fate ->
                            fate == LOST || !Reassurance.isPresumed(consumer.trigger().options())))
        .orElse(UNKNOWN);
  }

  private static FailedWork of(Handler consumer, HandlerOptions queueOptions) {
    HandlerOptions options = consumer.trigger().options().completedBy(queueOptions);
    // With these two modes, the library acknowledges a message whether or not its work succeeds.
    boolean isAutoAcknowledged =
        options.is(HandlerOption.ACKNOWLEDGES, HandlerOption.Acknowledgement.ON_DELIVERY)
            || options.is(HandlerOption.ACKNOWLEDGES, HandlerOption.Acknowledgement.ON_TIMER);
    Handler.Ending endingAfterFailure = ReceiveStage.endingOf(consumer);
    // The code passes the message on, and its fate there is not followed.
    if (endingAfterFailure == Handler.Ending.FORWARDS) {
      return UNKNOWN;
    }
    Judgment judgment = ReceiveStage.of(consumer, queueOptions);
    if (judgment.has(Hazard.DROPPED_AFTER_FAILURE)
        || judgment.has(Hazard.SKIPPED_AFTER_FAILURE)
        || judgment.has(Hazard.ATTEMPTS_EXHAUSTED)) {
      return LOST;
    }
    boolean isManual = ReceiveStage.isManual(options);
    return switch (endingAfterFailure) {
      // The broker cannot requeue an acknowledged message, unless the library counts attempts
      // itself.
      case REQUEUES ->
          isAutoAcknowledged && !hasAttemptLimit(options) ? UNKNOWN : afterAttempts(options);
      case REJECTS -> ReceiveStage.hasDeadLetters(options) ? SET_ASIDE : LOST;
      // The handler acknowledges the message although its work has failed.
      case ACKNOWLEDGES -> LOST;
      // After a swallowed error, only a message that still awaits a manual acknowledgment returns.
      case RETURNS -> isAutoAcknowledged ? LOST : isManual ? afterAttempts(options) : UNKNOWN;
      case THROWS -> afterThrow(options, isAutoAcknowledged, isManual);
      case FORWARDS, UNKNOWN -> UNKNOWN;
    };
  }

  /**
   * Returns the fate of a message whose handler throws. The option {@code ON_THROW} says what the
   * library does then: keep it among the failed messages, discard it, or deliver it again.
   */
  private static FailedWork afterThrow(
      HandlerOptions options, boolean isAutoAcknowledged, boolean isManual) {
    // The application's own error handler decides, and it is not analyzed.
    if (options.is(HandlerOption.ERROR_HANDLER, true)) {
      return UNKNOWN;
    }
    if (options.is(HandlerOption.ON_THROW, HandlerOption.OnThrow.KEEP)) {
      return SET_ASIDE;
    }
    if (options.is(HandlerOption.ON_THROW, HandlerOption.OnThrow.DISCARD)) {
      return ReceiveStage.hasDeadLetters(options) ? SET_ASIDE : LOST;
    }
    // With manual acknowledgment, a handler that throws leaves the message unacknowledged.
    boolean isRedelivered =
        isManual || options.is(HandlerOption.ON_THROW, HandlerOption.OnThrow.REDELIVER);
    // Only the library's own attempts bring back a message that is acknowledged.
    if (isRedelivered && (!isAutoAcknowledged || options.allowsRetries())) {
      return afterAttempts(options);
    }
    // A message that was acknowledged on delivery is certainly gone; in other modes it is not
    // known.
    return options.is(HandlerOption.ACKNOWLEDGES, HandlerOption.Acknowledgement.ON_DELIVERY)
        ? LOST
        : UNKNOWN;
  }

  /** Returns the fate of a message that is delivered again after each failure. */
  private static FailedWork afterAttempts(HandlerOptions options) {
    // A message that is kept after its last attempt is not lost. With enough attempts, it counts as
    // retried until it succeeds.
    if (ReceiveStage.hasDeadLetters(options)
        || options.is(HandlerOption.ON_THROW, HandlerOption.OnThrow.KEEP)) {
      return options
              .number(HandlerOption.ATTEMPTS)
              .filter(attempts -> attempts >= LASTING_ATTEMPTS)
              .isPresent()
          ? RETRIED
          : SET_ASIDE;
    }
    return hasAttemptLimit(options) ? LOST : RETRIED;
  }

  private static boolean hasAttemptLimit(HandlerOptions options) {
    return options.number(HandlerOption.ATTEMPTS).isPresent();
  }

  /** Such a message may return only when the consumer reconnects, or be passed by a later one. */
  private static boolean leavesUnacknowledged(Handler consumer) {
    return ReceiveStage.isManual(consumer.trigger().options())
        && ReceiveStage.endingOf(consumer) != Handler.Ending.REQUEUES;
  }
}
