package godmode.flows.handlers;

import godmode.code.libraries.LibraryNames;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.Handler;
import godmode.core.evidence.HandlerOption;
import godmode.core.evidence.HandlerOptions;
import godmode.flows.CallChainStep;
import godmode.flows.TracedMethod;
import godmode.flows.messages.AnnouncedWrites;
import godmode.flows.messages.MessagingLibrary;
import godmode.flows.messages.OptionValues;
import godmode.flows.trace.TracedSideEffect;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes one send of a handler: where it goes, its options, and whether it is waited for. */
final class SendDescription {
  private static final Set<String> AWAITING_METHODS = LibraryNames.of("needs.yaml").all("awaiting");
  private static final Map<String, String> BROKERS_BY_TECHNOLOGY =
      LibraryNames.of("messages.yaml").table("brokers");

  private final TracedMethod handler;
  private final TracedSideEffect send;
  private final ServiceSettings settings;
  private final MessagingLibrary library;
  private final Argument call;

  /** The arguments that are the address or the message. */
  private final List<Argument> arguments;

  /** The row under {@code sends} that fits the call. */
  private final Optional<LibraryNames> signature;

  SendDescription(TracedMethod handler, TracedSideEffect send, ServiceSettings settings) {
    this.handler = handler;
    this.send = send;
    this.settings = settings;
    this.library =
        MessagingLibrary.ofClient(handler, send.callSite().on())
            .usedFor(send.effect().technology());
    List<CallChainStep> chain = handler.callChain(send);
    this.call =
        new Argument(
            handler.other(send.last()), send.callSite().call(), chain.subList(0, chain.size() - 1));
    this.arguments =
        call.code().arguments().stream().map(call::with).filter(it -> !isExtra(it)).toList();
    String argumentCount = String.valueOf(arguments.size());
    this.signature =
        library.rows("sends").stream()
            .filter(row -> row.matches("methods", send.callSite().call().text()))
            .filter(row -> row.any("count").stream().allMatch(argumentCount::equals))
            .findFirst();
  }

  /** Whether an argument is a callback or a similar extra, and neither address nor message. */
  private static boolean isExtra(Argument argument) {
    return argument.code().is(Kind.LAMBDA, Kind.REFERENCE)
        || argument
            .in()
            .typeOf(argument.code())
            .filter(type -> Argument.NAMES.matches("send-extras", type.simple()))
            .isPresent();
  }

  /** How a handler names a broker; any broker if the library works with several. */
  static String target(Optional<String> broker) {
    return "technology:" + broker.orElse("broker");
  }

  /**
   * Completes what is known of any effect.
   *
   * @return empty if neither the broker nor the channel is known, as for channels within a process
   */
  Optional<Handler.Effect> complete(Handler.Effect basicEffect, Handler.TriggerKind trigger) {
    String binding = library.hasBindings() ? binding().orElse("") : "";
    List<HandlerOptions.Setting> options =
        new ArrayList<>(
            settings.agreed(
                configuration ->
                    withPersistence(
                        new OptionValues(
                            new OptionValues.Site(
                                handler,
                                configuration,
                                Optional.empty(),
                                binding,
                                basicEffect.at()),
                            library.rows("sending")))));
    Map<HandlerOption, String> optionsFromCode =
        library.hasBindings() ? destination(binding) : address();
    Optional<String> broker =
        library
            .broker()
            .or(() -> Optional.ofNullable(BROKERS_BY_TECHNOLOGY.get(send.effect().technology())));
    if (broker.isEmpty() && optionsFromCode.isEmpty() && library.name().isEmpty()) {
      return Optional.empty();
    }
    Optional<AnnouncedWrites.Announcement> announcement = AnnouncedWrites.of(handler, send);
    // The relay of an outbox is judged by how it sends.
    boolean isOutbox = announcement.filter(AnnouncedWrites.Announcement::isOutbox).isPresent();
    if (isOutbox && trigger != Handler.TriggerKind.SCHEDULE) {
      optionsFromCode.put(HandlerOption.OUTBOX, "true");
    }
    optionsFromCode.put(
        HandlerOption.ANNOUNCES,
        announcement
            .filter(unused -> !isOutbox)
            .map(AnnouncedWrites.Announcement::changes)
            .orElse("false"));
    optionsFromCode.forEach(
        (option, value) ->
            options.add(new HandlerOptions.Setting(option, value, false, "", basicEffect.at())));
    options.addAll(basicEffect.options().settings());
    HandlerOptions allOptions = new HandlerOptions(options);
    Waiting waiting = waiting(allOptions, trigger);
    return Optional.of(
        new Handler.Effect(
            Handler.EffectKind.SEND,
            target(broker),
            "",
            basicEffect.awaited() && waiting != Waiting.NO,
            waiting == Waiting.YES ? basicEffect.onError() : Handler.OnError.UNKNOWN,
            library.name().isEmpty() ? basicEffect.library() : library.name(),
            allOptions,
            basicEffect.function(),
            basicEffect.at()));
  }

  /** Whether the handler waits until the broker has confirmed the send. */
  private enum Waiting {
    YES,
    NO,
    UNKNOWN
  }

  /** Where a transaction may confirm the send, its commit does the waiting. */
  private Waiting waiting(HandlerOptions options, Handler.TriggerKind trigger) {
    List<TracedMethod> path = handler.path(send);
    if (send.async()) {
      boolean isFireAndForget =
          trigger == Handler.TriggerKind.ROUTE
              && path.stream().noneMatch(method -> method.any(SendDescription::awaits));
      if (isFireAndForget) {
        return Waiting.NO;
      }
    }
    if (!library.buffers(send.callSite())) {
      return Waiting.YES;
    }
    AstNode body = call.in().body();
    AstNode chain = body.chainFrom(call.code());
    AstNode parent = body.ancestors(chain).get(0);
    if (awaits(chain)
        || (!parent.assigned().isEmpty()
            && call.in().values().callsOn(parent.assigned()).stream()
                .anyMatch(SendDescription::awaits))) {
      return Waiting.YES;
    }
    boolean mayBeAwaited =
        options.get(HandlerOption.CONFIRMED).isEmpty()
            || path.stream()
                .anyMatch(
                    method ->
                        method.any(
                            code ->
                                code.calls(Argument.NAMES.all("flushing"))
                                    || closesProducer(code)));
    return mayBeAwaited || isHandedOn(parent) ? Waiting.UNKNOWN : Waiting.NO;
  }

  /**
   * Whether a call waits for a future. With one argument, {@code get} is a lookup in a collection.
   */
  private static boolean awaits(AstNode code) {
    return code.calls(AWAITING_METHODS) && code.arguments().size() != 1;
  }

  /** Whether the code is a try-with-resources of a producer, whose closing flushes its messages. */
  private static boolean closesProducer(AstNode code) {
    return code.is(Kind.TRY)
        && code.part(0).is(Kind.LOCAL)
        && code.part(0).type().contains("Producer");
  }

  /** Whether the future of a send is used for more than callbacks. */
  private boolean isHandedOn(AstNode parent) {
    String future = parent.assigned();
    if (future.isEmpty()) {
      // A send that is a statement of its own discards its future.
      return !parent.is(Kind.BLOCK, Kind.LAMBDA) && !parent.is(Kind.IF, Kind.LOOP);
    }
    return call.in()
        .any(
            code ->
                (code.is(Kind.RETURN) && code.mentions(future))
                    || (code.is(Kind.CALL, Kind.NEW)
                        && code.arguments().stream()
                            .anyMatch(argument -> argument.name().equals(future))));
  }

  /** A message without properties is transient. */
  private OptionValues withPersistence(OptionValues options) {
    argument("properties")
        .map(properties -> properties.origin().code())
        .flatMap(SendDescription::isPersistent)
        .ifPresent(it -> options.set(HandlerOption.PERSISTENT, it, call.code().at()));
    return options;
  }

  private static Optional<Boolean> isPersistent(AstNode properties) {
    if (properties.is(Kind.LITERAL, "null")) {
      return Optional.of(false);
    }
    if (properties.is(Kind.FIELD) && properties.mentions("MessageProperties")) {
      return Optional.of(properties.text().contains("PERSISTENT"));
    }
    return properties
        .first(code -> code.calls("deliveryMode", 1) && code.last().is(Kind.LITERAL))
        // In AMQP, delivery mode 2 means persistent.
        .map(code -> code.last().text().equals("2"));
  }

  /** The argument of a StreamBridge, or the output that the method of an interface stands for. */
  private Optional<String> binding() {
    if (send.callSite().on().equals("StreamBridge")) {
      return argument("channel").flatMap(Argument::text).flatMap(settings::name);
    }
    Argument channel = call.with(call.code().receiver()).origin();
    return channel
        .in()
        .callSite(channel.code())
        .map(
            site ->
                channel.in().receiver(site).stream()
                    .flatMap(type -> type.methods(site.call().text()).stream())
                    .flatMap(
                        output ->
                            output.annotation("Output").flatMap(use -> use.text("value")).stream())
                    .findFirst()
                    .orElse(site.call().text()))
        .flatMap(settings::name);
  }

  private Map<HandlerOption, String> destination(String binding) {
    Map<HandlerOption, String> options = new EnumMap<>(HandlerOption.class);
    settings.destination(binding).ifPresent(it -> options.put(HandlerOption.CHANNEL, it));
    return options;
  }

  /** A routing key says nothing while its exchange is unknown. */
  private Map<HandlerOption, String> address() {
    Map<HandlerOption, String> options = new EnumMap<>(HandlerOption.class);
    Optional<String> exchange = name("exchange");
    exchange.filter(it -> !it.isEmpty()).ifPresent(it -> options.put(HandlerOption.EXCHANGE, it));
    if (exchange.isPresent() || argument("exchange").isEmpty()) {
      name("channel")
          .or(
              () ->
                  call.argument(0)
                      .filter(it -> it.code().is(Kind.LAMBDA))
                      .flatMap(Argument::channel)
                      .flatMap(settings::name))
          .filter(it -> !it.isEmpty())
          .ifPresent(it -> options.put(HandlerOption.CHANNEL, it));
    }
    return options;
  }

  private Optional<String> name(String role) {
    return argument(role)
        .flatMap(Argument::channel)
        .flatMap(settings::name)
        .or(
            () ->
                signature
                    .flatMap(row -> row.any(role + "-setting").stream().findFirst())
                    .flatMap(key -> settings.name(key, "")));
  }

  /** The argument that has a role, such as "channel", at the index that the signature gives. */
  private Optional<Argument> argument(String role) {
    return signature
        .flatMap(row -> row.any(role).stream().findFirst())
        .map(Integer::parseInt)
        .filter(index -> index < arguments.size())
        .map(arguments::get);
  }
}
