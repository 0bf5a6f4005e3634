package godmode.cli.grid;

import godmode.core.assembly.design.DeclaredNeeds.Outcome;

/**
 * How the grid says an outcome.
 *
 * @param label the word in a cell, whose first letter is the key that sets it
 * @param predicate what a function with this outcome does
 */
record OutcomeWords(String label, String predicate) {
  static OutcomeWords of(Outcome outcome) {
    return switch (outcome) {
      case STOPS -> new OutcomeWords("stops", "stops");
      case STOPS_IN_PART -> new OutcomeWords("partly", "stops in part");
      case WRONG_ANSWER -> new OutcomeWords("wrong", "gives a wrong or empty answer");
      case LOSES_WORK -> new OutcomeWords("lost", "accepts work and can lose it");
      case PARKS_WORK -> new OutcomeWords("error-q", "parks the work in an error queue");
      case LATE -> new OutcomeWords("delayed", "does its work later");
      case DEGRADED -> new OutcomeWords("goes on", "goes on without it");
      case UNAFFECTED -> new OutcomeWords("fine", "is not affected");
    };
  }

  char key() {
    return label.charAt(0);
  }
}
