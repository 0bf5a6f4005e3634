package godmode.templates.text;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.review.SupportingFact;
import godmode.interview.AnswerChoice;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.DesignAspectStatuses;
import godmode.interview.DesignAspectStatuses.Aspect;
import godmode.interview.FunctionQuestions;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.QuestionTopic;
import godmode.interview.advice.Recommendation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints a question with its evidence and its valid answers. */
public final class QuestionText {
  /** What is chosen where nobody knows. */
  public static final String NOT_KNOWN = "not sure";

  private static final int FACTS_SHOWN = 3;
  private static final int INDENT = 4;

  /** Room for a file and a line. */
  private static final int PLACE_WIDTH = 24;

  /** So many different lists of answers are explained; more do not fit on a screen. */
  private static final int LISTS_SHOWN = 2;

  private static final int RECOMMENDATIONS_SHOWN = 3;

  /** A longer proposal would leave too little room to type. */
  private static final int PROMPT_PROPOSAL_MAX = 24;

  private QuestionText() {}

  /** What is asked, why now, and what was seen about it. */
  public static String head(
      Question question, Progress progress, ReportRequest request, boolean explainsCorrections) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    TextColors colors = text.ink();
    String label =
        "["
            + progress.number()
            + " of about "
            + Math.max(progress.number(), progress.about())
            + "]";
    text.blank();
    List<String> currentBehavior = question.consequences().today();
    // The user function, such as "place an order", that the question is about, if any.
    Optional<String> function = FunctionQuestions.functionOf(question);
    // If the current behavior is known, it is described first, and the question follows it. The
    // question about experiments uses the same list for warnings, which describe no behavior.
    boolean isBehaviorFirst =
        !currentBehavior.isEmpty() && question.topic() != QuestionTopic.EXPERIMENTS;

    text.item(
        colors::faint,
        label,
        label.length() + 1,
        colors::strong,
        isBehaviorFirst
            ? "What a failure does" + function.map(it -> " to '" + it + "'").orElse("") + " today"
            : question.sentence());
    if (!progress.remark().isEmpty()) {
      text.paragraph(colors::warn, INDENT, progress.remark());
    }
    printFacts(question.detected(), text);
    currentBehavior.forEach(sentence -> text.item("    -", INDENT + 2, sentence));
    // What was detected about a function may be wrong, so the user is told how to correct it.
    if (function.isPresent() && explainsCorrections) {
      text.paragraph(
          colors::good,
          INDENT,
          "If you know better, correct this first. " + FunctionQuestions.HOW_TO_CORRECT);
    }
    if (isBehaviorFirst) {
      text.paragraph(colors::strong, INDENT, question.sentence());
    }
    return text.toString();
  }

  /** What was seen, each fact once, with the first place that says it. */
  private static void printFacts(List<SupportingFact> facts, WrappingTextBuilder output) {
    Map<String, List<SourceLocation>> placesByFact = new LinkedHashMap<>();
    for (SupportingFact supportingFact : facts) {
      List<SourceLocation> factPlaces =
          placesByFact.computeIfAbsent(supportingFact.text(), text -> new ArrayList<>());
      supportingFact
          .origin()
          .place()
          .filter(place -> !factPlaces.contains(place))
          .ifPresent(factPlaces::add);
    }
    // One fact beyond the limit takes no more room than the line that would count it.
    int shownCount = placesByFact.size() == FACTS_SHOWN + 1 ? placesByFact.size() : FACTS_SHOWN;
    int roomForFact = output.columns() - INDENT - PLACE_WIDTH - 2;
    int columnWidth =
        Math.min(
            roomForFact,
            placesByFact.keySet().stream()
                .limit(shownCount)
                .mapToInt(WrappingTextBuilder::width)
                .max()
                .orElse(0));
    placesByFact.entrySet().stream()
        .limit(shownCount)
        .forEach(
            fact -> {
              String text =
                  " ".repeat(INDENT) + WrappingTextBuilder.cell(fact.getKey(), columnWidth) + "  ";
              int roomForPlace = output.columns() - WrappingTextBuilder.width(text);
              output.painted(output.ink()::faint, text + firstPlace(fact.getValue(), roomForPlace));
            });
    if (placesByFact.size() > shownCount) {
      output.paragraph(
          output.ink()::faint, INDENT, "and " + (placesByFact.size() - shownCount) + " more");
    }
  }

  private static String firstPlace(List<SourceLocation> places, int room) {
    if (places.isEmpty()) {
      return "";
    }
    String moreSuffix = places.size() > 1 ? " and " + (places.size() - 1) + " more" : "";
    // At least 12 columns remain, for the end of the file name and the line.
    return WrappingTextBuilder.tail(
            places.get(0).toString(), Math.max(12, room - moreSuffix.length()))
        + moreSuffix;
  }

  /** A question within a screen that asks several. */
  public static String sentence(QuestionField field, ReportRequest request) {
    return WrappingTextBuilder.of(request)
        .blank()
        .append(indented(field.sentence(), request))
        .toString();
  }

  private static String indented(String text, ReportRequest request) {
    WrappingTextBuilder output = WrappingTextBuilder.of(request);
    output.paragraph(output.ink()::strong, INDENT, text);
    return output.toString();
  }

  /**
   * Returns the text of each allowed answer, as one or more lines.
   *
   * @param mayNotKnow whether to add the answer "not sure" at the end, which takes the safe value
   * @param numbered whether the answers are numbered, from 1, with 0 for "not sure"
   */
  public static List<String> choices(
      QuestionField field, boolean mayNotKnow, boolean numbered, ReportRequest request) {
    int columnWidth =
        field.choices().stream()
            .mapToInt(it -> WrappingTextBuilder.width(it.value()))
            .max()
            .orElse(0);
    if (mayNotKnow) {
      columnWidth = Math.max(columnWidth, NOT_KNOWN.length());
    }
    List<String> lines = new ArrayList<>();
    int number = 1;
    for (AnswerChoice choice : field.choices()) {
      lines.add(choice(number, choice.value(), choice.label(), columnWidth, numbered, request));
      number++;
    }
    if (mayNotKnow) {
      String label = "use " + field.safe() + " and record an open risk";
      lines.add(choice(0, NOT_KNOWN, label, columnWidth, numbered, request));
    }
    return lines;
  }

  private static String choice(
      int number,
      String value,
      String label,
      int columnWidth,
      boolean numbered,
      ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    // One-digit numbers are padded to line up with two-digit ones.
    String numberText = numbered ? (number > 9 ? "" : " ") + number + " " : "";
    String labelText = " ".repeat(numbered ? INDENT - 1 : INDENT) + numberText + value;
    text.item(labelText, INDENT + numberText.length() + columnWidth + 1, label);
    return text.toString().stripTrailing();
  }

  /** What Enter takes, or what an answer may look like. */
  public static String hint(QuestionField field, ReportRequest request) {
    return hint(field, "Enter for ", request);
  }

  /** The hint for a prompt that already shows the proposal as its selected or typed value. */
  public static String hintWithPreselection(QuestionField field, ReportRequest request) {
    return hint(field, "proposed: ", request);
  }

  private static String hint(QuestionField field, String proposalPrefix, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    // A field without choices takes free text, so it needs an example.
    if (field.choices().isEmpty() && !field.example().isEmpty()) {
      text.paragraph(INDENT, "for example: " + field.example());
    }
    // Enter accepts the proposal if there is one, and otherwise leaves an optional field empty.
    if (field.proposal().isEmpty() && field.role() == QuestionField.Role.OPTIONAL) {
      text.paragraph(INDENT, "Enter skips it.");
    }
    field
        .proposal()
        .map(it -> it.value() + ": " + it.because())
        .ifPresent(it -> text.paragraph(text.ink()::good, INDENT, proposalPrefix + it));
    return text.toString();
  }

  /**
   * A line of a form.
   *
   * @param label the name of the field
   * @param value its current answer; "-" if it may stay empty, "?" if it is still needed
   * @param column where values begin, counted from the label
   */
  public record Row(String label, String value, int column) {
    private String item(String prefix, ReportRequest request) {
      WrappingTextBuilder text = WrappingTextBuilder.of(request);
      String name = prefix + WrappingTextBuilder.cell(label, column);
      text.item(name, prefix.length() + column + 2, value);
      return text.toString();
    }
  }

  /** The lines of a form: what each field says now. */
  public static List<Row> rows(
      List<QuestionField> fields, Map<String, String> answersByPath, ReportRequest request) {
    int columnWidth =
        fields.stream().mapToInt(field -> WrappingTextBuilder.width(field.label())).max().orElse(0);
    int column = Math.min(columnWidth, request.columns() / 3);
    List<Row> rows = new ArrayList<>();
    for (QuestionField field : fields) {
      String answer = answersByPath.getOrDefault(field.path(), "");
      String placeholder = field.mayStayEmpty() ? "-" : "?";
      rows.add(new Row(field.label(), answer.isEmpty() ? placeholder : answer, column));
    }
    return rows;
  }

  /** The rows of a form with their numbers. */
  public static String form(List<Row> rows, ReportRequest request) {
    StringBuilder form = new StringBuilder();
    int number = 1;
    for (Row row : rows) {
      form.append(row.item(String.format(Locale.ROOT, "    %2d  ", number), request));
      number++;
    }
    return form.toString();
  }

  /** The rows of a form without numbers, one item for each. */
  public static List<String> items(List<Row> rows, ReportRequest request) {
    return rows.stream().map(row -> row.item("    ", request).stripTrailing()).toList();
  }

  /** The rows of a form that was taken as it stands. */
  public static String taken(List<Row> rows, ReportRequest request) {
    return rows.stream().map(row -> row.item("    > ", request)).collect(Collectors.joining());
  }

  /** Why a question is asked, what the answers mean, and where they go. */
  public static String why(Question question, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    text.paragraph(INDENT, question.topic().explanation());
    // A single field lists its choices at the prompt, while a form of several fields does not.
    if (question.fields().size() > 1) {
      question.fields().stream()
          .filter(field -> !field.choices().isEmpty())
          .map(QuestionField::choices)
          .distinct()
          .limit(LISTS_SHOWN)
          .forEach(choices -> printChoices(choices, text));
    }
    if (!question.rules().isEmpty()) {
      text.paragraph(
          INDENT,
          "Used by "
              + String.join(", ", question.rules())
              + "; 'godmode explain "
              + question.rules().get(0)
              + "' shows how.");
    }
    String moreSuffix = question.fields().size() > 1 ? ", and so on" : "";
    text.paragraph(
        INDENT,
        "Stored in the design record as " + question.fields().get(0).path() + moreSuffix + ".");
    text.paragraph(INDENT, "< back, q finish now, Ctrl-D skip, Ctrl-C quit.");
    return text.toString();
  }

  private static void printChoices(List<AnswerChoice> choices, WrappingTextBuilder text) {
    int columnWidth =
        choices.stream().mapToInt(it -> WrappingTextBuilder.width(it.value())).max().orElse(0);
    for (AnswerChoice choice : choices) {
      text.item(" ".repeat(INDENT + 2) + choice.value(), INDENT + columnWidth + 4, choice.label());
    }
  }

  /** A recommendation with everything behind it. */
  public static String advice(Recommendation recommendation, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    text.paragraph(text.ink()::strong, INDENT, recommendation.choice());
    text.paragraph(INDENT, recommendation.because());
    recommendation
        .rejected()
        .forEach(
            alternative ->
                text.item("    not", INDENT + 4, alternative.what() + ": " + alternative.why()));
    text.item("    see", INDENT + 4, String.join("; ", recommendation.sources()));
    return text.toString();
  }

  /** What follows from an answer: what to do, and the first thing that was rejected. */
  public static String follows(List<Recommendation> recommendations, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    int count = 0;
    for (Recommendation recommendation : recommendations) {
      if (count < RECOMMENDATIONS_SHOWN) {
        text.item(
            text.ink()::good,
            "    Recommended:",
            INDENT + "Recommended: ".length(),
            text.ink()::good,
            recommendation.choice());
        recommendation.rejected().stream()
            .findFirst()
            .ifPresent(
                alternative ->
                    text.item(
                        text.ink()::faint,
                        "    Rejected:",
                        INDENT + "Recommended: ".length(),
                        text.ink()::faint,
                        alternative.what() + ": " + alternative.why()));
      }
      count++;
    }
    if (count > RECOMMENDATIONS_SHOWN) {
      text.paragraph(
          text.ink()::faint, INDENT, "and " + (count - RECOMMENDATIONS_SHOWN) + " more like it");
    }
    return text.toString();
  }

  /** How each aspect of the design stands, and what to revise. */
  public static String aspects(List<Aspect> aspects, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    text.blank();
    text.paragraph(text.ink()::strong, INDENT, "Design status");
    int columnWidth = aspects.stream().mapToInt(it -> it.name().length()).max().orElse(0);
    for (Aspect aspect : aspects) {
      WrappingTextBuilder.Paint paint =
          switch (aspect.state()) {
            case KEEP -> text.ink()::good;
            case OPEN -> text.ink()::faint;
            case DISCARD, CRASH -> text.ink()::warn;
          };
      String state = String.format(Locale.ROOT, "    %-13s  ", word(aspect.state()));
      String name = String.format(Locale.ROOT, "%-" + columnWidth + "s  ", aspect.name());
      text.item(
          paint,
          (state + name).stripTrailing(),
          state.length() + name.length(),
          WrappingTextBuilder.Paint.NONE,
          aspect.because());
    }
    return text.toString();
  }

  private static String word(DesignAspectStatuses.State state) {
    return switch (state) {
      case KEEP -> "OK";
      case DISCARD -> "REVISE";
      case CRASH -> "CONTRADICTION";
      case OPEN -> "OPEN";
    };
  }

  /** What stands before the cursor. */
  public static String prompt(Optional<String> proposal) {
    return "    "
        + proposal
            .filter(it -> it.length() <= PROMPT_PROPOSAL_MAX)
            .map(it -> "[" + it + "] ")
            .orElse("")
        + "> ";
  }

  /** A remark between questions, such as why an answer was refused. */
  public static String remark(String text, ReportRequest request) {
    WrappingTextBuilder output = WrappingTextBuilder.of(request);
    output.paragraph(output.ink()::warn, INDENT, text);
    return output.toString();
  }

  /** A line of the conversation outside a question. */
  public static String plain(String text, ReportRequest request) {
    return WrappingTextBuilder.of(request).paragraph(2, text).toString();
  }
}
