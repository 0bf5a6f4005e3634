package godmode.templates.text;

import godmode.core.assembly.design.DecisionOrigin;
import godmode.core.assembly.design.DeclaredValues;
import godmode.core.judgment.promise.SystemTradeOff;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.requirement.ConsistencyRequirement;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.review.Verdict;
import godmode.templates.ReviewHeadline;
import godmode.templates.UntrustedTextEscaper;
import godmode.templates.ValueFormat;
import godmode.templates.failures.SummaryLines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The block at the end of a session, and the commit message that is suggested and never run. */
public final class SessionSummary {

  /** Matches paths of the design record such as {@code data.orders.reads}. */
  private static final String CONSISTENCY_PATHS = "data\\..*\\.reads|operations\\..*\\.consistency";

  /** The fields that people decide, with a pattern for their paths in the design record. */
  private static final List<Map.Entry<String, String>> FIELDS =
      List.of(
          Map.entry("topology", "system\\.topology"),
          Map.entry("CAP choice", "data\\..*\\.partition"),
          Map.entry("consistency", CONSISTENCY_PATHS),
          Map.entry("consensus", "consensus\\.protocol"),
          Map.entry("sharding", "sharding\\.strategy"),
          Map.entry("conflict resolution", "data\\..*\\.conflicts\\.strategy"));

  private static final String NO_LEVEL = "no level is required";

  private SessionSummary() {}

  /** The block. */
  public static String of(Review review, ReportRequest request) {
    ReviewHeadline headline = ReviewHeadline.of(review);
    String operations =
        headline.operations() == 0
            ? ""
            : " (" + ValueFormat.count(headline.operations(), "operation") + " documented)";
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    field(text, "DISTRIBUTED SYSTEM: " + headline.system());
    line(text, "Topology", headline.topology(), "Nodes", headline.nodes());
    // PACELC is an addition to the CAP choice, so it is left out if the files do not show it.
    String pacelc =
        hasValue(headline.pacelc()) && !headline.pacelc().equals(ReviewHeadline.UNKNOWN)
            ? " | PACELC: " + headline.pacelc()
            : "";
    field(
        text,
        "CAP choice: "
            + choice(headline.cap(), review)
            + noteOnPairs(headline.cap(), review)
            + pacelc);
    String level =
        ConsistencyRequirement.of(review)
            // If the decisions contradict each other, the summary says that instead of naming a
            // level.
            .filter(unused -> !headline.consistency().equals(ReviewHeadline.CONTRADICTION))
            .map(it -> phrase(it, review))
            .orElseGet(() -> withoutLevel(headline, review));
    field(text, "Consistency: " + level + operations);
    line(text, "Consensus", headline.consensus(), "Quorum", headline.quorum());
    line(text, "Sharding", headline.sharding(), "Partition key", headline.partitionKey());
    line(text, "Conflict resolution", headline.conflicts(), /* suffix= */ "");
    line(text, "Leader election", headline.leader(), "Fencing", headline.fencing());
    text.raw(
        "Verdict: "
            + painted(review, text.ink())
            + " ("
            + headline.passed()
            + "/"
            + headline.applicable()
            + " checks)");
    if (request.isCapOnly() && review.verdict() != Verdict.SOUND) {
      text.paragraph(
          text.ink()::faint,
          2,
          "This grades a full review, with topics that --cap does not ask about.");
    }
    if (!request.artifacts().isEmpty()) {
      field(text, "Artifacts: " + String.join(", ", folderSummaries(request.artifacts())));
    }
    List<String> proposals = new ArrayList<>(proposals(review.declared()));
    // The summary shows no consistency level in this case, so there is none to attribute to a
    // proposal.
    if (!hasValue(headline.consistency())) {
      proposals.remove("consistency");
    }
    if (SystemTradeOff.of(review).isPresent()) {
      proposals.remove("CAP choice");
    }
    if (!proposals.isEmpty()) {
      text.paragraph(
          text.ink()::faint, 0, "From accepted proposals: " + String.join(", ", proposals));
    }
    return text.toString();
  }

  /** A level that only Enter recorded describes the stores, and is not called a need. */
  private static String phrase(ConsistencyRequirement level, Review review) {
    if (isLevelStated(review.declared())) {
      return level.phrase();
    }
    return switch (level.status()) {
      case MET -> level.phrase() + " today; " + NO_LEVEL;
      case BROKEN, AT_RISK -> level.needed() + " expected, eventual provided";
      case UNKNOWN, NOT_CHECKED -> NO_LEVEL;
    };
  }

  private static boolean isLevelStated(DeclaredValues declared) {
    return declared.all().keySet().stream()
        .anyMatch(
            path ->
                path.matches(CONSISTENCY_PATHS)
                    && DecisionOrigin.of(declared, path) != DecisionOrigin.PROPOSAL);
  }

  /** A line of the block, whose continuation is indented. */
  private static void field(WrappingTextBuilder output, String text) {
    String[] words = text.split(" ", 2);
    output.item(words[0], 2, words[1]);
  }

  /**
   * Returns the text for a review without a required consistency level. It stays as the headline
   * has it while a question about the level is open or the headline has a value, such as
   * "contradiction".
   */
  private static String withoutLevel(ReviewHeadline headline, Review review) {
    boolean isOpen = review.open().stream().anyMatch(it -> it.path().matches(CONSISTENCY_PATHS));
    return isOpen || hasValue(headline.consistency()) ? headline.consistency() : NO_LEVEL;
  }

  /** The fields of the summary that rest on a proposal which was accepted as it was. */
  private static List<String> proposals(DeclaredValues declared) {
    return FIELDS.stream()
        .filter(
            field ->
                declared.all().keySet().stream()
                    .anyMatch(
                        path ->
                            path.matches(field.getValue())
                                && DecisionOrigin.of(declared, path) == DecisionOrigin.PROPOSAL))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static void line(WrappingTextBuilder text, String label, String value, String suffix) {
    if (hasValue(value)) {
      field(text, label + ": " + value + suffix);
    }
  }

  /** Two values on one line; what nobody decided, or what does not apply, is left out. */
  private static void line(
      WrappingTextBuilder text,
      String firstLabel,
      String firstValue,
      String secondLabel,
      String secondValue) {
    List<String> parts = new ArrayList<>();
    if (hasValue(firstValue)) {
      parts.add(firstLabel + ": " + firstValue);
    }
    if (hasValue(secondValue)) {
      parts.add(secondLabel + ": " + secondValue);
    }
    if (!parts.isEmpty()) {
      field(text, String.join(" | ", parts));
    }
  }

  private static boolean hasValue(String value) {
    return !value.equals(ReviewHeadline.NOT_DECIDED) && !value.equals(ReviewHeadline.NONE);
  }

  /**
   * What was written, and what to do now: the files one by one, the commit that is suggested and
   * never run, and the next command.
   *
   * @param isDryRun whether the files would be written, and are not
   */
  public static String next(Review review, ReportRequest request, boolean isDryRun) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    text.paragraph(0, isDryRun ? "Files that would be written:" : "Files written:");
    request.artifacts().forEach(path -> text.line("  " + UntrustedTextEscaper.line(path)));
    if (!isDryRun) {
      List<String> folders =
          request.artifacts().stream()
              .map(path -> path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : path)
              .distinct()
              .toList();
      text.blank().paragraph(0, request.isCapOnly() ? "To commit them:" : "Next:");
      text.line("  git add " + String.join(" ", outermost(folders)));
      text.line("  git commit -m " + quoted(commitMessage(review)));
      if (!request.isCapOnly()) {
        text.line("  godmode check");
      }
    }
    return text.toString();
  }

  private static List<String> outermost(List<String> folders) {
    return folders.stream()
        .filter(folder -> folders.stream().noneMatch(other -> folder.startsWith(other + "/")))
        .toList();
  }

  private static String quoted(String message) {
    // Escapes the four characters that a shell interprets between double quotes.
    return "\"" + message.replaceAll("([\"\\\\$`])", "\\\\$1") + "\"";
  }

  /** Says where the table of pairs differs from the recorded choice, or leaves a choice open. */
  private static String noteOnPairs(String cap, Review review) {
    SystemTradeOff table = SystemTradeOff.ofPairs(review.shownDesign());
    if (table.cap().filter(it -> !it.equals(cap)).isPresent()) {
      return " (today: " + table.cap().orElseThrow() + ")";
    }
    if (table.inconsistent() > 0) {
      return " ("
          + ValueFormat.count(table.inconsistent(), "pair")
          + " can fail requests and still disagree for good)";
    }
    if (table.unknown() == 0 || (table.cap().isEmpty() && !cap.equals(ReviewHeadline.UNKNOWN))) {
      return "";
    }
    return (table.cap().isPresent() ? " (unknown for " : " (answers are missing for ")
        + ValueFormat.count(table.unknown(), "pair")
        + ")";
  }

  /** Returns the CAP choice, or the reason why there is none. */
  private static String choice(String cap, Review review) {
    if (cap.equals(ReviewHeadline.UNKNOWN)
        && SystemTradeOff.ofPairs(review.shownDesign()).inconsistent() > 0) {
      return "neither";
    }
    if (!cap.equals(ReviewHeadline.NONE)) {
      return cap;
    }
    // The trade-off is present if it was computed from the pairs; otherwise only the
    // stores were considered.
    return SystemTradeOff.of(review).isPresent()
        ? "not applicable (nothing is kept twice)"
        : "none for the stores (no replicas)";
  }

  /** Each folder once, with the number of its files. */
  private static List<String> folderSummaries(List<String> paths) {
    Map<String, Integer> fileCountsByFolder = new LinkedHashMap<>();
    for (String path : paths) {
      fileCountsByFolder.merge(path.substring(0, path.lastIndexOf('/') + 1), 1, Integer::sum);
    }
    return fileCountsByFolder.entrySet().stream()
        .map(folder -> folder.getKey() + " (" + ValueFormat.count(folder.getValue(), "file") + ")")
        .toList();
  }

  /** The words of the verdict in its color. */
  static String painted(Review review, TextColors colors) {
    String words =
        SummaryLines.isSoundOnlyByDefault(review)
            ? (review.findings().isEmpty() ? "No findings" : "No errors")
            : UntrustedTextEscaper.line(review.verdictWords());
    // A defect of this program withholds the verdict.
    if (review.isDefective()) {
      return colors.bad(words);
    }
    return switch (review.verdict()) {
      case SOUND -> colors.good(words);
      case NEEDS_REVISION -> colors.bad(words);
      case OPEN_QUESTIONS, INCOMPLETE -> colors.warn(words);
    };
  }

  /**
   * {@code distributed: <system> -- <consistency>, <consensus>, <n> shards, <verdict>}; what is not
   * decided or does not apply is left out, and so is a verdict that is not final.
   */
  public static String commitMessage(Review review) {
    ReviewHeadline headline = ReviewHeadline.of(review);
    String decided =
        Stream.of(
                // A level is named only if somebody stated it and the system meets it.
                ConsistencyRequirement.of(review)
                        .filter(
                            it ->
                                it.status() == Requirement.Status.MET
                                    && isLevelStated(review.declared()))
                        .isPresent()
                    ? headline.consistency()
                    : ReviewHeadline.NONE,
                headline.consensus(),
                shards(headline.shards()),
                /* Only SOUND is final. */ review.verdict() == Verdict.SOUND
                    ? headline.verdict()
                    : ReviewHeadline.NONE)
            .filter(SessionSummary::hasValue)
            .collect(Collectors.joining(", "));
    return UntrustedTextEscaper.line(
        "distributed: " + headline.system() + (decided.isEmpty() ? "" : " -- " + decided));
  }

  private static String shards(String shardCount) {
    if (shardCount.equals(ReviewHeadline.NONE)) {
      return shardCount;
    }
    return shardCount + (shardCount.equals("1") ? " shard" : " shards");
  }
}
