package godmode.rules.hazards;

import java.util.function.Function;

/** The answer to a condition, in three-valued logic. */
enum ThreeValuedTruth {
  FALSE,
  UNKNOWN,
  TRUE;

  static ThreeValuedTruth of(boolean value) {
    return value ? TRUE : FALSE;
  }

  /** Conjunction; stops at the first false answer. */
  static <T> ThreeValuedTruth all(Iterable<T> items, Function<T, ThreeValuedTruth> test) {
    ThreeValuedTruth result = TRUE;
    for (T item : items) {
      ThreeValuedTruth answer = test.apply(item);
      if (answer == FALSE) {
        return FALSE;
      }
      result = answer == UNKNOWN ? UNKNOWN : result;
    }
    return result;
  }
}
