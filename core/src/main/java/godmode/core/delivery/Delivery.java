package godmode.core.delivery;

import godmode.core.dependency.ChannelEnd;
import godmode.core.dependency.MessagePath;
import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What can happen to a message on one path. A stage that the repository does not show is empty, and
 * the path is judged without it.
 *
 * @param send the judgment of the producer
 * @param channel the judgment of the queue and its broker
 * @param receive the judgment of the consumer
 * @param hasUnmatchedSends whether its deployment has sends whose channel is unknown
 */
public record Delivery(
    MessagePath path,
    Optional<Judgment> send,
    Optional<Judgment> channel,
    Optional<Judgment> receive,
    boolean hasUnmatchedSends) {

  /**
   * Orders losses first, then repeats that do harm, then unknown guarantees, and paths with both
   * ends before those with one. Each key is negated because false sorts first.
   */
  static final Comparator<Delivery> BY_IMPORTANCE =
      Comparator.comparing((Delivery it) -> it.whole().losses().isEmpty())
          .thenComparing(it -> it.harmOfRepeat().isEmpty())
          .thenComparing(it -> it.guarantee() != Guarantee.UNKNOWN)
          .thenComparing(it -> it.send.isEmpty() || it.receive.isEmpty())
          .thenComparing(it -> it.path.channel().isEmpty())
          .thenComparing(it -> it.path.channel())
          .thenComparing(it -> it.path.producer())
          .thenComparing(it -> it.path.consumer());

  private static final Judgment UNMATCHED_PRODUCER =
      new Judgment(
          List.of(),
          List.of(
              new Judgment.Unknown("whether a send to an unknown channel is its producer", false)),
          false);

  /** Only the code of the consumer can rule out that it loses or repeats a message. */
  private static final Judgment MISSING_CONSUMER =
      new Judgment(List.of(), List.of(new Judgment.Unknown("what its consumer does", true)), false);

  /** All stages together. The consumer's causes come first, and the broker's last. */
  public Judgment whole() {
    Judgment knownStages =
        Judgment.ofAll(Stream.of(receive, send, channel).flatMap(Optional::stream).toList());
    // If a message can already be both lost and repeated, no consumer could change the guarantee.
    if (receive.isEmpty() && knownStages.guarantee() != Guarantee.NEITHER) {
      return Judgment.ofAll(List.of(knownStages, MISSING_CONSUMER));
    }
    // An unmatched send could be the producer and could add a loss, unless one is known already.
    return send.isEmpty() && hasUnmatchedSends && knownStages.losses().isEmpty()
        ? Judgment.ofAll(List.of(knownStages, UNMATCHED_PRODUCER))
        : knownStages;
  }

  /** Whether its channel passes a message on only to those who listen at that moment. */
  public boolean isBroadcast() {
    // A RabbitMQ producer does not show whether a consumer elsewhere binds a durable queue.
    return path.dropsWithoutConsumer()
        && (receive.isPresent() || !path.ends().get(0).broker().technology().equals("rabbitmq"));
  }

  /** Whether it is a broadcast from which no consumer is known to store or pass on anything. */
  public boolean isNotification() {
    return isBroadcast()
        && path.receiver().stream()
            .flatMap(it -> it.handler().effects().stream())
            .noneMatch(it -> ReceiveStage.CHANGES.contains(it.kind()));
  }

  public Guarantee guarantee() {
    return whole().guarantee();
  }

  /** The consumer's effect that must not happen twice, if any stage can repeat a message. */
  public Optional<DeliveryCause> harmOfRepeat() {
    return whole().repeats().isEmpty()
        ? Optional.empty()
        : path.receiver().flatMap(it -> ReceiveStage.harmOfRepeat(it.handler()));
  }

  /** The causes of losses, then those of repeats, then the harm that a repeat does. */
  public List<DeliveryCause> causes() {
    Judgment whole = whole();
    return Stream.of(whole.losses().stream(), whole.repeats().stream(), harmOfRepeat().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** The lines of the causes, and then those of both ends. */
  public List<SourceLocation> evidence() {
    return Stream.concat(
            causes().stream().flatMap(it -> it.at().stream()),
            path.ends().stream().map(ChannelEnd::at))
        .distinct()
        .toList();
  }

  /** The parts that were not found: {@code producer}, {@code broker} and {@code consumer}. */
  public List<String> notFound() {
    List<String> parts = new ArrayList<>();
    if (send.isEmpty()) {
      parts.add("producer");
    }
    if (channel.isEmpty()) {
      parts.add("broker");
    }
    if (receive.isEmpty()) {
      parts.add("consumer");
    }
    return parts;
  }
}
