package godmode.patterns.resilience;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a bulkhead. Each mechanism names a safeguard in the generated
 * code, and what goes wrong without it.
 */
@AutoService(PatternRecipe.class)
public final class BulkheadRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.RESILIENCE, "bulkhead", "keeps one slow dependency from exhausting all threads")
        .withFiles(Flavour.JAVA, "Bulkhead.java", "BulkheadTest.java")
        .withFiles(Flavour.PYTHON, "bulkhead.py", "test_bulkhead.py")
        .withFiles(Flavour.SPRING, "BulkheadConfiguration.java", "BulkheadConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "io.github.resilience4j:resilience4j-bulkhead",
            "org.springframework.boot:spring-boot-starter-web")
        .withMechanism("refuse when full", "a hanging dependency uses up all threads")
        .withMechanism("give the place back after a failure", "failed calls leak permits")
        .withMechanism(
            "wait for no place", "callers wait as long for a permit as for the dependency");
  }
}
