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
        .called("health-check", "health-checks", "healthcheck")
        .in(Flavour.JAVA, "HealthEndpoints.java", "HealthEndpointsTest.java")
        .in(
            Flavour.SPRING,
            "HealthConfiguration.java",
            "Progress.java",
            "health.properties",
            "HealthConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter-actuator",
            "org.springframework.boot:spring-boot-starter-web")
        .without("never ask others whether to live", "a failed dependency restarts all instances")
        .without("tell when it is stuck", "a stuck instance is never restarted")
        .without(
            "ask what every request needs", "requests go to an instance that cannot serve them")
        .without("answer in time", "a hanging dependency makes the probe hang")
        .without("say no before the end", "requests go to an instance that is about to stop")
        .without("let requests end", "running requests are aborted");
  }
}
