package godmode.patterns.resilience;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a circuit breaker. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class CircuitBreakerRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.RESILIENCE, "circuit-breaker", "stops calling a dependency that keeps failing")
        .withFiles(Flavour.JAVA, "CircuitBreaker.java", "CircuitBreakerTest.java")
        .withFiles(Flavour.PYTHON, "circuit_breaker.py", "test_circuit_breaker.py")
        .withFiles(
            Flavour.SPRING,
            "CircuitBreakerConfiguration.java",
            "CircuitBreakerConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "io.github.resilience4j:resilience4j-circuitbreaker",
            "org.springframework.boot:spring-boot-starter-web")
        .withMechanism("refuse while open", "a failed dependency keeps getting calls")
        .withMechanism(
            "try with one call", "all callers rush to a dependency that is just recovering")
        .withMechanism(
            "ignore calls from before", "a late response closes a breaker that has opened since")
        .withMechanism("count slow calls", "a hanging dependency is called until all threads wait")
        .withMechanism(
            "do not count bad requests",
            "one client with invalid requests opens the breaker for all")
        .selectedBy("dependencies.*.when-down", "fail", "stale", "degrade");
  }
}
