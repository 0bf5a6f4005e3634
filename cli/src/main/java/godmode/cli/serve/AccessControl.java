package godmode.cli.serve;

import godmode.cli.serve.HttpProblem.Status;
import godmode.cli.serve.HttpProblem.Thrown;
import java.util.List;
import java.util.Locale;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * Admits clients that send the API key, or local clients if there is no key. Web pages of other
 * sites are recognized by the headers that browsers add.
 */
final class AccessControl {
  private static final String BEARER = "bearer ";
  private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "[::1]");

  private final ServerSettings settings;

  AccessControl(ServerSettings settings) {
    this.settings = settings;
  }

  /**
   * Refuses pages of other sites, and names that somebody else points to this machine (DNS
   * rebinding).
   */
  void checkSite(Request request) throws Thrown {
    String host = header(request, "Host").toLowerCase(Locale.ROOT);
    String hostWithoutPort = host.replaceFirst(":\\d{1,5}$", "");
    // With an API key, any host name is safe, because a foreign page does not know the key.
    if (settings.key().isEmpty() && !LOOPBACK.contains(hostWithoutPort)) {
      throw new Thrown(
          Status.FORBIDDEN,
          "foreign-host",
          "without an API key this server answers only to localhost, 127.0.0.1 and [::1]");
    }
    String origin = header(request, "Origin").toLowerCase(Locale.ROOT);
    String site = header(request, "Sec-Fetch-Site");
    boolean isSameOrigin = origin.equals("http://" + host) || origin.equals("https://" + host);
    // Browsers send Origin or Sec-Fetch-Site, whereas other clients send neither.
    // "same-site" includes other ports of this machine, which are other applications.
    if ((!origin.isEmpty() && !isSameOrigin)
        || site.equals("cross-site")
        || site.equals("same-site")) {
      throw new Thrown(
          Status.FORBIDDEN, "foreign-page", "pages of other sites may not use this server");
    }
  }

  /** Refuses requests without the key, if one is set. */
  void checkKey(Request request) throws Thrown {
    if (settings.key().isEmpty()) {
      return;
    }
    String authorization = header(request, HttpHeader.AUTHORIZATION.asString());
    String presentedKey =
        authorization.toLowerCase(Locale.ROOT).startsWith(BEARER)
            ? authorization.substring(BEARER.length()).strip()
            : header(request, "X-API-Key");
    if (!settings.key().get().is(presentedKey)) {
      throw new Thrown(
          Status.UNAUTHORIZED, "unauthorized", "send the API key as 'Authorization: Bearer KEY'");
    }
  }

  private static String header(Request request, String name) {
    String value = request.getHeaders().get(name);
    return value == null ? "" : value;
  }
}
