package godmode.cli;

import godmode.core.report.ReportRequest;
import godmode.interview.AnswerChoice;
import godmode.interview.AnswerChoices;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.QuestionField.Role;
import godmode.interview.Reply;
import godmode.interview.Reply.FieldValue;
import godmode.interview.Reply.Provenance;
import godmode.templates.text.QuestionText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks one question: its fields in sequence, or as a form if there are many. */
final class QuestionScreen {
  /** More fields than this are shown as a form. */
  private static final int ALONE_MAX = 2;

  /**
   * A required question is skipped this often before the interview ends, as at the end of input.
   */
  static final int SKIPS_MAX = 3;

  static final String REQUIRED = "This question is required. Ctrl-C quits and keeps your answers.";

  private final Question question;
  private final Progress progress;
  private final Prompt prompt;
  private final ReportRequest request;
  private final Consumer<String> out;
  private final ScreenAnswers answers;

  QuestionScreen(
      Question question,
      Progress progress,
      Prompt prompt,
      ReportRequest request,
      Consumer<String> out) {
    this.question = question;
    this.progress = progress;
    this.prompt = prompt;
    this.request = request;
    this.out = out;
    this.answers = new ScreenAnswers(question, progress, prompt, request, out);
  }

  /** What the person does with the question. */
  Reply reply() {
    return question.fields().size() > ALONE_MAX ? form() : oneByOne(question.fields());
  }

  /** Asks each field; going back leads to the field before, and from the first one away. */
  private Reply oneByOne(List<QuestionField> fields) {
    int at = 0;
    while (at < fields.size()) {
      QuestionField field = fields.get(at);
      if (question.applies(field, answers.texts())) {
        if (question.fields().size() > 1 && !field.sentence().equals(question.sentence())) {
          out.accept(QuestionText.sentence(field, request));
        }
        Optional<Reply> other = one(field);
        if (other.isPresent() && (other.get() != Reply.BACK || at == 0)) {
          return other.get();
        }
        if (other.isPresent()) {
          at = at - 2;
        }
      }
      at = Math.max(0, at + 1);
    }
    return new Reply.Answered(answers.answers());
  }

  /** Hears one field; gives what the person does instead, if anything. */
  private Optional<Reply> one(QuestionField field) {
    boolean first = true;
    while (true) {
      Prompt.Input input = hear(field, first);
      first = input.command().filter(Prompt.Command.EXPLAIN::equals).isPresent();
      if (input.command().isPresent()) {
        Optional<Reply> reply = command(input.command().get(), field);
        boolean known = input.command().get() == Prompt.Command.NOT_KNOWN && answers.has(field);
        if (reply.isPresent() || known) {
          return reply;
        }
      } else if (answers.take(field, input.text())) {
        return Optional.empty();
      }
    }
  }

  /**
   * Hears one answer.
   *
   * @param first whether what may be said is shown; not again after each answer that is none
   */
  private Prompt.Input hear(QuestionField field, boolean first) {
    Optional<String> now = Optional.of(answers.now(field)).filter(text -> !text.isEmpty());
    String hint =
        answers.has(field)
            ? QuestionText.remark("Enter keeps " + answers.now(field) + ".", request)
            : prompt.marks()
                ? QuestionText.hintWithPreselection(answers.asked(field), request)
                : QuestionText.hint(answers.asked(field), request);

    if (prompt.marks()) {
      out.accept(first ? hint : "");
    }
    if (field.choices().isEmpty() && prompt.marks()) {
      return prompt.line(QuestionText.prompt(Optional.empty()), now.orElse(""));
    }
    if (field.choices().isEmpty() || (!first && !prompt.marks())) {
      out.accept(first ? hint : "");
      return prompt.line(QuestionText.prompt(now), "");
    }
    List<String> values = field.choices().stream().map(AnswerChoice::value).toList();
    int cursor = now.map(value -> values.indexOf(word(value))).orElse(-1);
    List<String> items =
        new ArrayList<>(QuestionText.choices(field, answers.mayNotKnow(field), true, request));
    if (cursor < 0 && prompt.marks()) {
      // Without a proposal, Enter must not choose an answer that nobody picked.
      items.add(field.mayStayEmpty() ? "      skip" : "      (choose one)");
      Prompt.Input input = prompt.choose(items, items.size() - 1, hint, "");
      return input.text().equals(Integer.toString(items.size())) ? Prompt.Input.text("") : input;
    }
    return prompt.choose(items, cursor, hint, QuestionText.prompt(now));
  }

  /** The first word of a value that has a bound behind it. */
  private static String word(String value) {
    return value.startsWith(AnswerChoices.STALE) ? AnswerChoices.STALE : value;
  }

  private Optional<Reply> command(Prompt.Command command, QuestionField field) {
    switch (command) {
      case EXPLAIN -> out.accept(QuestionText.why(question, request));
      case BACK -> {
        return Optional.of(Reply.BACK);
      }
      case LEAVE -> {
        return leave();
      }
      case ENOUGH -> {
        return Optional.of(Reply.ENOUGH);
      }
      case NOT_KNOWN -> answers.notKnown(field);
    }
    return Optional.empty();
  }

  private int ends;

  /** The gate cannot be left; an input that has ended is not asked for ever. */
  private Optional<Reply> leave() {
    ends++;
    if (!question.gate()) {
      return Optional.of(Reply.LEFT);
    }
    if (ends >= SKIPS_MAX) {
      return Optional.of(Reply.ENOUGH);
    }
    out.accept(QuestionText.remark(REQUIRED, request));
    return Optional.empty();
  }

  /** A form: everything as it is proposed, to be taken as a whole or changed line by line. */
  private Reply form() {
    boolean first = true;
    Map<String, String> shown = new LinkedHashMap<>();
    question.fields().forEach(f -> f.proposal().ifPresent(it -> shown.put(f.path(), it.value())));
    while (true) {
      shown.putAll(answers.texts());
      List<QuestionField> fields =
          question.fields().stream().filter(f -> question.applies(f, shown)).toList();
      List<QuestionField> missing =
          fields.stream().filter(f -> f.isNeeded() && !shown.containsKey(f.path())).toList();
      if (first && shown.isEmpty()) {
        return oneByOne(question.fields());
      }
      first = false;
      Prompt.Input input = heard(fields, missing, shown);
      if (input.command().isPresent()) {
        if (input.command().get() == Prompt.Command.NOT_KNOWN) {
          return question.gate() ? new Reply.Answered(answers.answers()) : Reply.NOT_KNOWN;
        }
        Optional<Reply> reply = command(input.command().get(), question.fields().get(0));
        if (reply.isPresent()) {
          return reply.get();
        }
      } else {
        Optional<Integer> row = row(input.text(), fields.size());
        if (row.isPresent()) {
          change(fields.get(row.get() - 1));
        } else if (!input.text().isEmpty()) {
          out.accept(
              QuestionText.remark(
                  "Type a number from 1 to " + fields.size() + ", or press Enter.", request));
        } else if (missing.isEmpty()) {
          if (prompt.marks()) {
            out.accept(QuestionText.taken(QuestionText.rows(fields, shown, request), request));
          }
          return new Reply.Answered(answers.all(fields));
        } else {
          Optional<Reply> other = fill(missing);
          if (other.isPresent()) {
            return other.get();
          }
        }
      }
    }
  }

  private Prompt.Input heard(
      List<QuestionField> fields, List<QuestionField> missing, Map<String, String> shown) {
    List<QuestionText.Row> rows = QuestionText.rows(fields, shown, request);
    String enter =
        missing.isEmpty()
            ? "Enter accepts all; type a number to edit a line."
            : "Enter continues with the missing answers (?); type a number to edit a line.";
    if (!prompt.marks()) {
      out.accept(QuestionText.form(rows, request));
      out.accept(QuestionText.remark(enter, request));
      return prompt.line("    > ", "");
    }
    List<String> items = new ArrayList<>();
    items.add(missing.isEmpty() ? "    accept all" : "    answer what is missing (?)");
    items.addAll(QuestionText.items(rows, request));
    Prompt.Input input = prompt.choose(items, 0, "", "");
    if (input.command().isPresent() || !input.text().matches("\\d{1,3}")) {
      return input;
    }
    int item = Integer.parseInt(input.text());
    return Prompt.Input.text(item <= 1 ? "" : Integer.toString(item - 1));
  }

  private static Optional<Integer> row(String text, int rows) {
    if (!text.matches("\\d{1,3}")) {
      return Optional.empty();
    }
    int number = Integer.parseInt(text);
    return number >= 1 && number <= rows ? Optional.of(number) : Optional.empty();
  }

  /** Asks for what has no value yet; gives what the person does instead, if anything. */
  private Optional<Reply> fill(List<QuestionField> missing) {
    for (QuestionField field : missing) {
      if (question.applies(field, answers.texts())) {
        out.accept(QuestionText.sentence(field, request));
        Optional<Reply> other = one(field);
        if (other.isPresent()) {
          return other.filter(reply -> reply != Reply.BACK);
        }
      }
    }
    return Optional.empty();
  }

  private void change(QuestionField field) {
    if (field.role() == Role.CHOICE) {
      disagree(field);
      return;
    }
    out.accept(QuestionText.sentence(field, request));
    one(field);
  }

  /** Another choice than the recommended one, with its reason. */
  private void disagree(QuestionField field) {
    question.advice(field).ifPresent(advice -> out.accept(QuestionText.advice(advice, request)));
    Prompt.Input instead = prompt.line("    your choice, Enter keeps the recommended one > ", "");
    if (instead.command().isPresent() || instead.text().isEmpty()) {
      return;
    }
    Optional<String> problem = progress.check().problem(field.path(), instead.text());
    if (problem.isPresent()) {
      out.accept(QuestionText.remark(problem.get(), request));
      return;
    }
    String why = "";
    while (why.isEmpty()) {
      Prompt.Input input = prompt.line("    reason > ", "");
      if (input.command().isPresent()) {
        return;
      }
      why = input.text();
    }
    answers.answers().put(field.path(), new FieldValue(instead.text(), Provenance.ANSWERED, why));
  }
}
