package godmode.cli;

import godmode.core.judgment.report.ReportRequest;
import godmode.interview.AnswerConsequences;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.QuestionTopic;
import godmode.interview.Reply;
import godmode.templates.text.AnswerOptionsText;
import godmode.templates.text.QuestionText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A question that one option answers as a whole, with an optional reason for a change. */
final class SingleChoiceScreen {
  private final Question question;

  /**
   * The position in the interview, with the check that validates answers and applies corrections.
   */
  private final Progress progress;

  private final Prompt prompt;

  /** The width and style of the printed text. */
  private final ReportRequest textSettings;

  private final Consumer<String> out;
  private final List<AnswerConsequences.Option> options;

  /** Whether the person asked to finish the interview at the prompt for the reason. */
  private boolean isLast;

  SingleChoiceScreen(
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
    this.options = question.consequences().options();
  }

  /** What the person does; empty if they want to set each value themselves. */
  Optional<Reply> reply() {
    int proposedIndex = question.consequences().proposed();
    String proposedName = options.get(proposedIndex).name();
    for (int skips = 0; skips < QuestionScreen.SKIPS_MAX; ) {
      Prompt.Input input =
          prompt.choose(
              AnswerOptionsText.items(options, textSettings),
              proposedIndex,
              /* hint= */ "",
              QuestionText.prompt(Optional.of(proposedName)));
      if (input.command().isEmpty()) {
        int index = input.text().isEmpty() ? proposedIndex : index(input.text());
        // The item after the last option is "other", which lets the person set each value.
        if (index == options.size()) {
          return Optional.empty();
        }
        Optional<Reply> reply =
            index < 0 ? correctOrRefuse(input.text()) : take(options.get(index));
        if (reply.isPresent()) {
          return reply;
        }
        continue;
      }
      switch (input.command().get()) {
        case EXPLAIN -> out.accept(QuestionText.why(question, textSettings));
        case BACK -> {
          return Optional.of(Reply.BACK);
        }
        case ENOUGH -> {
          return Optional.of(Reply.ENOUGH);
        }
        case LEAVE, NOT_KNOWN -> {
          // A gate question is required, so it is asked again instead of being skipped.
          if (!question.gate()) {
            return Optional.of(Reply.LEFT);
          }
          skips++;
          refuse(QuestionScreen.REQUIRED);
        }
      }
    }
    return Optional.of(Reply.ENOUGH);
  }

  /**
   * Handles a text that names no option. On the screen about the system's user-facing functions, it
   * is a correction of what one of them depends on; a number or any other screen refuses it.
   */
  private Optional<Reply> correctOrRefuse(String text) {
    if (question.topic() != QuestionTopic.FUNCTIONS || text.matches("\\d+")) {
      return refuse("Type a number from 1 to " + (options.size() + 1) + ".");
    }
    // An arrow-key prompt does not leave the typed text on the screen, so it is repeated.
    out.accept(prompt.marks() ? QuestionText.plain("  > " + text, textSettings) : "");
    Optional<String> problem = progress.check().correct(text);
    return problem.isPresent() ? refuse(problem.get()) : Optional.of(Reply.CORRECTED);
  }

  /** The index of the option that a number or a name selects; -1 if there is none. */
  private int index(String text) {
    List<String> names =
        new ArrayList<>(options.stream().map(AnswerConsequences.Option::name).toList());
    names.add("other");
    if (text.matches("\\d{1,2}")) {
      int number = Integer.parseInt(text);
      return number <= names.size() ? number - 1 : -1;
    }
    String word = text.equalsIgnoreCase("y") ? "yes" : text.toLowerCase(Locale.ROOT);
    // Without an option of that name, "yes" means keeping the current behavior.
    return names.indexOf(
        word.equals("yes") && !names.contains(word) ? AnswerConsequences.KEEP : word);
  }

  private Optional<Reply> refuse(String reason) {
    out.accept(QuestionText.remark(reason, textSettings));
    return Optional.empty();
  }

  /** Empty if the option contradicts other answers, or the person goes back to the options. */
  private Optional<Reply> take(AnswerConsequences.Option option) {
    Optional<String> problem = progress.check().problem(option.values());
    if (problem.isPresent()) {
      return refuse(problem.get());
    }
    out.accept(AnswerOptionsText.taken(option, textSettings));
    Map<String, Reply.FieldValue> answers = new LinkedHashMap<>();
    // A reason is asked for only if the option changes something.
    Optional<String> reasonPath =
        question.fields().stream()
            .map(QuestionField::path)
            .filter(it -> it.endsWith(".because") && !option.name().equals(AnswerConsequences.KEEP))
            .findFirst();
    while (reasonPath.isPresent()) {
      Prompt.Input input = prompt.line("    Why? One line, or Enter to skip > ", "");
      if (input.command().equals(Optional.of(Prompt.Command.BACK))) {
        return Optional.empty();
      }
      if (input.text().isEmpty()) {
        isLast = input.command().equals(Optional.of(Prompt.Command.ENOUGH));
        break;
      }
      problem = progress.check().problem(reasonPath.get(), input.text());
      if (problem.isEmpty()) {
        answers.put(
            reasonPath.get(),
            new Reply.FieldValue(input.text(), Reply.Provenance.ANSWERED, /* because= */ ""));
        // An arrow-key prompt does not leave the typed text on the screen, so it is repeated.
        out.accept(prompt.marks() ? QuestionText.plain("  > " + input.text(), textSettings) : "");
        break;
      }
      refuse(problem.get());
    }

    option
        .values()
        .forEach(
            (field, value) ->
                answers.put(
                    field,
                    new Reply.FieldValue(value, option.provenance(field), /* because= */ "")));
    return Optional.of(new Reply.Answered(answers));
  }

  /** Whether the person asked to finish after this answer. */
  boolean isLast() {
    return isLast;
  }
}
