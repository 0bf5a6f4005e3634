package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.code.libraries.LibraryNames;
import godmode.code.program.JavaType.Method;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.flows.CallBranches;
import godmode.flows.CodeFlowMatch;
import godmode.flows.FrameworkAnnotations;
import godmode.flows.JavaCodeDetector;
import godmode.flows.SharedValueAnalysis;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.SideEffect;
import godmode.flows.trace.TracedSideEffect;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds units of work that change a database and send a message. */
@AutoService(Detector.class)
public final class DualWriteDetector extends JavaCodeDetector {
  private static final LibraryNames NAMES = MessagingAnalysisHelpers.NAMES;

  public DualWriteDetector() {
    super("java-dual-writes");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    List<TracedSideEffect> sends =
        method.normalEffects(effect -> effect.is(SideEffect.Kind.PUBLISH));
    if (sends.isEmpty() || FrameworkAnnotations.isStartup(method.type(), method.method())) {
      return Stream.empty();
    }
    List<TracedSideEffect> writes =
        method.normalEffects(SideEffect::changesDatabase).stream()
            .filter(write -> isHalf(method, write))
            .toList();
    return sends.stream()
        .filter(send -> !isReply(method, send))
        .flatMap(send -> nearest(method, writes, send).stream())
        .limit(1)
        .filter(pair -> !pair.isCompletedByRedelivery())
        .map(DualWriteDetector::flow);
  }

  /** Excludes audit logs and writes that the next lookup repeats: {@code getOrCreate(key)}. */
  private static boolean isHalf(TracedMethod method, TracedSideEffect write) {
    return !NAMES.matches("audits", write.effect().target())
        && method.path(write).stream()
            .skip(1)
            .filter(on -> on.method().name().matches("(get|find|fetch|load)([A-Z].*)?"))
            .allMatch(on -> on.has(SideEffect.Kind.PUBLISH));
  }

  /** A caller that waits for a reply notices its absence and retries. */
  private static boolean isReply(TracedMethod method, TracedSideEffect send) {
    return method.callChain(send).stream()
        .anyMatch(call -> call.in().dependsOnValue(call.code(), code -> code.calls("getReplyTo")));
  }

  /**
   * The last related write before a message, or the first after it. A callee that does both is
   * reported itself.
   */
  private static Optional<OutboxRelays> nearest(
      TracedMethod method, List<TracedSideEffect> writes, TracedSideEffect send) {
    if (writes.stream().anyMatch(write -> write.first().equals(send.first()))) {
      return Optional.empty();
    }
    List<TracedSideEffect> together =
        writes.stream()
            .filter(write -> !areApart(method.method(), write.first(), send.first()))
            .filter(
                write ->
                    new SharedValueAnalysis(method).link(write.first().call(), send.first().call()))
            .toList();
    return together.stream()
        .filter(write -> method.isBefore(write.first(), send.first()))
        .reduce((one, next) -> next)
        .or(() -> together.stream().findFirst())
        .map(write -> new OutboxRelays(method, write, send));
  }

  /** Two loops over different lists of a request do different work, too. */
  private static boolean areApart(Method method, CallSite one, CallSite other) {
    List<AstNode> lists =
        method.body().all(Kind.LOOP).stream()
            .filter(loop -> loop.is(Kind.LOOP, "each"))
            .filter(loop -> loop.has(one.call()) != loop.has(other.call()))
            .map(loop -> loop.part(0).last().last())
            .filter(list -> list.is(Kind.CALL))
            .toList();
    return CallBranches.areExclusive(method, one, other)
        || CallBranches.areExclusive(method, other, one)
        || (lists.size() == 2 && !lists.get(0).isEquivalent(lists.get(1)));
  }

  /** An outbox at one send call fixes all methods that send through it. */
  private static CodeFlowMatch flow(OutboxRelays pair) {
    TracedMethod method = pair.method();
    String written = pair.write().effect().target();
    TracedSideEffect send = pair.send();
    boolean outbox = pair.isOutbox();
    String begins = method.inTransaction() ? "{} begins a transaction" : "{} begins";
    CodeFlowMatch flow =
        method
            .flow(CodeFlowKind.DUAL_WRITE)
            .step(begins, method.method().at())
            .steps(pair.write().steps())
            .fact(Attributes.WRITTEN_TYPE, written)
            .steps(send.steps())
            .fact(Attributes.MESSAGE_CLIENT, send.effect().target())
            .fact(Attributes.OUTBOX, outbox, method.method().at());
    String same = method.name() + " writes " + written + " and sends the same way";
    CodeFlowStep inShort = new CodeFlowStep(same, send.first().call().at());
    return outbox
        ? flow
        : flow.groupedBy(List.of(method.type().folder(), send.callSite().call()), inShort);
  }
}
