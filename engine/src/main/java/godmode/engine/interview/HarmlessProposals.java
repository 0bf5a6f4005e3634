package godmode.engine.interview;

import godmode.engine.session.Session;
import godmode.engine.session.SessionAnswers;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.Reply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes sure that Enter causes no finding. Each proposal is tried in a review, and one that the
 * files do not meet is withheld, so that only a person can ask for more than the system does.
 */
final class HarmlessProposals {
  private final Session session;
  private final Set<String> before;

  HarmlessProposals(Session session) {
    this.session = session;
    this.before = findings();
  }

  private Set<String> findings() {
    return session.review().findings().stream()
        .map(it -> it.rule() + " " + it.subject() + " " + it.severity())
        .collect(Collectors.toSet());
  }

  /** Whether the session now has no finding that it did not have at first. */
  boolean isUnharmed() {
    return before.containsAll(findings());
  }

  /** The question without the proposed values that would cause a finding. */
  Question of(Question question) {
    Map<String, String> proposed = new LinkedHashMap<>();
    for (QuestionField field : question.fields()) {
      boolean isEarlierAnswer = session.answers().declared().has(field.path());
      field
          .proposal()
          .filter(unused -> !isEarlierAnswer && question.applies(field, proposed))
          .ifPresent(it -> proposed.put(field.path(), it.value()));
    }
    if (proposed.isEmpty() || isHarmless(question, proposed)) {
      return question;
    }
    Map<String, String> kept = new LinkedHashMap<>();
    proposed.forEach(
        (path, value) -> {
          kept.put(path, value);
          if (!isHarmless(question, kept)) {
            kept.remove(path);
          }
        });
    proposed.keySet().removeAll(kept.keySet());
    return question.withoutProposals(proposed.keySet());
  }

  private boolean isHarmless(Question question, Map<String, String> values) {
    SessionAnswers.State state = session.answers().state();
    Map<String, String> given = new LinkedHashMap<>();
    values.forEach(
        (path, text) ->
            RepliesToRecordValues.expand(
                question,
                path,
                new Reply.FieldValue(text, Reply.Provenance.CONFIRMED, ""),
                given,
                new LinkedHashMap<>()));
    session.answers().answer(given, Map.of());
    boolean isHarmless = isUnharmed();
    session.answers().restore(state);
    return isHarmless;
  }
}
