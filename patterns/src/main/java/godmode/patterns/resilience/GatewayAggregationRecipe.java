package godmode.patterns.resilience;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a gateway that aggregates responses. Each mechanism names a
 * safeguard in the generated code, and what goes wrong without it.
 */
@AutoService(PatternRecipe.class)
public final class GatewayAggregationRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.RESILIENCE,
            "gateway-aggregation",
            "combines the responses of several services, omitting slow ones")
        .withAliases("api-gateway", "gateway")
        .withFiles(Flavour.JAVA, "GatewayAggregation.java", "GatewayAggregationTest.java")
        .withFiles(
            Flavour.SPRING,
            "GatewayAggregation.java",
            "GatewayConfiguration.java",
            "GatewayConfigurationTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-web")
        .withMechanism("ask all at once", "the latencies of all dependencies add up")
        .withMechanism("end with the deadline", "one hanging dependency blocks the whole response")
        .withMechanism("mark what is missing", "clients mistake missing data for empty data")
        .withMechanism(
            "let others stand when one fails", "one failed dependency fails the whole response")
        .withMechanism(
            "never call in the caller",
            "one hanging dependency blocks the caller past the deadline")
        .withMechanism("hold calls to so many", "hanging dependencies use unlimited threads")
        .withMechanism(
            "let others stand when all are busy",
            "partial results are dropped when the pool is full")
        .withMechanism(
            "give threads back", "hanging dependencies use up all threads of the gateway")
        .withMechanism(
            "count no body as missing", "a response without a body fails the whole request");
  }
}
