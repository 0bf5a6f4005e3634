package godmode.core.analysis.dependency;

import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Handler;
import godmode.core.assembly.evidence.HandlerOption;
import godmode.core.assembly.evidence.HandlerOptions;
import godmode.core.facts.fact.SourceLocation;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A handler that sends to one channel, or receives from it. A handler is the code that runs for one
 * request, message or schedule.
 *
 * @param send the position of the send among the handler's effects; empty for a consumer
 * @param broker the broker that carries the channel
 * @param channel the topic, queue, subject, routing key or task; empty if unknown
 */
public record ChannelEnd(Handler handler, OptionalInt send, Broker broker, String channel) {

  /**
   * Matches the part of a queue's URL or ARN before its name, such as {@code
   * arn:aws:sqs:eu-west-1:123456789012:}.
   */
  private static final Pattern ADDRESS_PREFIX = Pattern.compile("^(https?://.*/|arn:.*:)");

  /** One end for each channel that a handler receives from, and one for each that it sends to. */
  static Stream<ChannelEnd> allOf(Design design, Handler handler) {
    Stream<ChannelEnd> sends =
        IntStream.range(0, handler.effects().size())
            .filter(i -> handler.effects().get(i).kind() == Handler.EffectKind.SEND)
            .boxed()
            .flatMap(
                i -> of(design, handler, OptionalInt.of(i), handler.effects().get(i).target()));
    return handler.trigger().kind() == Handler.TriggerKind.MESSAGE
        ? Stream.concat(of(design, handler, OptionalInt.empty(), handler.trigger().broker()), sends)
        : sends;
  }

  /**
   * One end for each channel that a send or a subscription names.
   *
   * @param target the broker as the code names it: a component, or a product such as {@code
   *     technology:kafka}
   */
  private static Stream<ChannelEnd> of(
      Design design, Handler handler, OptionalInt send, String target) {
    List<String> names = options(handler, send).names(HandlerOption.CHANNEL);
    // An end whose channel is unknown still counts, under an empty name.
    return (names.isEmpty() ? Stream.of("") : names.stream())
        .map(name -> ADDRESS_PREFIX.matcher(name).replaceFirst(""))
        .map(
            name -> {
              Broker broker = Broker.of(design, handler.owner(), target, name);
              // If the broker is a single queue, its id is the name of the channel.
              String channel =
                  broker
                      .cluster()
                      .filter(store -> name.isEmpty() && Broker.isOneChannel(store))
                      .map(Cluster::id)
                      .orElse(name);
              return new ChannelEnd(handler, send, broker, channel);
            });
  }

  private static HandlerOptions options(Handler handler, OptionalInt send) {
    return send.isPresent()
        ? handler.effects().get(send.getAsInt()).options()
        : handler.trigger().options();
  }

  public HandlerOptions options() {
    return options(handler, send);
  }

  /** Whether another container may be the one that runs its handler. */
  public boolean hasPresumedOwner() {
    return handler.hasPresumedOwner();
  }

  public boolean hasAmbiguousOwner() {
    return handler.trigger().options().is(HandlerOption.OWNER_AMBIGUOUS, true);
  }

  boolean expectsReply() {
    return options().is(HandlerOption.EXPECTS_REPLY, true);
  }

  public SourceLocation at() {
    return send.isPresent() ? handler.effects().get(send.getAsInt()).at() : handler.trigger().at();
  }

  /** The name for reports: the channel, or else the exchange. */
  public String name() {
    String exchange = options().text(HandlerOption.EXCHANGE).orElse("");
    // A queue that the broker names has a description in parentheses.
    if (channel.isEmpty() || (channel.startsWith("(") && !exchange.isEmpty())) {
      return exchange;
    }
    // For a send through an exchange, the channel is the routing key, which needs the exchange to
    // be meaningful.
    return send.isPresent() && !exchange.isEmpty() ? exchange + "/" + channel : channel;
  }

  /**
   * Whether this end uses a RabbitMQ queue that the code names. A queue that the broker names has a
   * description in parentheses instead.
   */
  boolean isNamedRabbitQueue() {
    boolean isRabbit =
        broker.technology().equals("rabbitmq")
            || broker.cluster().filter(store -> store.runs("rabbitmq")).isPresent();
    return isRabbit && !channel.isEmpty() && !channel.startsWith("(");
  }

  /**
   * Whether this send names the task of a consumer that is named after its function. Such a task is
   * sent with its module before the name, as in {@code tasks.resize}. The convention holds only
   * within one library.
   */
  private boolean namesFunctionOf(ChannelEnd consumer) {
    return consumer.channel.equals(consumer.handler.name())
        && channel.endsWith("." + consumer.channel)
        && handler
            .effects()
            .get(send.orElseThrow())
            .library()
            .equals(consumer.handler.trigger().library());
  }

  /** Whether the broker passes what this end sends on to a consumer. */
  boolean reaches(ChannelEnd consumer) {
    // If the owners of both ends are ambiguous, nothing shows a message between two different
    // components.
    boolean hasDifferentGuessedOwners =
        hasAmbiguousOwner()
            && consumer.hasAmbiguousOwner()
            && !handler.owner().equals(consumer.handler.owner());
    if (hasDifferentGuessedOwners || !broker.mayBe(consumer.broker)) {
      return false;
    }
    String exchange = options().text(HandlerOption.EXCHANGE).orElse("");
    // Without an exchange, the sender addresses the channel by its name.
    if (exchange.isEmpty()) {
      String technology =
          consumer.broker.technology().isEmpty()
              ? broker.technology()
              : consumer.broker.technology();
      return !channel.isEmpty()
          && (channel.equals(consumer.channel)
              || namesFunctionOf(consumer)
              // A NATS subscription can have wildcards, such as "orders.*".
              || (technology.equals("nats")
                  && Wildcards.matchesSubject(consumer.channel, channel)));
    }
    // An exchange delivers only to the queues that are bound to it.
    if (!consumer.options().names(HandlerOption.EXCHANGE).contains(exchange)) {
      return false;
    }
    List<String> bindings = consumer.options().names(HandlerOption.BINDING);
    // A queue without binding keys may get every message of the exchange. A routing key that is
    // computed at run time is empty here, and may match any binding.
    return bindings.isEmpty()
        || channel.isEmpty()
        || bindings.stream().anyMatch(it -> Wildcards.matchesRoutingKey(it, channel));
  }
}
