package godmode.patterns.health;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class HealthEndpointsRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.HEALTH, "health-endpoints", "separate liveness and readiness endpoints")
        .withAliases("health-check", "health-checks", "healthcheck")
        .withFiles(Flavour.JAVA, "HealthEndpoints.java", "HealthEndpointsTest.java")
        .withFiles(
            Flavour.SPRING,
            "HealthConfiguration.java",
            "Progress.java",
            "health.properties",
            "HealthConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter-actuator",
            "org.springframework.boot:spring-boot-starter-web")
        .withMechanism(
            "never ask others whether to live", "a failed dependency restarts all instances")
        .withMechanism("tell when it is stuck", "a stuck instance is never restarted")
        .withMechanism(
            "ask what every request needs", "requests go to an instance that cannot serve them")
        .withMechanism("answer in time", "a hanging dependency makes the probe hang")
        .withMechanism("say no before the end", "requests go to an instance that is about to stop")
        .withMechanism("let requests end", "running requests are aborted");
  }
}
