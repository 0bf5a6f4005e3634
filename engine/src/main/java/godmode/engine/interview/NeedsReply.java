package godmode.engine.interview;

import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A typed correction of the components that a function (something that users do) needs, such as
 * {@code needs postgres gateway, not redis, that is all}. An outcome is what happens to the
 * function while a component is down.
 *
 * @param outcomes the outcome for each typed component name; an empty one takes an earlier answer
 *     back
 * @param ofRest the outcome for all uncertain needs that the reply does not name; empty to leave
 *     them uncertain
 * @param isComplete whether the function needs nothing that is not listed
 * @param confirmsGuesses whether the guesses that the reply does not name are right
 */
record NeedsReply(
    Map<String, Optional<Outcome>> outcomes,
    Optional<Outcome> ofRest,
    boolean isComplete,
    boolean confirmsGuesses) {

  /** Matches "that is all", "that's all" and "nothing else" as whole words. */
  private static final Pattern COMPLETENESS_PHRASE =
      Pattern.compile("(?i)(?<![^\\s,;])(that( is|'?s) all|nothing else)(?![^\\s,;.])\\.?");

  private static final String CONFIRM = "confirm";
  private static final String ONLY = "only";
  private static final String UNSURE = "unsure";
  private static final String REST = "rest";
  private static final Set<String> NEED_KEYWORDS = Set.of("needs", "need", "stops");
  private static final Set<String> FILLERS =
      Set.of("", "it", "is", "does", "and", "or", "but", "also", "the", "without");
  private static final Map<String, Outcome> OUTCOMES_BY_KEYWORD =
      Map.of(
          ONLY,
          Outcome.STOPS,
          "partly",
          Outcome.STOPS_IN_PART,
          "wrong",
          Outcome.WRONG_ANSWER,
          "parked",
          Outcome.PARKS_WORK,
          "lost",
          Outcome.LOSES_WORK,
          "late",
          Outcome.LATE,
          "optional",
          Outcome.DEGRADED,
          "not",
          Outcome.UNAFFECTED);

  /** Empty unless each name follows a keyword, and each keyword has a name. */
  static Optional<NeedsReply> parse(String text) {
    Map<String, Optional<Outcome>> outcomes = new LinkedHashMap<>();
    Optional<Outcome> ofRest = Optional.empty();
    boolean isComplete = COMPLETENESS_PHRASE.matcher(text).find();
    String keyword = "";
    boolean awaitsName = false;
    boolean confirmsGuesses = false;
    for (String typed : COMPLETENESS_PHRASE.matcher(text).replaceAll(" ").split("[\\s,;]+", -1)) {
      String word = typed.toLowerCase(Locale.ROOT);
      if (word.equals(CONFIRM) && !awaitsName) {
        confirmsGuesses = true;
      } else if (NEED_KEYWORDS.contains(word)) {
        // In "does not need" and "partly needs", the first word decides.
        keyword = awaitsName ? keyword : word;
        awaitsName = true;
      } else if (OUTCOMES_BY_KEYWORD.containsKey(word) || word.equals(UNSURE)) {
        // Only "needs" may stand right before another keyword, as in "needs only postgres".
        if (awaitsName && !NEED_KEYWORDS.contains(keyword)) {
          return Optional.empty();
        }
        keyword = word;
        awaitsName = true;
      } else if (!FILLERS.contains(word)) {
        if (keyword.isEmpty()) {
          return Optional.empty();
        }
        awaitsName = false;
        if (word.equals(REST)) {
          ofRest = outcomeOf(keyword);
        } else {
          outcomes.put(typed, outcomeOf(keyword));
        }
        // "only postgres" implies that the function needs nothing else.
        if (keyword.equals(ONLY)) {
          ofRest = ofRest.or(() -> Optional.of(Outcome.UNAFFECTED));
          isComplete = true;
        }
      }
    }
    // A reply is invalid if its last keyword lacks a name, or if it says nothing at all.
    return awaitsName || (keyword.isEmpty() && !isComplete && !confirmsGuesses)
        ? Optional.empty()
        : Optional.of(new NeedsReply(outcomes, ofRest, isComplete, confirmsGuesses));
  }

  /** Returns the keyword's outcome; empty for "unsure", which takes an earlier answer back. */
  private static Optional<Outcome> outcomeOf(String keyword) {
    return NEED_KEYWORDS.contains(keyword)
        ? Optional.of(Outcome.STOPS)
        : Optional.ofNullable(OUTCOMES_BY_KEYWORD.get(keyword));
  }
}
