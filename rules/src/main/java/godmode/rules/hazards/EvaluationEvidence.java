package godmode.rules.hazards;

import godmode.core.review.MissingFact;
import godmode.core.review.SupportingFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the evidence, the missing facts and the values to print while a hazard is evaluated. */
final class EvaluationEvidence {
  private final List<SupportingFact> grounds = new ArrayList<>();
  private final List<MissingFact> missing = new ArrayList<>();
  private final Map<String, String> shown = new HashMap<>();
  private boolean written;
  private boolean speculative;

  void add(SettingValues.Value value) {
    grounds.addAll(value.grounds());
    written |= value.isWritten();
  }

  void add(List<SupportingFact> facts) {
    grounds.addAll(facts);
  }

  /** Records why a condition is unknown. */
  ThreeValuedTruth unknown(MissingFact fact) {
    missing.add(fact);
    return ThreeValuedTruth.UNKNOWN;
  }

  /** Like {@link #unknown}, when nothing in the repository suggests that the condition holds. */
  ThreeValuedTruth speculative(MissingFact fact) {
    speculative = true;
    return unknown(fact);
  }

  /** Sets the value that texts print for a name in braces. */
  void show(String name, String value) {
    shown.put(name, value);
  }

  Optional<String> shown(String name) {
    return Optional.ofNullable(shown.get(name));
  }

  List<SupportingFact> grounds() {
    return grounds.stream().distinct().toList();
  }

  List<MissingFact> missing() {
    return missing.stream().distinct().toList();
  }

  /** Whether a file sets a value that meets a condition. */
  boolean isWritten() {
    return written;
  }

  boolean isSpeculative() {
    return speculative;
  }
}
