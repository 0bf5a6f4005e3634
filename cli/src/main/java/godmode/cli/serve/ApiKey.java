package godmode.cli.serve;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The key that callers need. It is kept as a hash, never printed, and compared in constant time.
 */
public final class ApiKey {
  /** A shorter one can be guessed. */
  public static final int LENGTH_MIN = 16;

  private final byte[] hash;

  public ApiKey(String key) {
    this.hash = hash(key);
  }

  private static byte[] hash(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Whether it is this one; hashes are compared, so that not even the length shows. */
  boolean is(String candidate) {
    return MessageDigest.isEqual(hash, hash(candidate));
  }

  @Override
  public String toString() {
    return "API key";
  }
}
