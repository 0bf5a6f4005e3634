package godmode.detectors.server.workload;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects proxies that retry requests of any method after the server may have processed them. nginx
 * retries a POST only with {@code non_idempotent}; HAProxy retries everything that its conditions
 * name.
 */
public final class ProxyRetries {
  private static final Pattern AFTERWARDS =
      Pattern.compile(
          ".*\\b(all-retryable-errors|empty-response|response-timeout|junk-response|500|502|503|504)\\b.*");

  private static final String ALL = "GET,POST";

  private ProxyRetries() {}

  /** The methods that are repeated, if POST is among them. */
  public static Optional<ObservedValue<String>> in(List<RawSetting> settings) {
    boolean onlyReads =
        settings.stream().anyMatch(setting -> setting.value().contains("disable-l7-retry"));
    return settings.stream()
        .filter(
            setting ->
                switch (setting.key()) {
                  case "proxy_next_upstream" -> setting.value().contains("non_idempotent");
                  case "retry-on" -> !onlyReads && AFTERWARDS.matcher(setting.value()).matches();
                  default -> false;
                })
        .findFirst()
        .map(setting -> ObservedValue.stated(Attributes.RETRIED_METHODS, ALL, setting.at()));
  }
}
