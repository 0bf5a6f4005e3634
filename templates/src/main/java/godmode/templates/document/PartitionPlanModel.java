package godmode.templates.document;

import godmode.core.review.Finding;
import godmode.core.review.PassedModelCheck;
import godmode.core.review.Review;
import godmode.core.review.Severity;
import godmode.core.wording.GuaranteePhrases;
import godmode.interview.advice.Experiment;
import godmode.templates.DataClass;
import godmode.templates.ReplayCommands;
import godmode.templates.chaos.ChaosFiles;
import godmode.templates.diagram.SequenceDiagram;
import godmode.templates.document.Table.Cell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the partition plan prints.
 *
 * @param plan the phases that people described
 * @param data what each class of data does during a partition
 * @param stories how findings come about, each rule once
 * @param verified what no order of events within the limits violates
 * @param planned experiments of the design record
 * @param suggested further ones, for which scripts can be written
 */
public record PartitionPlanModel(
    DocumentInputs.Heading head,
    Table plan,
    Table data,
    Table scenarios,
    List<CounterexampleView> stories,
    Table verified,
    Table planned,
    Table suggested,
    DocumentInputs.Concerns concerns) {

  /**
   * A counterexample.
   *
   * @param command shows the same again
   */
  public record CounterexampleView(String claim, String diagram, String command) {}

  static PartitionPlanModel of(DocumentInputs from) {
    Review review = from.review();
    return new PartitionPlanModel(
        from.heading(),
        from.declared().plan(),
        data(review),
        new StoreRunbookSections(review, from.up()).partitions(),
        stories(review),
        verified(review),
        from.declared().experiments(),
        suggested(review),
        from.concerns());
  }

  private static Table data(Review review) {
    Table table = Table.of("data", "during a partition", "conflicts");
    for (DataClass data : DataClass.of(review)) {
      GuaranteePhrases words = new GuaranteePhrases(data.guarantee());
      if (!words.partitioned().isEmpty()) {
        table.row(Cell.of(data.name()), words.partitioned(), words.conflicts());
      }
    }
    return table;
  }

  private static List<CounterexampleView> stories(Review review) {
    Set<String> told = new HashSet<>();
    List<CounterexampleView> stories = new ArrayList<>();
    for (Finding finding : review.findings()) {
      finding
          .counterexample()
          .filter(how -> finding.severity() != Severity.INFO && told.add(finding.rule()))
          .ifPresent(
              how ->
                  stories.add(
                      new CounterexampleView(
                          how.claim(),
                          SequenceDiagram.of(how),
                          ReplayCommands.again(finding, how))));
    }
    return stories;
  }

  /**
   * A model looks at one rule; what holds in it is no guarantee of a store that violates others.
   */
  private static Table verified(Review review) {
    Set<String> violated = new HashSet<>();
    for (Finding finding : review.findings()) {
      violated.add(finding.subject());
      violated.add(finding.component());
    }
    Table table = Table.of("guarantee", "checked with");
    for (PassedModelCheck tried : review.modelChecks()) {
      if (tried.complete()
          && !violated.contains(tried.subject())
          && !violated.contains(tried.component())) {
        table.row(Cell.of(tried.claim()), String.join(", ", tried.bounds()));
      }
    }
    return table;
  }

  private static List<String> names(Review review) {
    return review.declared().keys("experiments").stream()
        .flatMap(key -> review.declared().text("experiments." + key + ".name").stream())
        .toList();
  }

  private static Table suggested(Review review) {
    Table table = Table.of("experiment", "duration", "observe", "expected result", "warning");
    List<String> planned = names(review);
    for (ChaosFiles.Named named : ChaosFiles.experiments(review)) {
      Experiment it = named.experiment();
      if (!planned.contains(it.name())) {
        table.row(
            Cell.of(it.name()),
            it.duration(),
            it.observe(),
            it.mustHold(),
            it.warning().orElse(""));
      }
    }
    return table;
  }
}
