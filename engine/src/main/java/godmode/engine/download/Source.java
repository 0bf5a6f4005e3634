package godmode.engine.download;

import godmode.engine.lock.DownloadCache;
import java.io.IOException;
import java.net.URI;

/** Where one version of a chart or module comes from. */
interface Source {

  /** An exact version, as a regular expression. */
  String VERSION = "v?\\d+\\.\\d+\\.\\d+(?:-[\\w.-]+)?(?:\\+[\\w.-]+)?";

  /** Where the first request goes. */
  URI url();

  /** The archive for the cache. */
  byte[] download(Network network) throws IOException;

  /** The exact version that a constraint such as {@code = 1.2.3} names. */
  static String pinned(String constraint) throws NotDownloadable {
    String version = constraint.strip().replaceFirst("^=\\s*", "");
    if (!version.matches(VERSION)) {
      throw new NotDownloadable("it is not pinned to one version");
    }
    return version;
  }

  /**
   * Returns the downloaded content if it has the expected digest.
   *
   * @param authority where the expected digest comes from, such as "its manifest", for the message
   */
  static byte[] verified(byte[] content, String expected, String authority) throws IOException {
    String actual = DownloadCache.digest(content);
    if (!actual.equals(expected)) {
      throw new IOException(
          "its digest is "
              + actual
              + ", but "
              + authority
              + " names "
              + (DownloadCache.isDigest(expected) ? expected : "one that is not SHA-256"));
    }
    return content;
  }
}
