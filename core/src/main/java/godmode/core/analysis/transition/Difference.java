package godmode.core.analysis.transition;

import godmode.core.facts.fact.SourceLocation;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a value differs between two revisions.
 *
 * @param cause present if that is due to another resource
 */
record Difference(Degree degree, Optional<Cause> cause) {
  static final Difference NONE = new Difference(Degree.NONE, Optional.empty());
  static final Difference POSSIBLE = new Difference(Degree.POSSIBLE, Optional.empty());
  static final Difference CERTAIN = new Difference(Degree.CERTAIN, Optional.empty());

  enum Degree {
    NONE,
    POSSIBLE,
    CERTAIN
  }

  /**
   * What happens to a resource that the value refers to.
   *
   * @param clause such as {@code changing name replaces aws_db_subnet_group.main}
   * @param at the line that starts the chain of replacements
   */
  record Cause(String clause, SourceLocation at) {}

  static Difference because(Degree degree, String clause, SourceLocation at) {
    return new Difference(degree, Optional.of(new Cause(clause, at)));
  }

  static Difference greatest(Stream<Difference> differences) {
    return differences
        .max(Comparator.comparing(Difference::degree).thenComparing(it -> it.cause.isPresent()))
        .orElse(NONE);
  }

  boolean isNone() {
    return degree == Degree.NONE;
  }

  boolean isCertain() {
    return degree == Degree.CERTAIN;
  }

  Difference doubted() {
    return isCertain() ? new Difference(Degree.POSSIBLE, cause) : this;
  }
}
