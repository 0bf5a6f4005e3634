package godmode.patterns.resilience;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class GatewayAggregationRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.RESILIENCE,
            "gateway-aggregation",
            "combines the responses of several services, omitting slow ones")
        .called("api-gateway", "gateway")
        .in(Flavour.JAVA, "GatewayAggregation.java", "GatewayAggregationTest.java")
        .in(
            Flavour.SPRING,
            "GatewayAggregation.java",
            "GatewayConfiguration.java",
            "GatewayConfigurationTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-web")
        .without("ask all at once", "the latencies of all dependencies add up")
        .without("end with the deadline", "one hanging dependency blocks the whole response")
        .without("mark what is missing", "clients mistake missing data for empty data")
        .without(
            "let others stand when one fails", "one failed dependency fails the whole response")
        .without(
            "never call in the caller",
            "one hanging dependency blocks the caller past the deadline")
        .without("hold calls to so many", "hanging dependencies use unlimited threads")
        .without(
            "let others stand when all are busy",
            "partial results are dropped when the pool is full")
        .without("give threads back", "hanging dependencies use up all threads of the gateway")
        .without("count no body as missing", "a response without a body fails the whole request");
  }
}
