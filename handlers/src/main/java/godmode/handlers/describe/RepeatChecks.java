package godmode.handlers.describe;

import godmode.handlers.library.Action;
import godmode.handlers.trace.Step;
import java.util.List;

/** Decides whether a consumer skips the messages that it has already handled. */
final class RepeatChecks {
  private RepeatChecks() {}

  /**
   * Whether a check for a repeated message guards the work. It counts if one of its branches
   * leaves, or if no write follows outside them.
   */
  static boolean guardWork(List<Step> steps) {
    List<Step> allSteps = Step.flatten(steps).toList();
    for (int i = 0; i < allSteps.size(); i++) {
      if (allSteps.get(i) instanceof Step.Choice check
          && check.condition() == Step.Condition.IS_MESSAGE_REPEATED) {
        long indexAfterCheck = i + Step.flatten(List.of(check)).count();
        boolean leaves =
            check.blocks().stream().flatMap(List::stream).anyMatch(Step.Exit.class::isInstance);
        if (leaves
            || allSteps.stream().skip(indexAfterCheck).noneMatch(it -> it.does(Action.WRITE))) {
          return true;
        }
      }
    }
    return false;
  }
}
