package godmode.engine.download;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A server that the user can allow.
 *
 * @param name in lower case, with the port unless that is the default one
 */
public record Host(String name) implements Comparable<Host> {

  /** Matches this machine, such as {@code localhost:5000}, {@code 127.0.0.1} or {@code [::1]}. */
  private static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

  /**
   * Matches {@code ghcr.io}, {@code *.example.com} or {@code [::1]}, each with an optional port.
   */
  private static final Pattern HOST_PATTERN =
      Pattern.compile("(?i)((\\*\\.)?[a-z0-9]([a-z0-9.-]*[a-z0-9])?|\\[[0-9a-f:]+])(:\\d{1,5})?");

  /**
   * The host of a URL.
   *
   * @throws IOException unless it is an HTTP or HTTPS URL without credentials
   */
  static Host of(URI url) throws IOException {
    boolean isSecure = "https".equalsIgnoreCase(url.getScheme());
    if (url.getHost() == null || !(isSecure || "http".equalsIgnoreCase(url.getScheme()))) {
      throw new IOException("it leads to an address that is not an HTTP or HTTPS URL");
    }
    if (url.getRawUserInfo() != null) {
      throw new IOException("it leads to an address with credentials, which are never sent");
    }
    boolean isDefaultPort = url.getPort() < 0 || url.getPort() == (isSecure ? 443 : 80);
    return new Host(
        url.getHost().toLowerCase(Locale.ROOT) + (isDefaultPort ? "" : ":" + url.getPort()));
  }

  /** The URL of a registry. As in Docker, one on this machine speaks plain HTTP. */
  static URI registry(String authority) throws IOException {
    return url((LOOPBACK.matcher(authority).matches() ? "http://" : "https://") + authority + "/");
  }

  /** Parses a URL. The failure does not quote it, because a server may have signed it. */
  static URI url(String text) throws IOException {
    try {
      return new URI(text.replace(" ", "%20"));
    } catch (URISyntaxException e) {
      throw new IOException("its address is not a valid URL", e);
    }
  }

  /** Whether a text is {@code host}, {@code host:port} or {@code *.domain}. */
  public static boolean isPattern(String text) {
    return HOST_PATTERN.matcher(text).matches();
  }

  boolean matches(String pattern) {
    String lowerCasePattern = pattern.toLowerCase(Locale.ROOT);
    // The dot stays in the suffix, so that *.example.com does not match badexample.com.
    return lowerCasePattern.startsWith("*.")
        ? name.endsWith(lowerCasePattern.substring(1))
        : name.equals(lowerCasePattern);
  }

  @Override
  public int compareTo(Host other) {
    return name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return name;
  }
}
