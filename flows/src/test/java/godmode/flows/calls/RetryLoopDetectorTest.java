package godmode.flows.calls;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.flows.Traced;
import org.junit.jupiter.api.Test;

class RetryLoopDetectorTest {
  @Test
  void reports_whether_a_request_waits_for_the_loop() {
    assertThat(
            new Traced()
                .with(
                    "Orders",
                    """
                    @RestController class Orders {
                      Payments payments;
                      @PostMapping void place(Order order) { payments.pay(order); }
                    }
                    """)
                .with(
                    "Payments",
                    """
                    import org.springframework.web.client.RestTemplate;
                    @Service class Payments {
                      Bank bank; RestTemplate http;
                      void pay(Order order) {
                        while (true) {
                          try { http.postForObject(URL, order, Void.class); return; } catch (IOException e) { Thread.sleep(9); }
                        }
                      }
                      @Scheduled(cron = NIGHTLY) void start() {
                        for (int i = 0; i < 3; i++) {
                          try { bank.open(); return; } catch (IOException e) { log.warn("closed"); }
                        }
                      }
                    }
                    """)
                .by(new RetryLoopDetector()))
        .containsExactly(
            "Payments.pay: attempts-limited=false, has-backoff=true, synchronous=true, effect=sends a"
                + " state-changing HTTP request | Payments:6, Payments:7",
            "Payments.start: attempts-limited=true, has-backoff=false, synchronous=false | Payments:11,"
                + " Payments:12");
  }
}
