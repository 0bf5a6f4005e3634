package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.code.libraries.LibraryNames;
import godmode.code.program.AnnotationUse;
import godmode.code.syntax.AstNode;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.MessageAckTiming;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.MessageListeners;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.Program;
import godmode.flows.trace.TracedSideEffect;
import godmode.flows.trace.TypeReference;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds messages that the receiving thread acknowledges while another thread processes them. */
@AutoService(Detector.class)
public final class AckBeforeAsyncProcessingDetector extends JavaCodeDetector {
  private static final LibraryNames NAMES = MessagingAnalysisHelpers.NAMES;
  private static final List<String> JMS =
      List.of("javax.jms.MessageListener", "jakarta.jms.MessageListener");

  public AckBeforeAsyncProcessingDetector() {
    super("java-hand-offs");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    CodeFlowMatch flow = method.flow(CodeFlowKind.ACKNOWLEDGEMENT);
    // A JMS session acknowledges when onMessage returns, unless it is configured otherwise.
    if (method.method().name().equals("onMessage") && method.program().isA(method.type(), JMS)) {
      return pooled(method, flow.step("a message starts {}", method.method().at()))
          .filter(unused -> !method.anyInModule(code -> NAMES.matches("own-session", code.text())));
    }
    Optional<AnnotationUse> listener = MessageListeners.of(method);
    if (listener.isPresent()) {
      boolean own =
          MessagingAnalysisHelpers.decidesItself(method)
              || NAMES.matches("later", method.method().result());
      return own
          ? Stream.empty()
          : left(method, flow.step("a message starts {}", listener.get().at())).stream();
    }
    return method
        .callSites(site -> site.call().calls("poll") && site.is(CallSite.Context.LOOP))
        .filter(site -> site.on().matches("(Kafka)?Consumer"))
        .limit(1)
        .filter(poll -> !method.type().any(code -> NAMES.matches("committing", code.text())))
        .map(poll -> flow.step("{} polls, which commits what it got before", poll.call()))
        .flatMap(begun -> pooled(method, begun));
  }

  private static Stream<CodeFlowMatch> pooled(TracedMethod method, CodeFlowMatch flow) {
    return method
        .callSites(site -> site.call().text().matches("submit|execute"))
        .filter(site -> site.on().matches(".*Executor(Service)?") && !waits(method))
        .limit(1)
        .map(site -> early(flow, "{} passes it to another thread", site.call().at()));
  }

  /** A container commits when its listener has returned. */
  private static Optional<CodeFlowMatch> left(TracedMethod method, CodeFlowMatch flow) {
    for (TracedSideEffect work : method.normalEffects(MessagingAnalysisHelpers::isWork)) {
      if (method.program().disabledCode().runsAsync(method.type(), method.method())) {
        SourceLocation async =
            method.method().annotation("Async").map(AnnotationUse::at).orElse(method.method().at());
        return Optional.of(early(flow, "@Async runs it in another thread", async));
      }
      if (work.async() && !waits(method)) {
        flow.steps(work.steps());
        return Optional.of(
            flow.fact(Attributes.ACKNOWLEDGED, MessageAckTiming.BEFORE, work.first().call().at()));
      }
      Optional<AstNode> chain = subscribed(method, work);
      if (chain.isPresent()) {
        flow.steps(work.steps());
        return Optional.of(early(flow, "nothing waits for the result", chain.get().at()));
      }
    }
    return Optional.empty();
  }

  /** Ends a flow with the step by which a message is acknowledged before its work. */
  static CodeFlowMatch early(CodeFlowMatch flow, String step, SourceLocation at) {
    return flow.step(step, at).fact(Attributes.ACKNOWLEDGED, MessageAckTiming.BEFORE);
  }

  /** The {@code subscribe} that starts an effect in a chain which waits for another process. */
  private static Optional<AstNode> subscribed(TracedMethod method, TracedSideEffect work) {
    return method.path(work).stream()
        .filter(on -> !waits(on))
        .flatMap(on -> on.all(code -> code.calls("subscribe")).stream())
        .filter(chain -> work.anyCallSite(site -> chain.has(site.call())))
        .filter(chain -> isReactive(method, chain.receiver()))
        .findFirst();
  }

  private static boolean isReactive(TracedMethod method, AstNode chain) {
    return method
        .tracedEffects(event -> event.anyCallSite(site -> chain.has(site.call())))
        .flatMap(event -> event.callSite().receiver().stream())
        .anyMatch(on -> isReactive(method.program(), on));
  }

  private static boolean isReactive(Program program, TypeReference on) {
    Stream<TypeReference> above =
        program.resolve(on).stream().flatMap(own -> program.supertypeRefs(own).stream());
    return Stream.concat(Stream.of(on), above)
        .anyMatch(type -> NAMES.matches("reactive", type.simple()));
  }

  private static boolean waits(TracedMethod method) {
    return method.anyCallSite(
        site ->
            site.call().calls(NAMES.pattern("waiting")) && !NAMES.matches("holders", site.on()));
  }
}
