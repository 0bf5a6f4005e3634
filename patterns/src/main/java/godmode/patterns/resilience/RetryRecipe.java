package godmode.patterns.resilience;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for retries with backoff. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class RetryRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.RESILIENCE,
            "retry",
            "retries with exponential backoff and jitter, within a time limit")
        .withFiles(Flavour.JAVA, "Retry.java", "RetryTest.java")
        .withFiles(Flavour.PYTHON, "retry.py", "test_retry.py")
        .withFiles(Flavour.SPRING, "RetryConfiguration.java", "RetryConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "io.github.resilience4j:resilience4j-retry",
            "org.springframework.boot:spring-boot-starter-web")
        .warning(
            "a request whose response was lost may have been executed: retry only idempotent requests, or add idempotency-key")
        .withMechanism("draw the pauses", "callers that failed together retry together")
        .withMechanism(
            "double the pauses",
            "a dependency in a long outage is retried as often as after a glitch")
        .withMechanism("cap the pauses", "a caller sleeps long after the dependency has recovered")
        .withMechanism("end within the time of the caller", "retries outlast the caller's deadline")
        .withMechanism("stop after the last attempt", "callers retry forever")
        .withMechanism("try again only what may pass", "invalid requests are retried")
        .selectedBy("dependencies.*.when-down", "fail", "stale", "degrade");
  }
}
