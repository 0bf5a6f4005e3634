package godmode.core.transition;

import godmode.core.evidence.Installation;
import godmode.core.fact.SourceLocation;
import java.util.List;

/**
 * Collects what a change does to one installation. Results are appended to the two lists, which the
 * caller owns.
 */
record Verdicts(Installation subject, List<Transition> transitions, List<UnjudgedChange> unjudged) {

  /** The name of the installation in a sentence. */
  String name() {
    // The name of a cloud resource begins with the path of its stack.
    return subject.name().contains(":") ? subject.component() : subject.name();
  }

  void add(
      Effect effect,
      boolean isCertain,
      String topic,
      String message,
      List<String> steps,
      List<SourceLocation> evidence) {
    add(effect, isCertain, topic, message, steps, evidence, List.of());
  }

  /** Adds a transition that also cites places of the old revision. */
  void add(
      Effect effect,
      boolean isCertain,
      String topic,
      String message,
      List<String> steps,
      List<SourceLocation> evidence,
      List<SourceLocation> formerEvidence) {
    transitions.add(
        new Transition(
            subject.environment(),
            subject.component(),
            effect,
            isCertain,
            topic,
            message,
            steps,
            cited(evidence),
            cited(formerEvidence)));
  }

  private static List<SourceLocation> cited(List<SourceLocation> places) {
    return places.stream().map(SourceLocation::cited).distinct().toList();
  }

  void cannotJudge(String why, SourceLocation at) {
    unjudged.add(new UnjudgedChange(subject.environment(), subject.component(), why, at.cited()));
  }
}
