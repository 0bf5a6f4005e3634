package godmode.core.catalog;

/**
 * A match of a fingerprint, which is a catalog pattern that identifies a technology by an image, a
 * package, a key or the like.
 *
 * @param pattern the catalog's pattern, for the report
 */
public record FingerprintMatch(
    Technology technology, ConnectionSide side, MatchStrength strength, String pattern) {
  public boolean strong() {
    return strength == MatchStrength.STRONG;
  }
}
