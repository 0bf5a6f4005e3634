package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.code.libraries.LibraryNames;
import godmode.code.program.AnnotationUse;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.MessageAckTiming;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.MessageListeners;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.TracedSideEffect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects when code acknowledges a message: before processing, after it, or unconditionally. */
@AutoService(Detector.class)
public final class AcknowledgementDetector extends JavaCodeDetector {
  private static final LibraryNames NAMES = MessagingAnalysisHelpers.NAMES;

  public AcknowledgementDetector() {
    super("java-acknowledgements");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    List<CallSite> acks = method.callSites(AcknowledgementDetector::acknowledges).toList();
    if (acks.isEmpty()) {
      return Stream.empty();
    }
    CodeFlowMatch flow = method.flow(CodeFlowKind.ACKNOWLEDGEMENT);
    Optional<AnnotationUse> listener = MessageListeners.of(method.type(), method.method());
    if (listener.isPresent()) {
      flow.steps(MessageListeners.arrival(method, listener.get()));
      return Stream.of(when(method, method.body(), acks, flow));
    }
    return handling(method, acks.get(0).call()).stream()
        .map(part -> when(method, part, acks, flow.step("a message starts this part of {}", part)));
  }

  private static boolean acknowledges(CallSite callSite) {
    return NAMES.has("acknowledging", callSite.call().text())
        && NAMES.matches("acknowledgers", callSite.on());
  }

  /** What runs for one message: a function, a loop over what was polled, or the whole method. */
  private static Optional<AstNode> handling(TracedMethod method, AstNode ack) {
    boolean given =
        method.method().parameters().stream()
            .anyMatch(one -> NAMES.matches("delivered", one.type()));
    Predicate<AstNode> polls = code -> code.calls(NAMES.pattern("polling"));
    return method.body().ancestors(ack).stream()
        .filter(one -> one.is(Kind.LAMBDA, Kind.METHOD) || (one.is(Kind.LOOP) && one.any(polls)))
        .findFirst()
        .or(() -> Optional.of(method.body()).filter(unused -> given));
  }

  private static CodeFlowMatch when(
      TracedMethod method, AstNode handling, List<CallSite> acks, CodeFlowMatch flow) {
    CallSite ack = acks.get(0);
    List<TracedSideEffect> work =
        MessagingAnalysisHelpers.work(method).stream()
            .filter(event -> handling.has(event.first().call()))
            .toList();
    Set<AstNode> answers = acks.stream().map(CallSite::call).collect(Collectors.toSet());
    Optional<AstNode> anyway =
        work.stream()
            .findFirst()
            .flatMap(first -> CatchingTryBlock.answer(first, answers::contains));
    if (anyway.isPresent()) {
      return flow.step("{} acknowledges it after a failure as well", anyway.get())
          .fact(Attributes.ACKNOWLEDGED, MessageAckTiming.ALWAYS);
    }
    // The called methods catch everything that can fail before it.
    List<Optional<AstNode>> unheard =
        work.stream()
            .filter(event -> method.isBefore(event.first(), ack))
            .map(
                event ->
                    CatchingTryBlock.of(event).filter(kept -> kept.depth() > 0 && kept.quiet()))
            .map(kept -> kept.flatMap(CatchingTryBlock::onlyLogged))
            .toList();
    if (!unheard.isEmpty() && !unheard.contains(Optional.empty())) {
      return flow.step("failures are only logged", unheard.get(0).orElseThrow())
          .fact(Attributes.ACKNOWLEDGED, MessageAckTiming.ALWAYS)
          .step("{} acknowledges it anyway", ack.call());
    }
    flow.step("{} acknowledges it", ack.call());
    if (ack.is(CallSite.Context.FINALLY)
        && (ack.call().calls("basicAck")
            || handling.any(code -> code.is(Kind.CATCH) && !code.has(Kind.THROW)))) {
      return flow.fact(Attributes.ACKNOWLEDGED, MessageAckTiming.ALWAYS);
    }
    boolean certain =
        !ack.is(CallSite.Context.HANDLER)
            && handling.ancestors(ack.call()).stream().noneMatch(outer -> outer.is(Kind.IF));
    Optional<TracedSideEffect> late =
        work.stream().filter(event -> certain && method.isBefore(ack, event.first())).findFirst();
    return flow.fact(
            Attributes.ACKNOWLEDGED,
            late.isPresent() ? MessageAckTiming.BEFORE : MessageAckTiming.AFTER)
        .steps(late.map(TracedSideEffect::steps).orElse(List.of()));
  }
}
