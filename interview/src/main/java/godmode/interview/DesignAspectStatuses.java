package godmode.interview;

import godmode.core.consistency.ConflictingAnswers;
import godmode.core.consistency.SystemConsistency;
import godmode.core.review.ChecklistRow;
import godmode.core.review.Review;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The status of each aspect of a design, in the order of the checklist. */
public final class DesignAspectStatuses {
  private DesignAspectStatuses() {}

  /** What becomes of an aspect. */
  public enum State {
    /** Everything passes. */
    KEEP,
    /** Something fails and has to be revised. */
    DISCARD,
    /** Two answers exclude each other: CAP has to be settled again. */
    CRASH,
    /** A decision is missing. */
    OPEN
  }

  /**
   * An aspect.
   *
   * @param because what passes, fails or is missing, as a clause
   */
  public record Aspect(String name, State state, String because) {}

  /** Every aspect that applies. */
  public static List<Aspect> of(Review review) {
    Map<String, List<ChecklistRow>> rows = new LinkedHashMap<>();
    for (ChecklistRow row : review.checklist()) {
      if (row.status() != ChecklistRow.Status.NOT_APPLICABLE) {
        rows.computeIfAbsent(row.item().aspect(), name -> new ArrayList<>()).add(row);
      }
    }
    List<ConflictingAnswers> impossible =
        SystemConsistency.of(review.designs(), review.declared()).contradictions();
    List<Aspect> aspects = new ArrayList<>();
    rows.forEach(
        (name, items) ->
            aspects.add(
                name.equals("cap") && !impossible.isEmpty()
                    ? new Aspect(name, State.CRASH, impossible.get(0).why())
                    : aspect(name, items)));
    return aspects;
  }

  private static Aspect aspect(String name, List<ChecklistRow> rows) {
    ChecklistRow shown = rows.get(0);
    State state = State.KEEP;
    for (ChecklistRow row : rows) {
      State of = state(row.status());
      if (rank(of) > rank(state)) {
        state = of;
        shown = row;
      }
    }
    return new Aspect(name, state, shown.because());
  }

  private static State state(ChecklistRow.Status status) {
    return switch (status) {
      case FAIL -> State.DISCARD;
      case OPEN -> State.OPEN;
      case PASS, NOT_APPLICABLE -> State.KEEP;
    };
  }

  private static int rank(State state) {
    return switch (state) {
      case KEEP -> 0;
      case OPEN -> 1;
      case DISCARD -> 2;
      case CRASH -> 3;
    };
  }
}
