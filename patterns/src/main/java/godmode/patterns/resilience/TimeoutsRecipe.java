package godmode.patterns.resilience;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for timeouts with deadline propagation. Each mechanism names a
 * safeguard in the generated code, and what goes wrong without it. The {@code selectedBy} calls
 * give a path in the design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class TimeoutsRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.RESILIENCE,
            "timeouts",
            "propagates a deadline, so that all calls end within the caller's timeout")
        .withAliases("timeout")
        .withFiles(
            Flavour.JAVA,
            "Deadline.java",
            "DeadlineClient.java",
            "DeadlineTest.java",
            "DeadlineClientTest.java")
        .withFiles(
            Flavour.SPRING,
            "Deadline.java",
            "DeadlineFilter.java",
            "DeadlineRequestFactory.java",
            "DeadlineConfiguration.java",
            "DeadlineTest.java",
            "DeadlineConfigurationTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-web")
        .withMechanism(
            "wait no longer than the caller", "the last call ends after the caller has given up")
        .withMechanism("begin nothing when time is up", "work starts after the deadline")
        .withMechanism("leave time to answer", "the fallback arrives after the caller has given up")
        .withMechanism("give no caller more than the most", "a caller holds a thread for an hour")
        .withMechanism(
            "tell the callee what is left",
            "dependencies keep working after their callers have given up")
        .withMechanism("count the body, too", "a slow body blocks a thread forever")
        .withMechanism("end each call", "a hanging dependency blocks a thread forever")
        .selectedBy("dependencies.*.when-down", "fail", "stale", "degrade");
  }
}
