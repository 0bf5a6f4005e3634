package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.code.program.AnnotationUse;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.MessageListeners;
import godmode.flows.TracedMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the effects that are repeated when a message is redelivered. */
@AutoService(Detector.class)
public final class RedeliveryDetector extends JavaCodeDetector {
  public RedeliveryDetector() {
    super("java-listeners");
  }

  /** An effect whose repetition nothing prevents, or else the first that is guarded. */
  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    return MessageListeners.of(method).stream()
        .flatMap(
            listener ->
                RedeliveryEffects.repeated(method)
                    .min(Comparator.comparing(RedeliveryEffects::isDeduplicated))
                    .map(again -> flow(method, listener, again))
                    .stream());
  }

  private static CodeFlowMatch flow(
      TracedMethod method, AnnotationUse listener, RedeliveryEffects again) {
    List<CodeFlowStep> steps = new ArrayList<>(again.event().steps());
    again
        .computed()
        .map(sum -> new CodeFlowStep("the new value comes from the old one", sum.at()))
        .ifPresent(sum -> steps.add(steps.size() - 1, sum));
    return method
        .flow(CodeFlowKind.MESSAGE_HANDLING)
        .steps(MessageListeners.arrival(method, listener))
        .steps(steps)
        .fact(Attributes.EFFECT, again.event().effect().description())
        .fact(Attributes.IDEMPOTENT_BY, again.isDeduplicated() ? "a check" : "nothing");
  }
}
