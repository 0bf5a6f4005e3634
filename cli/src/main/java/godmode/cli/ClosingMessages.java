package godmode.cli;

import godmode.core.design.DesignRecordKey;
import godmode.core.fact.Attributes;
import godmode.core.report.ExitReason;
import godmode.core.report.ReportRequest;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.engine.interview.SessionFiles;
import godmode.patterns.CodeGenerator;
import godmode.patterns.PatternRegistry;
import godmode.patterns.PatternSelector;
import godmode.templates.UntrustedTextEscaper;
import godmode.templates.code.Theme;
import godmode.templates.text.NewDesignSummaryText;
import godmode.templates.text.SessionSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last lines of a run: what to do after files were written, or what {@code --check} found. */
final class ClosingMessages {
  private ClosingMessages() {}

  /** The written files and the next commands. A plan ends with its settings and manifests. */
  static String next(Review review, ReportRequest request, boolean dry) {
    return SessionSummary.next(review, request, dry)
        + NewDesignSummaryText.of(review, generateCommands(review), request);
  }

  /** For each planned cluster of a size that can be generated, a pattern for Kubernetes. */
  private static List<String> generateCommands(Review review) {
    List<String> commands = new ArrayList<>();
    for (ReviewedStore store : ReviewedStore.all(review.designs())) {
      int members = store.analysis().members().value().orElse(1);
      if (store.isPlanned()) {
        String zones = store.cluster().fact(Attributes.ZONE_SPREAD).isAbsent() ? "" : " --zones 3";
        pattern(review, store.id())
            .filter(unused -> CodeGenerator.isMembership(members))
            .ifPresent(
                name -> commands.add("godmode generate " + name + " --members " + members + zones));
      }
    }
    return commands;
  }

  private static Optional<String> pattern(Review review, String store) {
    return PatternSelector.of(review.declared()).followed(PatternRegistry.onClassPath()).stream()
        .filter(it -> it.path().equals(DesignRecordKey.of(Attributes.TECHNOLOGY.record(), store)))
        .flatMap(it -> it.patterns().stream())
        .filter(it -> it.theme() == Theme.DEPLOYMENT && !it.name().endsWith("-compose"))
        .map(it -> it.name())
        .min(Comparator.comparing(name -> !name.endsWith("-kubernetes")));
  }

  /**
   * The result of {@code --check}.
   *
   * @param arguments of this run
   */
  static String check(SessionFiles.Checked checked, List<String> arguments, RunOutcome outcome) {
    List<String> stale = checked.stale();
    List<String> changing =
        Stream.concat(stale.stream(), checked.inOlderFormat().stream()).toList();
    StringBuilder text = new StringBuilder();
    text.append(listed("Out of date:", stale));
    text.append(listed("Written in an older format, and not compared:", checked.inOlderFormat()));
    if (changing.isEmpty()) {
      text.append("The documents are up to date.\n");
    } else {
      text.append("Rewrite ")
          .append(changing.size() == 1 ? "it" : "them")
          .append(" with:\n  ")
          .append(rewrite(changing, arguments, outcome.asked().isEmpty()))
          .append('\n');
    }
    ExitReason exit = outcome.reason();
    // Outdated files explain an exit code of 1 themselves; findings do not.
    if (exit.code() != 0 && (stale.isEmpty() || exit.shown())) {
      text.append("Exit code ")
          .append(exit.code())
          .append(": ")
          .append(exit.why())
          .append("; add --explain to list them.\n");
    }
    return text.toString();
  }

  private static String listed(String heading, List<String> paths) {
    return paths.isEmpty()
        ? ""
        : paths.stream()
            .map(path -> "  " + UntrustedTextEscaper.line(path) + "\n")
            .collect(Collectors.joining("", heading + "\n", ""));
  }

  /** Any part updates all existing documents; naming one avoids creating the others. */
  private static String rewrite(List<String> stale, List<String> arguments, boolean whole) {
    List<String> words = new ArrayList<>(arguments);
    words.removeAll(List.of("--check", "--no-input"));
    if (whole && stale.stream().noneMatch(path -> path.endsWith("-architecture.md"))) {
      Stream.of(
              Map.entry("-cap-analysis.md", "--cap"),
              Map.entry("-partition-plan.md", "--partition"),
              Map.entry("-sharding.md", "--shard"))
          .filter(kind -> stale.stream().anyMatch(path -> path.endsWith(kind.getKey())))
          .findFirst()
          .ifPresent(kind -> words.add(kind.getValue()));
    }
    words.add("--no-input");
    return words.stream()
        .map(
            word ->
                word.matches("[\\w./=,:-]+")
                    ? word
                    : "'" + UntrustedTextEscaper.line(word).replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" ", "godmode ", ""));
  }
}
