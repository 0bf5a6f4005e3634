package godmode.detectors.app.spring;

import godmode.code.program.AnnotationUse;
import godmode.code.program.StringValue;
import godmode.formats.spring.SpringConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks up the address of a declarative HTTP client whose annotation has only a name. In the
 * templates of keys, {@code %s} stands for that name.
 */
final class ClientAddressLookup {
  private static final List<String> MICROPROFILE_KEYS =
      List.of(
          "quarkus.rest-client.%s.url",
          "quarkus.rest-client.%s.uri",
          "quarkus.rest-client.\"%s\".url",
          "%s/mp-rest/url",
          "%s/mp-rest/uri");

  private static final List<String> FEIGN_KEYS =
      List.of("spring.cloud.openfeign.client.config.%s.url", "feign.client.config.%s.url");

  private static final List<String> MICRONAUT_KEYS =
      List.of("micronaut.http.services.%s.url", "micronaut.http.services.%s.urls");

  /** The settings of each kind of client, by its annotation. */
  private static final Map<String, List<String>> KEYS_BY_ANNOTATION =
      Map.of(
          "RegisterRestClient",
          MICROPROFILE_KEYS,
          "FeignClient",
          FEIGN_KEYS,
          "Client",
          MICRONAUT_KEYS);

  /**
   * Matches {@code stork://orders/api}; group 1 is the service, which Quarkus resolves through its
   * own settings.
   */
  private static final Pattern STORK = Pattern.compile("stork://([^/:]+).*");

  private ClientAddressLookup() {}

  /**
   * Returns a placeholder such as {@code ${feign.client.config.orders.url}} for each address
   * setting of the client that exists.
   *
   * @param client the annotation on the client's interface
   */
  static List<StringValue> addresses(AnnotationUse client, SpringConfiguration settings) {
    List<StringValue> placeholders = new ArrayList<>();
    // The frameworks keep the client's name in different attributes; the most specific one wins.
    for (StringValue name : client.first("configKey", "contextId", "name", "value", "id")) {
      for (String keyTemplate : KEYS_BY_ANNOTATION.getOrDefault(client.name(), List.of())) {
        String key = keyTemplate.replace("%s", settings.replaced(name.text()).strip());
        if (settings.text(key).isPresent()) {
          placeholders.add(new StringValue("${" + key + "}", name.at()));
        }
      }
    }
    return placeholders;
  }

  /** Resolves a Stork address; other addresses are returned unchanged. */
  static String lookedUp(String url, SpringConfiguration settings) {
    Matcher service = STORK.matcher(url);
    return service.matches()
        ? settings
            .text("quarkus.stork." + service.group(1) + ".service-discovery.address-list")
            .map(hosts -> "http://" + hosts)
            .orElse("http://" + service.group(1))
        : url;
  }
}
