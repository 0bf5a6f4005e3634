package godmode.core.analysis.pair;

import godmode.core.analysis.delivery.Deliveries;
import godmode.core.analysis.delivery.Delivery;
import godmode.core.analysis.delivery.DeliveryCause;
import godmode.core.analysis.delivery.FailedWork;
import godmode.core.analysis.delivery.Guarantee;
import godmode.core.analysis.dependency.ChannelEnd;
import godmode.core.analysis.dependency.MessagePath;
import godmode.core.analysis.remedy.Fix;
import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Handler;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.vocabulary.ComponentType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Proposes the stores at both ends of each message path, with the answers of its delivery. */
final class MessagePairs {
  private MessagePairs() {}

  /** Each send is judged alone, so that no function is blamed for the send of another. */
  static Stream<Proposal> of(Design design) {
    List<MessagePath> paths =
        MessagePath.allOf(design).stream()
            .flatMap(
                path ->
                    path.sends().stream().map(it -> new MessagePath(List.of(it), path.receiver())))
            .filter(it -> !it.carriesRequests())
            .toList();
    return Deliveries.of(design, paths).stream()
        .filter(it -> !it.isNotification())
        .flatMap(it -> proposals(design, it));
  }

  private static Stream<Proposal> proposals(Design design, Delivery delivery) {
    MessagePath path = delivery.path();
    Optional<StoreUse> written =
        writes(design, path.sends().get(0))
            .min(
                Comparator.comparing((StoreUse it) -> !it.keepsFacts())
                    .thenComparing(it -> it.store().type()));
    Optional<String> source =
        written
            .map(StoreUse::id)
            .or(
                () ->
                    StoreUse.connectedTo(design, path.producer()).stream()
                        .filter(it -> it.type() != ComponentType.BROKER)
                        .min(Comparator.comparing(Cluster::type))
                        .map(Cluster::id));
    if (source.isEmpty()) {
      return Stream.empty();
    }
    boolean isTraced =
        written.filter(it -> it.isTraced() && it.keepsFacts()).isPresent()
            && !path.hasPresumedEnd();
    List<StoreUse> copies =
        path.receiver().stream()
            .flatMap(it -> writes(design, it))
            .filter(it -> it.keepsFacts() && !it.id().equals(source.get()))
            .toList();
    if (!copies.isEmpty()) {
      return copies.stream()
          .map(
              it ->
                  proposal(
                      Pair.Kind.MESSAGES,
                      List.of(source.get(), it.id()),
                      isTraced && it.isTraced(),
                      delivery));
    }
    return path
        .broker()
        .map(Cluster::id)
        .or(() -> path.receiver().map(it -> it.handler().owner()))
        .filter(it -> !it.equals(source.get()))
        .map(it -> proposal(Pair.Kind.QUEUED_WORK, List.of(source.get(), it), isTraced, delivery))
        .stream();
  }

  private static Stream<StoreUse> writes(Design design, ChannelEnd end) {
    return StoreUse.in(design, end.handler(), Handler.EffectKind.WRITE).stream();
  }

  private static Proposal proposal(
      Pair.Kind kind, List<String> between, boolean isTraced, Delivery delivery) {
    MessagePath path = delivery.path();
    ChannelEnd send = path.sends().get(0);
    Optional<DeliveryCause> cause =
        delivery.whole().losses().stream().findFirst().or(delivery::harmOfRepeat);
    return new Proposal(
        new Pair.Copies(
            kind, between, path.broker().map(Cluster::id).filter(it -> !between.contains(it))),
        PairAnswer.found(
            true,
            Certainty.TRACED.guessedUnless(isTraced),
            path.producer() + " uses " + between.get(0) + " and sends a message",
            List.of(send.at())),
        List.of(send.handler()),
        PairAnswer.guess(Pair.CutOff.ACCEPTS, ""),
        PairAnswer.found(
            Pair.Normally.LAGS,
            Certainty.TRACED,
            kind == Pair.Kind.MESSAGES ? "the copy is written later" : "the work is done later",
            List.of(send.at())),
        cause
            .map(
                it ->
                    PairAnswer.found(
                        true, Certainty.of(delivery.ground()), harm(it), it.evidence()))
            .orElseGet(() -> withoutKnownHarm(delivery)),
        cause.map(it -> Fix.needsDecision(it.change() + ".")));
  }

  private static String harm(DeliveryCause cause) {
    return switch (cause.hazard()) {
      case REPEAT_DOES_HARM -> "a message can take effect twice";
      case SENT_BEFORE_COMMIT -> "the write and the send are not atomic";
      default -> "a message can be lost if " + cause.situation();
    };
  }

  /** A message in an error queue, or a repeat that nobody notices, also leaves a difference. */
  private static PairAnswer<Boolean> withoutKnownHarm(Delivery delivery) {
    return delivery.guarantee() == Guarantee.EFFECTIVELY_ONCE
            && FailedWork.of(delivery.path()) == FailedWork.RETRIED
        ? PairAnswer.found(
            false,
            Certainty.of(delivery.ground()),
            "each message takes effect once",
            delivery.evidence())
        : PairAnswer.guess(
            delivery.guarantee() == Guarantee.UNKNOWN,
            "it depends on what becomes of a failed or repeated message");
  }
}
