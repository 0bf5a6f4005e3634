package godmode.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReportedImpactTest {
  private static final String REPORT =
      """
      {"impact": [
        {"environment": "a", "fault": "down", "function": "GET /items/{id}", "component": "shop", "effect": "stops"},
        {"environment": "a", "fault": "down", "function": "GET /items/{id}", "component": "stock", "effect": "degraded", "because": "it calls"},
        {"environment": "a", "fault": "node", "function": "GET /items/{id}", "component": "db", "effect": "stops", "because": "one replica"},
        {"environment": "a", "fault": "down", "function": "GET /items/{id} of stock", "component": "stock", "effect": "stops"},
        {"environment": "a", "fault": "down", "function": "/any", "component": "stock", "effect": "stops"},
        {"environment": "a", "fault": "down", "function": "example.org/mail", "component": "mail", "effect": "stops"},
        {"environment": "b", "fault": "down", "function": "GET /items/{id}", "component": "db", "effect": "stops", "because": "it reads"}
      ]}
      """;

  private final ReportedImpact impact = new ReportedImpact(Json.read(REPORT), "a");

  @Test
  void a_route_is_found_by_its_service_method_and_path() {
    assertThat(impact.effect("shop", "GET /items/:key", "stock")).isEqualTo("degraded");
    assertThat(impact.effect("stock", "GET /items/<key>", "stock")).isEqualTo("stops");
    assertThat(impact.effect("stock", "POST /any", "stock")).isEqualTo("stops");
  }

  @Test
  void other_faults_and_deployments_do_not_count() {
    assertThat(impact.effect("shop", "GET /items/:key", "db")).isEqualTo("works");
  }

  @Test
  void a_service_without_routes_matches_every_route() {
    assertThat(impact.effect("mail", "POST /send", "mail")).isEqualTo("stops");
  }

  @Test
  void a_route_that_belongs_to_no_function_is_unknown() {
    assertThat(impact.effect("shop", "POST /items/:key", "db")).isEqualTo("unknown");
  }
}
