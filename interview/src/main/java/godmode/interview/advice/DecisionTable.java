package godmode.interview.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Maps answers to recommendations. Rows of one group exclude each other, so that each subject gets
 * at most one recommendation from a group: the first row that matches.
 */
public final class DecisionTable {
  /** The names of all rows, in the order of the table. */
  public static final List<String> ROWS =
      Stream.of(
              CapAdvice.NAMES,
              ConflictAdvice.NAMES,
              ReplicationAdvice.NAMES,
              LockAdvice.NAMES,
              DependencyAdvice.NAMES,
              ShardingAdvice.NAMES)
          .flatMap(List::stream)
          .toList();

  private static final List<Function<DecisionContext, List<Recommendation>>> GROUPS =
      List.of(
          CapAdvice::of,
          ConflictAdvice::of,
          ReplicationAdvice::of,
          LockAdvice::of,
          DependencyAdvice::of,
          ShardingAdvice::of);

  private DecisionTable() {}

  /** Everything that follows from what is known, in the order of the table. */
  public static List<Recommendation> of(DecisionContext situation) {
    List<Recommendation> all = new ArrayList<>();
    if (situation.isDistributed()) {
      GROUPS.forEach(group -> all.addAll(group.apply(situation)));
    }
    return List.copyOf(all);
  }
}
