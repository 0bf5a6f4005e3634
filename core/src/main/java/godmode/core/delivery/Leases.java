package godmode.core.delivery;

import godmode.core.evidence.Handler;
import godmode.core.evidence.Handler.Effect;
import godmode.core.evidence.HandlerOption;
import godmode.core.evidence.HandlerOptions;
import godmode.core.evidence.HandlerOptions.Setting;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the time for which a consumer can hold a message with its lease: the time after which
 * the broker gives an unacknowledged message to another consumer, such as the visibility timeout of
 * SQS.
 */
public final class Leases {
  private Leases() {}

  /**
   * The longest time for which a consumer holds a message under a lease that is not renewed.
   *
   * @param limits the options from which that time follows
   */
  public record Held(double seconds, List<Setting> limits, Setting lease, double leaseSeconds) {
    public Held {
      limits = List.copyOf(limits);
    }
  }

  /**
   * Returns how long a consumer can hold a message; empty unless that time and the lease are known.
   */
  public static Optional<Held> held(Handler consumer) {
    return held(consumer.trigger().options(), consumer.effects());
  }

  /**
   * Without a limit for the work, the sum of the timeouts of its calls serves as the limit. A
   * default batch size is only a maximum that few consumers reach, so it does not count.
   */
  private static Optional<Held> held(HandlerOptions options, List<Effect> effects) {
    List<Setting> limits =
        options
            .get(HandlerOption.WORK_LIMIT)
            .map(List::of)
            .orElseGet(() -> explicitTimeouts(effects));
    double batchSize =
        options
            .get(HandlerOption.BATCH)
            .filter(it -> !it.isDefault())
            .flatMap(Setting::number)
            .orElse(1.0);
    double heldSeconds =
        batchSize * limits.stream().flatMap(it -> it.number().stream()).mapToDouble(it -> it).sum();
    return options
        .get(HandlerOption.LEASE)
        .filter(lease -> heldSeconds > 0 && !options.is(HandlerOption.LEASE_RENEWED, true))
        .flatMap(lease -> lease.number().map(it -> new Held(heldSeconds, limits, lease, it)));
  }

  static Optional<DeliveryCause> outlived(
      String owner, HandlerOptions options, List<Effect> effects) {
    return held(options, effects)
        .filter(it -> it.seconds >= it.leaseSeconds)
        .map(
            holding ->
                Hazard.OUTLIVES_LEASE
                    .in(
                        owner,
                        Stream.concat(Stream.of(holding.lease), holding.limits.stream())
                            .map(Setting::at)
                            .toList())
                    .changedBy(holding.lease.change())
                    .told(
                        owner
                            + " holds a message for "
                            + formatSeconds(holding.seconds)
                            + ", and its lease ends after "
                            + formatSeconds(holding.leaseSeconds)));
  }

  /** A worker holds a delayed message until it is due, however early it acknowledges. */
  static Optional<DeliveryCause> outlivedByDelay(
      String owner, HandlerOptions options, Setting delay) {
    Stream<Setting> leaseSettings =
        Stream.of(HandlerOption.LEASE, HandlerOption.LEASE_RENEWED)
            .flatMap(it -> options.get(it).stream());
    return outlived(
        owner,
        new HandlerOptions(Stream.concat(Stream.of(delay), leaseSettings).toList()),
        List.of());
  }

  private static List<Setting> explicitTimeouts(List<Effect> effects) {
    return effects.stream()
        // The lease ends with the acknowledgment, so later calls do not count.
        .takeWhile(it -> it.kind() != Handler.EffectKind.ACKNOWLEDGE)
        .filter(Effect::awaited)
        .flatMap(it -> it.options().get(HandlerOption.TIMEOUT).stream())
        .filter(it -> !it.isDefault())
        .toList();
  }

  /** Formats a time to the millisecond, without trailing zeros: {@code 1.5 s}. */
  private static String formatSeconds(double value) {
    return BigDecimal.valueOf(Math.round(value * 1000), 3).stripTrailingZeros().toPlainString()
        + " s";
  }
}
