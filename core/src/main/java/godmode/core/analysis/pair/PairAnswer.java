package godmode.core.analysis.pair;

import godmode.core.analysis.function.Cell;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.fact.Conclusion;
import godmode.core.facts.fact.SourceLocation;
import java.util.List;
import java.util.Optional;

/**
 * One answer about a {@link Pair}, with its own ground.
 *
 * @param detail a clause that says what happens, or why it is guessed; may be empty
 * @param disagreesWith the established answer that says something else
 */
public record PairAnswer<T>(
    T value,
    Certainty certainty,
    Cell.Author author,
    String detail,
    List<SourceLocation> evidence,
    Optional<PairAnswer<T>> disagreesWith)
    implements Conclusion {

  static <T> PairAnswer<T> found(
      T value, Certainty certainty, String detail, List<SourceLocation> evidence) {
    return new PairAnswer<>(
        value, certainty, Cell.Author.FILES, detail, evidence, Optional.empty());
  }

  static <T> PairAnswer<T> guess(T value, String detail) {
    return found(value, Certainty.GUESSED, detail, List.of());
  }

  static <T> PairAnswer<T> given(T value, Cell.Author author, List<SourceLocation> evidence) {
    return new PairAnswer<>(value, Certainty.ANSWERED, author, "", evidence, Optional.empty());
  }

  /** Whether this value is established. */
  public boolean says(T expected) {
    return isEstablished() && value.equals(expected);
  }

  /** This answer in place of another, which stays visible if it contradicts this one. */
  PairAnswer<T> over(PairAnswer<T> other) {
    return other.isEstablished() && !other.value.equals(value)
        ? new PairAnswer<>(value, certainty, author, detail, evidence, Optional.of(other))
        : this;
  }
}
