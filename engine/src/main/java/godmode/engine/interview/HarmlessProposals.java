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
 * Makes sure that accepting a proposed answer with Enter causes no finding. Each proposal is tried
 * in a review, and is withheld if the system's files do not meet it. Only a person can then ask for
 * more than the system does.
 */
final class HarmlessProposals {
  private final Session session;

  /** The rule, subject and severity of each finding that the session started with. */
  private final Set<String> initialFindings;

  HarmlessProposals(Session session) {
    this.session = session;
    this.initialFindings = findingKeys();
  }

  private Set<String> findingKeys() {
    return session.review().findings().stream()
        .map(finding -> finding.rule() + " " + finding.subject() + " " + finding.severity())
        .collect(Collectors.toSet());
  }

  /** Whether the session now has no finding that it did not have at first. */
  boolean isUnharmed() {
    return initialFindings.containsAll(findingKeys());
  }

  /** The question without the proposed values that would cause a finding. */
  Question of(Question question) {
    Map<String, String> proposed = new LinkedHashMap<>();
    for (QuestionField field : question.fields()) {
      boolean isEarlierAnswer = session.answers().declared().has(field.path());
      field
          .proposal()
          // An earlier answer is not a proposal of this program. A field is asked only if the
          // values proposed before it meet its condition.
          .filter(unused -> !isEarlierAnswer && question.applies(field, proposed))
          .ifPresent(proposal -> proposed.put(field.path(), proposal.value()));
    }
    if (proposed.isEmpty() || isHarmless(question, proposed)) {
      return question;
    }
    // Adds the proposals one by one to find those that cause the finding.
    Map<String, String> harmlessValues = new LinkedHashMap<>();
    proposed.forEach(
        (path, value) -> {
          harmlessValues.put(path, value);
          if (!isHarmless(question, harmlessValues)) {
            harmlessValues.remove(path);
          }
        });
    proposed.keySet().removeAll(harmlessValues.keySet());
    return question.withoutProposals(proposed.keySet());
  }

  /** Tries answers, by record path, in a review, and then undoes them. */
  private boolean isHarmless(Question question, Map<String, String> values) {
    SessionAnswers.State state = session.answers().state();
    Map<String, String> recordValues = new LinkedHashMap<>();
    values.forEach(
        (path, text) ->
            RepliesToRecordValues.expand(
                question,
                path,
                new Reply.FieldValue(text, Reply.Provenance.CONFIRMED, /* because= */ ""),
                recordValues,
                /* notes= */ new LinkedHashMap<>()));
    session.answers().answer(recordValues, Map.of());
    boolean isHarmless = isUnharmed();
    session.answers().restore(state);
    return isHarmless;
  }
}
