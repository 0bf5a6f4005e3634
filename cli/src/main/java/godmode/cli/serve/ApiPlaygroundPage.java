package godmode.cli.serve;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** A self-contained HTML page for trying requests. */
final class ApiPlaygroundPage {
  static final String TEXT = read();

  /** Only the script and the style of this page run, and it talks to this server only. */
  static final String POLICY =
      "default-src 'none'; connect-src 'self'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'; script-src '"
          + hash("script")
          + "'; style-src '"
          + hash("style")
          + "'";

  private ApiPlaygroundPage() {}

  private static String read() {
    try (InputStream in = ApiPlaygroundPage.class.getResourceAsStream("trial.html")) {
      if (in == null) {
        throw new IllegalStateException("trial.html is missing");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Returns the Content-Security-Policy hash of the content of the page's only element with this
   * tag.
   */
  private static String hash(String tagName) {
    // The two characters are the angle brackets of the opening tag.
    int contentStart = TEXT.indexOf("<" + tagName + ">") + tagName.length() + 2;
    String text = TEXT.substring(contentStart, TEXT.indexOf("</" + tagName + ">"));
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "sha256-" + Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException(missing);
    }
  }
}
