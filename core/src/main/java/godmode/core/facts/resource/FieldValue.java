package godmode.core.facts.resource;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * The value of a field, in the forms needed to compare two revisions and to describe the change.
 *
 * @param shown the text for a sentence, such as {@code 10Gi}; empty if it is secret, long or
 *     unknown
 * @param compared a normal form that is equal for equal values, such as the number of bytes; never
 *     printed
 * @param isKnown whether the value is known; if not, {@code compared} only tells whether the
 *     expression has changed
 * @param ends the known start and end of a text that is not known in full
 * @param formula what it is made of; it decides instead of {@code compared} if a value is unknown
 */
public record FieldValue(
    String shown, String compared, boolean isKnown, Ends ends, Optional<Formula> formula) {
  /** How a text starts and ends; empty where that is unknown. Never printed. */
  public record Ends(String start, String end) {
    public static final Ends UNKNOWN = new Ends("", "");

    /** Whether no text can have both these ends and the other ones. */
    public boolean contradict(Ends other) {
      return !(start.startsWith(other.start) || other.start.startsWith(start))
          || !(end.endsWith(other.end) || other.end.endsWith(end));
    }
  }

  /** The value of a field that is not set. */
  public static final FieldValue UNSET =
      new FieldValue(/* shown= */ "", /* compared= */ "", /* isKnown= */ true);

  public FieldValue(String shown, String compared, boolean isKnown) {
    this(shown, compared, isKnown, Ends.UNKNOWN, Optional.empty());
  }

  public FieldValue madeOf(Formula parts) {
    return new FieldValue(shown, compared, isKnown, ends, Optional.of(parts));
  }

  public static FieldValue of(String text) {
    return new FieldValue(text, text, /* isKnown= */ true);
  }

  /** A value with several spellings. */
  public static FieldValue of(String shown, String compared) {
    return new FieldValue(shown, compared, /* isKnown= */ true);
  }

  /** A known value that is not printed, because it is a secret or a whole structure. */
  public static FieldValue hidden(String text) {
    return new FieldValue(/* shown= */ "", digest(text), /* isKnown= */ true);
  }

  /** A value that is computed from something outside the repository. */
  public static FieldValue unknown(String expression) {
    return unknown(expression, Ends.UNKNOWN);
  }

  /** An unknown text whose start or end is known. */
  public static FieldValue unknown(String expression, Ends ends) {
    return new FieldValue(
        /* shown= */ "", digest(expression), /* isKnown= */ false, ends, Optional.empty());
  }

  private static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
