package godmode.templates.text;

import godmode.core.fact.SourceLocation;
import godmode.core.report.ReportRequest;
import godmode.core.review.SupportingFact;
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
  private static final int PLACE = 24;

  /** So many different lists of answers are explained; more do not fit on a screen. */
  private static final int LISTS_SHOWN = 2;

  private QuestionText() {}

  /** What is asked, why now, and what was seen about it. */
  public static String head(Question question, Progress progress, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    TextColors colors = text.ink();
    String label =
        "["
            + progress.number()
            + " of about "
            + Math.max(progress.number(), progress.about())
            + "]";
    text.blank();
    List<String> today = question.consequences().today();
    Optional<String> function = FunctionQuestions.functionOf(question);
    boolean leads = !today.isEmpty() && question.topic() != QuestionTopic.EXPERIMENTS;
    if (progress.number() == 0) {
      text.paragraph(colors::strong, 2, question.sentence());
    } else {
      text.item(
          colors::faint,
          label,
          label.length() + 1,
          colors::strong,
          leads
              ? "What a failure does" + function.map(it -> " to '" + it + "'").orElse("") + " today"
              : question.sentence());
    }
    if (!progress.remark().isEmpty()) {
      text.paragraph(colors::warn, INDENT, progress.remark());
    }
    seen(question.detected(), text);
    today.forEach(sentence -> text.item("    -", INDENT + 2, sentence));
    if (function.isPresent()) {
      text.paragraph(
          colors::good,
          INDENT,
          "If you know better, correct this first. " + FunctionQuestions.HOW_TO_CORRECT);
    }
    if (leads) {
      text.paragraph(colors::strong, INDENT, question.sentence());
    }
    return text.toString();
  }

  /** What was seen, each fact once, with the first place that says it. */
  private static void seen(List<SupportingFact> grounds, WrappingTextBuilder page) {
    Map<String, List<SourceLocation>> places = new LinkedHashMap<>();
    for (SupportingFact ground : grounds) {
      List<SourceLocation> at = places.computeIfAbsent(ground.text(), text -> new ArrayList<>());
      ground.origin().place().filter(place -> !at.contains(place)).ifPresent(at::add);
    }
    int shown = places.size() == FACTS_SHOWN + 1 ? places.size() : FACTS_SHOWN;
    int room = page.columns() - INDENT - PLACE - 2;
    int widest =
        Math.min(
            room,
            places.keySet().stream()
                .limit(shown)
                .mapToInt(WrappingTextBuilder::width)
                .max()
                .orElse(0));
    places.entrySet().stream()
        .limit(shown)
        .forEach(
            fact -> {
              String text =
                  " ".repeat(INDENT) + WrappingTextBuilder.cell(fact.getKey(), widest) + "  ";
              int rest = page.columns() - WrappingTextBuilder.width(text);
              page.painted(page.ink()::faint, text + first(fact.getValue(), rest));
            });
    if (places.size() > shown) {
      page.paragraph(page.ink()::faint, INDENT, "and " + (places.size() - shown) + " more");
    }
  }

  private static String first(List<SourceLocation> places, int room) {
    if (places.isEmpty()) {
      return "";
    }
    String more = places.size() > 1 ? " and " + (places.size() - 1) + " more" : "";
    return WrappingTextBuilder.tail(places.get(0).toString(), Math.max(12, room - more.length()))
        + more;
  }

  /** A question within a screen that asks several. */
  public static String sentence(QuestionField field, ReportRequest request) {
    return WrappingTextBuilder.of(request)
        .blank()
        .append(indented(field.sentence(), request))
        .toString();
  }

  private static String indented(String text, ReportRequest request) {
    WrappingTextBuilder page = WrappingTextBuilder.of(request);
    page.paragraph(page.ink()::strong, INDENT, text);
    return page.toString();
  }

  /**
   * The legal answers, each as one or more lines; the last is for who does not know.
   *
   * @param numbered whether each is numbered, from 1, and the last 0
   */
  public static List<String> choices(
      QuestionField field, boolean mayNotKnow, boolean numbered, ReportRequest request) {
    int widest =
        field.choices().stream()
            .mapToInt(it -> WrappingTextBuilder.width(it.value()))
            .max()
            .orElse(0);
    if (mayNotKnow) {
      widest = Math.max(widest, NOT_KNOWN.length());
    }
    List<String> lines = new ArrayList<>();
    int number = 1;
    for (AnswerChoice choice : field.choices()) {
      lines.add(choice(number, choice.value(), choice.label(), widest, numbered, request));
      number++;
    }
    if (mayNotKnow) {
      String label = "use " + field.safe() + " and record an open risk";
      lines.add(choice(0, NOT_KNOWN, label, widest, numbered, request));
    }
    return lines;
  }

  private static String choice(
      int number, String value, String label, int widest, boolean numbered, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    String count = numbered ? (number > 9 ? "" : " ") + number + " " : "";
    String before = " ".repeat(numbered ? INDENT - 1 : INDENT) + count + value;
    text.item(before, INDENT + count.length() + widest + 1, label);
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
    if (field.choices().isEmpty() && !field.example().isEmpty()) {
      text.paragraph(INDENT, "for example: " + field.example());
    }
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
   * @param column where values begin, counted from the label
   */
  public record Row(String label, String value, int column) {
    private String item(String before, ReportRequest request) {
      WrappingTextBuilder text = WrappingTextBuilder.of(request);
      String name = before + WrappingTextBuilder.cell(label, column);
      text.item(name, before.length() + column + 2, value);
      return text.toString();
    }
  }

  /** The lines of a form: what each field says now. */
  public static List<Row> rows(
      List<QuestionField> fields, Map<String, String> given, ReportRequest request) {
    int widest =
        fields.stream().mapToInt(field -> WrappingTextBuilder.width(field.label())).max().orElse(0);
    int column = Math.min(widest, request.columns() / 3);
    List<Row> rows = new ArrayList<>();
    for (QuestionField field : fields) {
      String now = given.getOrDefault(field.path(), "");
      String none = field.mayStayEmpty() ? "-" : "?";
      rows.add(new Row(field.label(), now.isEmpty() ? none : now, column));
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
    if (question.fields().size() > 1) {
      question.fields().stream()
          .filter(field -> !field.choices().isEmpty())
          .map(QuestionField::choices)
          .distinct()
          .limit(LISTS_SHOWN)
          .forEach(choices -> meaning(choices, text));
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
    String more = question.fields().size() > 1 ? ", and so on" : "";
    text.paragraph(
        INDENT, "Stored in the design record as " + question.fields().get(0).path() + more + ".");
    text.paragraph(INDENT, "< back, q finish now, Ctrl-D skip, Ctrl-C quit.");
    return text.toString();
  }

  private static void meaning(List<AnswerChoice> choices, WrappingTextBuilder text) {
    int widest =
        choices.stream().mapToInt(it -> WrappingTextBuilder.width(it.value())).max().orElse(0);
    for (AnswerChoice choice : choices) {
      text.item(" ".repeat(INDENT + 2) + choice.value(), INDENT + widest + 4, choice.label());
    }
  }

  /** A recommendation with everything behind it. */
  public static String advice(Recommendation recommendation, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    text.paragraph(text.ink()::strong, INDENT, recommendation.choice());
    text.paragraph(INDENT, recommendation.because());
    recommendation
        .rejected()
        .forEach(other -> text.item("    not", INDENT + 4, other.what() + ": " + other.why()));
    text.item("    see", INDENT + 4, String.join("; ", recommendation.sources()));
    return text.toString();
  }

  /** What follows from an answer: what to do, and the first thing that was rejected. */
  public static String follows(List<Recommendation> all, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    int shown = 0;
    for (Recommendation recommendation : all) {
      if (shown < 3) {
        text.item(
            text.ink()::good,
            "    Recommended:",
            INDENT + 13,
            text.ink()::good,
            recommendation.choice());
        recommendation.rejected().stream()
            .findFirst()
            .ifPresent(
                other ->
                    text.item(
                        text.ink()::faint,
                        "    Rejected:",
                        INDENT + 13,
                        text.ink()::faint,
                        other.what() + ": " + other.why()));
      }
      shown++;
    }
    if (shown > 3) {
      text.paragraph(text.ink()::faint, INDENT, "and " + (shown - 3) + " more like it");
    }
    return text.toString();
  }

  /** How each aspect of the design stands, and what to revise. */
  public static String aspects(List<Aspect> aspects, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    text.blank();
    text.paragraph(text.ink()::strong, INDENT, "Design status");
    int widest = aspects.stream().mapToInt(it -> it.name().length()).max().orElse(0);
    for (Aspect it : aspects) {
      WrappingTextBuilder.Paint ink =
          switch (it.state()) {
            case KEEP -> text.ink()::good;
            case OPEN -> text.ink()::faint;
            case DISCARD, CRASH -> text.ink()::warn;
          };
      String state = String.format(Locale.ROOT, "    %-13s  ", word(it.state()));
      String name = String.format(Locale.ROOT, "%-" + widest + "s  ", it.name());
      text.item(
          ink,
          (state + name).stripTrailing(),
          state.length() + name.length(),
          WrappingTextBuilder.Paint.NONE,
          it.because());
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
        + proposal.filter(it -> it.length() <= 24).map(it -> "[" + it + "] ").orElse("")
        + "> ";
  }

  /** A remark between questions, such as why an answer was refused. */
  public static String remark(String text, ReportRequest request) {
    WrappingTextBuilder page = WrappingTextBuilder.of(request);
    page.paragraph(page.ink()::warn, INDENT, text);
    return page.toString();
  }

  /** A line of the conversation outside a question. */
  public static String plain(String text, ReportRequest request) {
    return WrappingTextBuilder.of(request).paragraph(2, text).toString();
  }
}
