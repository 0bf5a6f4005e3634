package godmode.cli;

import godmode.core.judgment.report.ReportRequest;
import godmode.interview.AnswerChoices;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.Question;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField;
import godmode.interview.QuestionField.Role;
import godmode.interview.Reply.FieldValue;
import godmode.interview.Reply.Provenance;
import godmode.templates.text.QuestionText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Validates, stores and echoes the answers given on one screen. */
final class ScreenAnswers {
  private final Question question;

  /** The position in the interview, with the check that validates and saves each answer. */
  private final Progress progress;

  private final Prompt prompt;

  /** The width and style of the printed text. */
  private final ReportRequest textSettings;

  private final Consumer<String> out;

  /** The answers by their path in the design record, such as {@code data.orders.reads}. */
  private final Map<String, FieldValue> answersByPath = new LinkedHashMap<>();

  /** Texts that were refused, which the prompt offers again for editing. */
  private final Map<String, String> refusedTextsByPath = new LinkedHashMap<>();

  /** The refused choice may be the proposal itself, so Enter accepts nothing for these paths. */
  private final Set<String> pathsWithRefusedChoice = new LinkedHashSet<>();

  ScreenAnswers(
      Question question,
      Progress progress,
      Prompt prompt,
      ReportRequest request,
      Consumer<String> out) {
    this.question = question;
    this.progress = progress;
    this.prompt = prompt;
    this.textSettings = request;
    this.out = out;
  }

  /** Every answer by its path. */
  Map<String, FieldValue> answers() {
    return answersByPath;
  }

  boolean has(QuestionField field) {
    return answersByPath.containsKey(field.path());
  }

  Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    answersByPath.forEach((path, value) -> texts.put(path, value.text()));
    return texts;
  }

  /** What was said, and what was proposed for the rest. */
  Map<String, FieldValue> all(List<QuestionField> fields) {
    Map<String, FieldValue> values = new LinkedHashMap<>();
    for (QuestionField field : fields) {
      FieldValue value = answersByPath.get(field.path());
      if (value != null) {
        values.put(field.path(), value);
      } else {
        field
            .proposal()
            .ifPresent(
                it ->
                    values.put(
                        field.path(),
                        new FieldValue(it.value(), Provenance.CONFIRMED, /* because= */ "")));
      }
    }
    return values;
  }

  /** What there is to edit: what was refused, else what was said, else what is proposed. */
  String now(QuestionField field) {
    FieldValue value = answersByPath.get(field.path());
    String currentText =
        value == null ? asked(field).proposal().map(Proposal::value).orElse("") : value.text();
    return refusedTextsByPath.getOrDefault(field.path(), currentText);
  }

  /** The field as it is asked now: without a proposal that was refused. */
  QuestionField asked(QuestionField field) {
    return pathsWithRefusedChoice.contains(field.path())
        ? field.proposing(Optional.empty())
        : field;
  }

  /** Whether "not sure" is allowed, which needs a safe value that can be assumed instead. */
  boolean mayNotKnow(QuestionField field) {
    // A gate is a required question, on which the rest of the design depends.
    return !question.gate() && !field.safe().isEmpty();
  }

  /** Handles the answer "not sure" by assuming the field's safe value, if that is allowed. */
  void notKnown(QuestionField field) {
    if (mayNotKnow(field)) {
      take(field, new FieldValue(field.safe(), Provenance.ASSUMED, /* because= */ ""));
      show(field);
      remark("Using " + field.safe() + "; recorded as an open risk.");
    } else {
      remark(
          question.gate()
              ? "This question is required and has no safe value."
              : "There is no safe value for this question.");
    }
  }

  /** Whether a text could be taken. */
  boolean take(QuestionField field, String text) {
    if (text.isEmpty()) {
      return takeEmpty(field);
    }
    // A prompt that prefills its line returns the proposal on Enter, as if it had been typed.
    return take(field, text, /* isTyped= */ !prompt.marks());
  }

  private boolean take(QuestionField field, String text, boolean isTyped) {
    Optional<String> chosenValue = chosen(field, text);
    if (chosenValue.isEmpty()) {
      // The number of "not sure" was typed, which has already stored the safe value.
      return has(field);
    }
    Optional<String> completeValue = withMaximumAge(field, chosenValue.get());
    return completeValue.isPresent() && takeIfValid(field, completeValue.get(), isTyped);
  }

  private boolean takeIfValid(QuestionField field, String value, boolean isTyped) {
    Optional<String> problem = progress.check().problem(field.path(), value);
    if (problem.isPresent()) {
      remark(problem.get());
      if (!field.choices().isEmpty()) {
        pathsWithRefusedChoice.add(field.path());
      }
      // Only a prompt that can prefill its line can offer the text for editing.
      if (prompt.marks() && field.choices().isEmpty()) {
        refusedTextsByPath.put(field.path(), value);
      }
      return false;
    }
    refusedTextsByPath.remove(field.path());
    boolean isProposed =
        !isTyped && field.proposal().filter(it -> it.value().equals(value)).isPresent();
    take(
        field,
        new FieldValue(
            value, isProposed ? Provenance.CONFIRMED : Provenance.ANSWERED, /* because= */ ""));
    show(field);
    return true;
  }

  /** Asks for the maximum age that the answer "stale" needs; empty if none is typed. */
  private Optional<String> withMaximumAge(QuestionField field, String value) {
    if (!value.equals(AnswerChoices.STALE)) {
      return Optional.of(value);
    }
    String previousText = now(field);
    String previousAge =
        previousText.startsWith(AnswerChoices.STALE)
            ? previousText.substring(AnswerChoices.STALE.length()).strip()
            : "";
    String typedAge = prompt.line("    maximum age, such as 5s > ", previousAge).text().strip();
    return typedAge.isEmpty() ? Optional.empty() : Optional.of(value + " " + typedAge);
  }

  /** Enter alone. A line that held something was emptied on purpose, and that is no answer. */
  private boolean takeEmpty(QuestionField field) {
    boolean prefillsLine = prompt.marks();
    boolean wasEmptied = prefillsLine && field.choices().isEmpty() && !now(field).isEmpty();
    refusedTextsByPath.remove(field.path());
    if (wasEmptied && field.role() != Role.OPTIONAL) {
      remark("Type an answer.");
      return false;
    }
    // Enter keeps an earlier answer.
    if (!wasEmptied && has(field)) {
      show(field);
      return true;
    }
    if (asked(field).proposal().isPresent()) {
      return take(field, asked(field).proposal().orElseThrow().value(), /* isTyped= */ false);
    }
    if (field.role() == Role.OPTIONAL) {
      answersByPath.remove(field.path());
      show(field);
      return true;
    }
    // A gate question is required, so skipping is not offered.
    remark(
        question.gate()
            ? "No default; type an answer."
            : "No default; type an answer, or skip the question with Ctrl-D.");
    return false;
  }

  /** The choice that a typed number stands for, or else the text itself; empty for "not sure". */
  private Optional<String> chosen(QuestionField field, String text) {
    if (!field.choices().isEmpty() && text.matches("\\d{1,2}")) {
      int number = Integer.parseInt(text);
      if (number >= 1 && number <= field.choices().size()) {
        return Optional.of(field.choices().get(number - 1).value());
      }
      // "Not sure" is numbered 0, and is also the item after the last choice.
      if (mayNotKnow(field) && (number == 0 || number == field.choices().size() + 1)) {
        notKnown(field);
        return Optional.empty();
      }
    }
    return Optional.of(text);
  }

  private void take(QuestionField field, FieldValue value) {
    answersByPath.put(field.path(), value);
    progress.check().taken(field.path(), value);
  }

  /** What was asked and what was taken, in one line. */
  private void show(QuestionField field) {
    Map<String, String> textsByPath = new LinkedHashMap<>();
    all(List.of(field)).forEach((path, value) -> textsByPath.put(path, value.text()));
    out.accept(
        QuestionText.taken(
            QuestionText.rows(List.of(field), textsByPath, textSettings), textSettings));
  }

  private void remark(String text) {
    out.accept(QuestionText.remark(text, textSettings));
  }
}
