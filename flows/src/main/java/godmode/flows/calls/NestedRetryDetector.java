package godmode.flows.calls;

import com.google.auto.service.AutoService;
import godmode.code.program.AnnotationUse;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.ModuleSettings;
import godmode.flows.TracedMethod;
import godmode.flows.trace.TracedSideEffect;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds retried methods that call other retried methods. */
@AutoService(Detector.class)
public final class NestedRetryDetector extends JavaCodeDetector {
  /** The default of all libraries, whether they count the first attempt or not. */
  private static final String DEFAULT = "3";

  private static final String SHARED = "resilience4j.retry.configs.default.max-attempts";

  /** Spring 7 and MicroProfile count only the retries, not the first attempt. */
  private static final Pattern COUNTS_REPETITIONS =
      Pattern.compile("org\\.(springframework\\.(resilience|core)|eclipse\\.microprofile)\\..*");

  public NestedRetryDetector() {
    super("java-retry-chains");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod outer) {
    Optional<Integer> tries = tries(outer);
    for (TracedSideEffect event :
        tries.isPresent() ? outer.tracedEffects() : List.<TracedSideEffect>of()) {
      List<TracedMethod> path = outer.path(event);
      for (int i = 1; i < path.size(); i++) {
        TracedMethod inner = path.get(i);
        // A call within one class does not pass through the proxy that would repeat it.
        if (!inner.type().equals(path.get(i - 1).type()) && tries(inner).isPresent()) {
          return Stream.of(
              outer
                  .flow(CodeFlowKind.RETRIED_CHAIN)
                  .step(Retry.step(retry(outer), outer))
                  .fact(Attributes.MAX_ATTEMPTS, tries.orElseThrow() * tries(inner).orElseThrow())
                  .steps(event.steps().subList(0, i))
                  .step(Retry.step(retry(inner), inner))
                  .fact(Attributes.RETRIED_BY, words(outer) + " and " + words(inner))
                  .steps(event.steps().subList(i, event.steps().size())));
        }
      }
    }
    return Stream.empty();
  }

  private static AnnotationUse retry(TracedMethod method) {
    return method.method().annotation(Retry.ANNOTATIONS).orElseThrow();
  }

  private static String words(TracedMethod method) {
    return "@" + retry(method).name() + " in " + method.name();
  }

  /** The maximum attempts of a method; empty if it is not retried or the number is unknown. */
  private static Optional<Integer> tries(TracedMethod method) {
    if (!method.method().has(Retry.ANNOTATIONS)) {
      return Optional.empty();
    }
    AnnotationUse retry = retry(method);
    String from = method.type().imports().getOrDefault(retry.name(), "");
    boolean more =
        COUNTS_REPETITIONS.matcher(from).matches() || !retry.first("maxRetries").isEmpty();
    String written =
        retry
            .text("maxRetries", "maxRetriesString", "maxAttempts", "maxAttemptsExpression")
            .or(() -> configured(method, retry))
            .orElse(DEFAULT);
    return written.matches("\\d{1,4}")
        ? Optional.of(Integer.parseInt(written) + (more ? 1 : 0))
        : Optional.empty();
  }

  /**
   * The attempts in the Resilience4j settings. The name of a shared configuration is not a number.
   */
  private static Optional<String> configured(TracedMethod method, AnnotationUse retry) {
    String own = "resilience4j.retry.instances." + retry.text("name").orElse("");
    String[] keys = {own + ".max-attempts", own + ".base-config", SHARED};
    return retry
        .text("name")
        .flatMap(
            name -> ModuleSettings.of(method.repository()).value(method.type().folder(), keys));
  }
}
