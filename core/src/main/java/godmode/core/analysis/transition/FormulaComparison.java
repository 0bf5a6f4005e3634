package godmode.core.analysis.transition;

import godmode.core.facts.resource.FieldValue.Ends;
import godmode.core.facts.resource.Formula;
import godmode.core.facts.resource.Formula.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares two unknown values by what they are made of. Inputs from outside the files are taken to
 * stay the same.
 *
 * @param references compares an old reference to a resource with a new one
 */
record FormulaComparison(BiFunction<Formula, Formula, Difference> references) {
  Difference of(Formula before, Formula after) {
    if (before.kind() == Kind.SET || after.kind() == Kind.SET) {
      return before.kind() == after.kind()
          ? ofSets(before.parts(), after.parts())
          : Difference.POSSIBLE;
    }
    // What two references equal can be compared only if it is known for both.
    if (before.kind() == Kind.REFERENCE
        && after.kind() == Kind.REFERENCE
        && before.parts().size() != after.parts().size()) {
      return references.apply(before, after);
    }
    List<Formula> oldPieces = pieces(before);
    List<Formula> newPieces = pieces(after);
    return oldPieces.size() == 1 && newPieces.size() == 1
        ? ofPieces(oldPieces.get(0), newPieces.get(0))
        : ofTexts(oldPieces, newPieces);
  }

  /** The pieces of a text, with neighboring known ones joined. */
  private static List<Formula> pieces(Formula formula) {
    boolean hasEqual = formula.kind() == Kind.REFERENCE && !formula.parts().isEmpty();
    if (formula.kind() != Kind.JOIN && !hasEqual) {
      return List.of(formula);
    }
    List<Formula> pieces = new ArrayList<>();
    for (Formula piece : formula.parts().stream().flatMap(it -> pieces(it).stream()).toList()) {
      int last = pieces.size() - 1;
      if (piece.kind() == Kind.TEXT && last >= 0 && pieces.get(last).kind() == Kind.TEXT) {
        pieces.set(last, Formula.text(pieces.get(last).name() + piece.name()));
      } else if (!piece.equals(Formula.text(""))) {
        pieces.add(piece);
      }
    }
    return pieces;
  }

  private Difference ofPieces(Formula before, Formula after) {
    if (before.kind() != after.kind()) {
      return Difference.POSSIBLE;
    } else if (after.kind() == Kind.REFERENCE) {
      return references.apply(before, after);
    } else if (!before.name().equals(after.name())) {
      return after.kind() == Kind.TEXT ? Difference.CERTAIN : Difference.POSSIBLE;
    }
    // An operation can give the same result for different operands.
    return before.parts().size() == after.parts().size()
        ? Difference.greatest(
                IntStream.range(0, after.parts().size())
                    .mapToObj(i -> of(before.parts().get(i), after.parts().get(i))))
            .doubted()
        : Difference.POSSIBLE;
  }

  private Difference ofTexts(List<Formula> before, List<Formula> after) {
    List<Formula> oldRest = new ArrayList<>(before);
    List<Formula> newRest = new ArrayList<>(after);
    while (!oldRest.isEmpty()
        && !newRest.isEmpty()
        && ofPieces(oldRest.get(0), newRest.get(0)).isNone()) {
      oldRest.remove(0);
      newRest.remove(0);
    }
    while (!oldRest.isEmpty()
        && !newRest.isEmpty()
        && ofPieces(last(oldRest), last(newRest)).isNone()) {
      oldRest.remove(oldRest.size() - 1);
      newRest.remove(newRest.size() - 1);
    }
    if (oldRest.isEmpty() && newRest.isEmpty()) {
      return Difference.NONE;
    } else if (oldRest.size() == 1
        && newRest.size() == 1
        && ofPieces(oldRest.get(0), newRest.get(0)).isCertain()) {
      return ofPieces(oldRest.get(0), newRest.get(0));
    }
    return contradict(oldRest, newRest) || differInLength(oldRest, newRest)
        ? Difference.CERTAIN
        : Difference.POSSIBLE;
  }

  private static boolean contradict(List<Formula> before, List<Formula> after) {
    return !before.isEmpty() && !after.isEmpty() && ends(before).contradict(ends(after));
  }

  private static Ends ends(List<Formula> pieces) {
    return new Ends(knownText(pieces.get(0)), knownText(last(pieces)));
  }

  /** Unknown pieces that both texts have add the same length to each. */
  private boolean differInLength(List<Formula> before, List<Formula> after) {
    List<Formula> onlyOld = new ArrayList<>(unknownPieces(before));
    boolean hasOnlyNew = false;
    for (Formula piece : unknownPieces(after)) {
      hasOnlyNew |=
          !onlyOld.stream()
              .filter(it -> ofPieces(it, piece).isNone())
              .findFirst()
              .map(onlyOld::remove)
              .orElse(false);
    }
    int growth = knownLength(after) - knownLength(before);
    return (growth > 0 && onlyOld.isEmpty()) || (growth < 0 && !hasOnlyNew);
  }

  private static List<Formula> unknownPieces(List<Formula> pieces) {
    return pieces.stream().filter(it -> it.kind() != Kind.TEXT).toList();
  }

  private static int knownLength(List<Formula> pieces) {
    return pieces.stream().mapToInt(it -> knownText(it).length()).sum();
  }

  private static String knownText(Formula piece) {
    return piece.kind() == Kind.TEXT ? piece.name() : "";
  }

  private static Formula last(List<Formula> pieces) {
    return pieces.get(pieces.size() - 1);
  }

  /** Sets differ as much as the item that is least like any item of the other set. */
  private Difference ofSets(List<Formula> before, List<Formula> after) {
    List<List<Difference>> table =
        before.stream().map(old -> after.stream().map(it -> of(old, it)).toList()).toList();
    return Difference.greatest(
        Stream.concat(
            table.stream().map(row -> least(row.stream())),
            IntStream.range(0, after.size())
                .mapToObj(column -> least(table.stream().map(row -> row.get(column))))));
  }

  private static Difference least(Stream<Difference> differences) {
    return differences.min(Comparator.comparing(Difference::degree)).orElse(Difference.POSSIBLE);
  }
}
