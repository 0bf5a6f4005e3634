package godmode.simulate.timed.crdt;

import godmode.simulate.timed.crdt.CrdtWorkload.Turn;
import godmode.simulate.timed.crdt.CrdtWorkload.Update;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks the final state of a simulated CRDT against what its updates imply. Each check returns a
 * description of the violation, or empty. The value that an update writes is its own number in the
 * run.
 */
final class ConvergenceChecks {
  private ConvergenceChecks() {}

  /** Everything was counted, once. */
  static Optional<String> counted(long value, long expected) {
    return value == expected
        ? Optional.empty()
        : Optional.of("the counter shows %,d, and %,d were counted".formatted(value, expected));
  }

  /** The set holds exactly the added elements, except those that a removal has seen. */
  static Optional<String> holds(
      Set<Integer> elements, List<Update> updates, Predicate<Turn> isAddition) {
    Set<Integer> expected = new TreeSet<>();
    for (Update change : updates) {
      if (isAddition.test(change.turn())) {
        expected.add(change.turn().number());
      }
    }
    for (Update change : updates) {
      // A replica removes the element that it added in the round before.
      if (!isAddition.test(change.turn()) && change.seen().contains(change.turn().before())) {
        expected.remove(change.turn().before());
      }
    }
    Set<Integer> resurrected = new TreeSet<>(elements);
    resurrected.removeAll(expected);
    expected.removeAll(elements);
    if (resurrected.isEmpty() && expected.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        resurrected.isEmpty()
            ? "%d added elements are missing, %d first".formatted(expected.size(), first(expected))
            : "%d removed elements are back, %d first"
                .formatted(resurrected.size(), first(resurrected)));
  }

  private static int first(Set<Integer> numbers) {
    return numbers.iterator().next();
  }

  /** Each value that is shown was written by a change that no other write has seen. */
  static Optional<String> unseen(
      Set<Integer> shown, List<Update> updates, Predicate<Turn> isWrite) {
    for (Update later : updates) {
      for (int value : new TreeSet<>(shown)) {
        if (isWrite.test(later.turn()) && later.seen().contains(value)) {
          return Optional.of(
              "write %d is shown, although write %d of %s knew it and came after it"
                  .formatted(value, later.turn().number(), later.turn().name()));
        }
      }
    }
    return Optional.empty();
  }

  /** A key is there exactly if it was written by a change that no removal of it has seen. */
  static Optional<String> keys(
      Set<Integer> shown, List<Update> updates, int keyCount, Predicate<Turn> isWrite) {
    Set<Integer> removed = new HashSet<>();
    for (Update removal : updates) {
      if (!isWrite.test(removal.turn())) {
        // An update's key is its number modulo the number of keys.
        int key = removal.turn().before() % keyCount;
        removal.seen().stream().filter(number -> number % keyCount == key).forEach(removed::add);
      }
    }
    Set<Integer> expected =
        updates.stream()
            .map(Update::turn)
            .filter(turn -> isWrite.test(turn) && !removed.contains(turn.number()))
            .map(turn -> turn.number() % keyCount)
            .collect(Collectors.toCollection(TreeSet::new));
    return shown.equals(expected)
        ? Optional.empty()
        : Optional.of("the keys are %s, and %s were left".formatted(shown, expected));
  }

  /**
   * No letter is duplicated, each writer's letters keep their order, and only removed letters are
   * missing.
   */
  static Optional<String> typed(
      List<Integer> shown, List<Update> updates, Predicate<Turn> isInsertion) {
    Map<Integer, Update> insertionsByNumber = new HashMap<>();
    updates.stream()
        .filter(change -> isInsertion.test(change.turn()))
        .forEach(change -> insertionsByNumber.put(change.turn().number(), change));
    int removals = updates.size() - insertionsByNumber.size();
    if (shown.size() < insertionsByNumber.size() - removals) {
      return Optional.of(
          "%d letters are left of %d, and %d were removed at most"
              .formatted(shown.size(), insertionsByNumber.size(), removals));
    }
    Map<Integer, Update> lastLetterByReplica = new HashMap<>();
    for (int number : shown) {
      Update letter = insertionsByNumber.get(number);
      if (letter == null) {
        return Optional.of("letter %d stands there, and nobody typed it".formatted(number));
      }
      Update previousLetter = lastLetterByReplica.get(letter.turn().replica());
      if (previousLetter != null
          && (previousLetter.turn().number() == number || previousLetter.seen().contains(number))) {
        return Optional.of(
            "%s typed %d after %d, and it stands before it"
                .formatted(letter.turn().name(), previousLetter.turn().number(), number));
      }
      lastLetterByReplica.put(letter.turn().replica(), letter);
    }
    return Optional.empty();
  }
}
