package godmode.templates.document;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.templates.Shop;
import org.junit.jupiter.api.Test;

class CallerFallbackRowsTest {
  private static String without(String component, String how) {
    return new CallerFallbackRows(Shop.declaring("dependencies." + component + ".when-down", how))
        .without(component);
  }

  @Test
  void caller_rows_show_the_recorded_decision() {
    assertThat(without("orders-db", "fail")).isEqualTo("order-service should fail with an error");
    assertThat(without("orders-db", "stale"))
        .isEqualTo(
            "order-service should answer reads with the last known data and its age, as an exception"
                + " to reading the latest write");
    assertThat(without("orders-db", "queue"))
        .isEqualTo("order-service should keep the work for later");
    assertThat(without("orders-db", "degrade"))
        .isEqualTo("order-service should continue without it");
  }

  @Test
  void a_broker_without_known_senders_gets_a_generic_producers_row() {
    assertThat(without("kafka", "queue"))
        .isEqualTo("producers should keep messages and send them later");
    assertThat(new CallerFallbackRows(Shop.review()).without("kafka")).isEmpty();
  }
}
