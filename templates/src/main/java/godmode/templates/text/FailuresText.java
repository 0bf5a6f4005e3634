package godmode.templates.text;

import godmode.core.evidence.Environment;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.FaultWords;
import godmode.core.failure.StoreAnalysis;
import godmode.core.report.ReportRequest;
import godmode.core.review.MainDeployment;
import godmode.core.review.Review;
import godmode.core.wording.OutcomeLabel;
import godmode.templates.UntrustedTextEscaper;
import godmode.templates.ValueFormat;
import godmode.templates.failures.FailureTable;
import godmode.templates.failures.OutcomeReasons;
import godmode.templates.failures.ReportedRisks;
import godmode.templates.failures.ShownSystem;
import godmode.templates.failures.SummaryLines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints the failure analysis for a terminal: the risks, their impact on users, the table of stores
 * and faults, and the reasons for its cells.
 */
final class FailuresText {
  private static final String CORNER_TITLE = "What happens when";
  private static final String MEMBER_COUNT_SYMBOL = "(n)";
  private static final int COLUMN_GAP = 2;
  private static final int INDENT = 4;

  /** Wider lists of names go below their row, so that cells stay near the names. */
  private static final int FOLDED_WIDTH_MAX = 32;

  /** Limits that --explain lifts. */
  private static final int NAMES_MAX = 8;

  private static final int ROW_NAMES_MAX = 4;
  private static final int ROWS_MAX = 12;

  /**
   * The last line of the output at which the reasons of another store may start. Further reasons
   * would push the risks off a screen of 40 lines.
   */
  private static final int REASONS_UNTIL_LINE = 33;

  private final FailureTable table;
  private final WrappingTextBuilder output;

  /** Whether {@code --explain} was given, which asks for the complete report. */
  private final boolean isExplained;

  private final List<Integer> columnWidths;

  /** The width of the first column, which holds the names of the stores. */
  private final int nameWidth;

  private FailuresText(FailureTable table, WrappingTextBuilder text, boolean isExplained) {
    this.table = table;
    this.output = text;
    this.isExplained = isExplained;
    this.columnWidths = IntStream.range(0, table.columns().size()).mapToObj(this::width).toList();
    int availableNameWidth =
        text.columns() - columnWidths.stream().mapToInt(width -> width + COLUMN_GAP).sum();
    int longestLabelWidth =
        rows()
            .mapToInt(
                row ->
                    WrappingTextBuilder.width(
                        UntrustedTextEscaper.line(
                            label(row, Math.min(availableNameWidth, FOLDED_WIDTH_MAX)))))
            // A wider label gets a line of its own.
            .filter(width -> width <= availableNameWidth)
            .max()
            .orElse(0);
    this.nameWidth =
        Math.max(
            0, Math.min(availableNameWidth, Math.max(CORNER_TITLE.length(), longestLabelWidth)));
  }

  static void print(
      Review review,
      ShownSystem system,
      ReportedRisks risks,
      ReportRequest request,
      WrappingTextBuilder text) {
    printDeploymentChoice(review, system, text);
    RisksText.print(risks, request.explained(), text);
    ImpactText.print(system, request.explained(), text.separated());
    printStores(review, risks, request, text);
    DeliveriesText.print(system, request.explained(), text);
    if (request.explained()) {
      ImpactText.backups(system, text);
    }
  }

  /** Which of several deployments the report opens with, and why. */
  private static void printDeploymentChoice(
      Review review, ShownSystem system, WrappingTextBuilder text) {
    // A single deployment leaves nothing to choose.
    if (system.isOnly()) {
      return;
    }
    Environment shownEnvironment = system.analysis().environment();
    String choice =
        review
            .mainDeployment()
            .map(it -> "The main deployment is " + shownEnvironment + ", because " + it.because())
            .orElse(
                "No deployment is known to be the main one; risks are shown for "
                    + shownEnvironment);
    text.paragraph(0, choice + ". Choose another with --env.").blank();
  }

  private static void printStores(
      Review review, ReportedRisks risks, ReportRequest request, WrappingTextBuilder text) {
    Map<Environment, List<StoreAnalysis>> deployments = FailureTable.byDeployment(review);
    Optional<MainDeployment> main = FailureTable.mainAmong(deployments, review);
    // Without --explain, the table covers the main deployment, and the others get a summary each.
    boolean showsOnlyMain = main.isPresent() && !request.explained();
    List<StoreAnalysis> shownStores =
        showsOnlyMain
            ? Objects.requireNonNull(deployments.remove(main.get().environment()))
            : review.failures();
    FailureTable table = FailureTable.of(shownStores, request.explained());
    if (!table.sections().isEmpty()) {
      new FailuresText(table, text, request.explained()).print(risks);
    }
    if (showsOnlyMain) {
      otherDeployments(deployments, text);
    }
  }

  private static void otherDeployments(
      Map<Environment, List<StoreAnalysis>> deployments, WrappingTextBuilder text) {
    text.separated().heading("Other deployments");
    deployments.entrySet().stream()
        // Deployments for development come last.
        .sorted(Comparator.comparing(it -> it.getKey().isForDevelopment()))
        .limit(NAMES_MAX)
        .forEach(it -> text.item("", 4, SummaryLines.of(it.getKey(), it.getValue())));
    if (deployments.size() > NAMES_MAX) {
      text.paragraph(
          text.ink()::faint, 2, "and " + (deployments.size() - NAMES_MAX) + " more; see --explain");
    }
    text.blank();
  }

  private void print(ReportedRisks risks) {
    header();
    List<FailureTable.Section> hiddenSections = new ArrayList<>();
    int printedRows = 0;
    for (FailureTable.Section section : table.sections()) {
      // A section has no rows if all its stores have the same outcomes in an earlier one. A note
      // below names such sections, and those beyond the limit.
      if (printedRows >= ROWS_MAX && !isExplained && !section.rows().isEmpty()) {
        hiddenSections.add(section);
      } else if (!section.rows().isEmpty()) {
        section(section);
        printedRows += section.rows().size();
      }
    }
    output.blank();
    legend();
    output.separated();
    List<OutcomeReasons> reasons = OutcomeReasons.of(table, isExplained);
    // The short report leaves out the reasons that its list of risks already states.
    printReasons(
        isExplained
            ? reasons
            : OutcomeReasons.besides(risks.shown(/* complete= */ false), reasons));
    table.notes().forEach(note -> output.paragraph(0, note));
    printOmissionNote(
        "Environments with other outcomes, shown with --explain: %s.",
        environments(hiddenSections.stream()));
    printOmissionNote(
        "Environments without outcomes of their own: %s.",
        environments(table.sections().stream().filter(it -> it.rows().isEmpty())));
    printOmissionNote(
        "Environments for development, shown with --explain: %s.",
        table.omitted().stream().map(Environment::name));
    printOmissionNote(
        "No outcome is known for %s; --explain names the missing facts.",
        table.unknown().stream().map(StoreAnalysis::component));
  }

  private static Stream<String> environments(Stream<FailureTable.Section> sections) {
    return sections.flatMap(it -> it.environments().stream()).map(Environment::name);
  }

  private void printOmissionNote(String sentence, Stream<String> names) {
    String list = names(names.toList());
    if (!list.isEmpty()) {
      output.paragraph(output.ink()::faint, 0, sentence.replace("%s", list));
    }
  }

  private void legend() {
    List<OutcomeLabel> labels = table.legend();
    int column =
        Math.max(
                MEMBER_COUNT_SYMBOL.length(),
                labels.stream().mapToInt(it -> it.text().length()).max().orElse(0))
            + COLUMN_GAP;
    if (rows().anyMatch(row -> row.members().isPresent())) {
      output.item(
          WrappingTextBuilder.Paint.NONE,
          MEMBER_COUNT_SYMBOL,
          column,
          output.ink()::faint,
          "number of members");
    }
    labels.forEach(
        it -> output.item(paint(it), it.text(), column, output.ink()::faint, it.meaning()));
  }

  private Stream<FailureTable.Row> rows() {
    return table.sections().stream().flatMap(section -> section.rows().stream());
  }

  private int width(int column) {
    FaultWords heading = table.columns().get(column);
    return Stream.concat(
            Stream.of(heading.subject(), heading.verb()),
            rows().map(row -> row.cells().get(column).text()))
        .mapToInt(String::length)
        .max()
        .orElseThrow();
  }

  private void header() {
    boolean titleFitsCorner = nameWidth >= CORNER_TITLE.length();
    if (!titleFitsCorner) {
      output.heading(CORNER_TITLE);
    }
    headerLine(titleFitsCorner ? CORNER_TITLE : "", FaultWords::subject);
    headerLine("", FaultWords::verb);
  }

  private void headerLine(String corner, Function<FaultWords, String> headingPart) {
    StringBuilder line = new StringBuilder(WrappingTextBuilder.cell(corner, nameWidth));
    for (int i = 0; i < columnWidths.size(); i++) {
      line.append(" ".repeat(COLUMN_GAP))
          .append(
              WrappingTextBuilder.cell(
                  headingPart.apply(table.columns().get(i)), columnWidths.get(i)));
    }
    output.heading(line.toString().stripTrailing());
  }

  private void section(FailureTable.Section section) {
    // Sections need a title only if some file names an environment.
    if (table.namesEnvironments()) {
      output.append(section.equals(table.sections().get(0)) ? "" : "\n");
      output.paragraph(
          output.ink()::strong,
          0,
          "In " + names(section.environments().stream().map(Environment::name).toList()));
    }
    section.rows().forEach(this::row);
    // "Repeated" counts the further stores that have the same row in an earlier section.
    if (section.repeated() > 0) {
      output.paragraph(
          output.ink()::faint,
          0,
          "and " + ValueFormat.count(section.repeated(), "store") + " as above");
    }
  }

  /** Whether a row shows the number of its stores, and their names below it. */
  private static boolean showsStoreCount(FailureTable.Row row, int availableWidth) {
    return row.names().size() > 1
        // size() is the suffix with the number of members, such as " (3)".
        && WrappingTextBuilder.width(String.join(", ", row.names()) + row.size()) > availableWidth;
  }

  private static String label(FailureTable.Row row, int availableWidth) {
    return (showsStoreCount(row, availableWidth)
            ? row.names().size() + " stores"
            : String.join(", ", row.names()))
        + row.size();
  }

  private void row(FailureTable.Row row) {
    String label = UntrustedTextEscaper.line(label(row, nameWidth));
    if (WrappingTextBuilder.width(label) > nameWidth) {
      output.line(label);
      label = "";
    }
    StringBuilder line = new StringBuilder(label);
    int padding = nameWidth - WrappingTextBuilder.width(label);
    for (int i = 0; i < columnWidths.size(); i++) {
      OutcomeLabel cell = row.cells().get(i);
      line.append(" ".repeat(padding + COLUMN_GAP)).append(paint(cell).on(cell.text()));
      padding = columnWidths.get(i) - cell.text().length();
    }
    output.raw(line.toString());
    if (showsStoreCount(row, nameWidth)) {
      output.paragraph(output.ink()::faint, 2, names(row.names(), ROW_NAMES_MAX));
    }
  }

  private void printReasons(List<OutcomeReasons> reasonsOfStores) {
    int shownCount = 0;
    for (OutcomeReasons store : reasonsOfStores) {
      if (!isExplained && output.toString().lines().count() > REASONS_UNTIL_LINE) {
        break;
      }
      shownCount++;
      output.item(
          output.ink()::strong,
          store.store(),
          2,
          output.ink()::faint,
          store.environments().isEmpty() ? "" : "in " + store.environments());
      // Each location is cited only once for a store.
      Set<SourceLocation> citedLocations = new HashSet<>();
      store.reasons().forEach(reason -> reason(reason, citedLocations));
      printNames("affects", isExplained ? store.affects() : List.of());
      printNames("same for", store.alike());
      output.blank();
    }
    if (shownCount < reasonsOfStores.size()) {
      int hiddenStoreCount =
          // An entry stands for its own store and for those with the same reasons ("alike").
          reasonsOfStores.subList(shownCount, reasonsOfStores.size()).stream()
              .mapToInt(it -> 1 + it.alike().size())
              .sum();
      output.paragraph(
          output.ink()::faint,
          0,
          "Use --explain to see the reasons for "
              + ValueFormat.count(hiddenStoreCount, shownCount == 0 ? "store" : "more store")
              + ".");
    }
  }

  private void reason(OutcomeReasons.Reason reason, Set<SourceLocation> citedLocations) {
    output.item(
        output.ink()::faint,
        "  " + String.join(", ", reason.faults()) + ":",
        INDENT,
        WrappingTextBuilder.Paint.NONE,
        reason.because()
            + reason.at().filter(citedLocations::add).map(at -> " (" + at + ")").orElse(""));
  }

  private void printNames(String label, List<String> names) {
    if (!names.isEmpty()) {
      output.item(
          output.ink()::faint,
          "  " + label + ":",
          INDENT,
          WrappingTextBuilder.Paint.NONE,
          names(names));
    }
  }

  private String names(List<String> names) {
    return names(names, NAMES_MAX);
  }

  private String names(List<String> names, int max) {
    // One extra name is shown, because "and 1 more" would save no space.
    return isExplained || names.size() <= max + 1
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, max)) + " and " + (names.size() - max) + " more";
  }

  private WrappingTextBuilder.Paint paint(OutcomeLabel label) {
    TextColors colors = output.ink();
    return switch (label.mood()) {
      case "bad" -> colors::bad;
      case "warning" -> colors::warn;
      case "good" -> colors::good;
      default -> colors::faint;
    };
  }
}
