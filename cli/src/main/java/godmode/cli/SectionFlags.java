package godmode.cli;

import godmode.core.judgment.report.ReviewSection;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** One flag for each part of a design. */
final class SectionFlags {
  @Option(
      names = "--cap",
      description = "Write one page on what failures do, and check it against your needs.")
  private boolean cap;

  @Option(
      names = "--consensus",
      description = "Decide the consensus protocol and its configuration.")
  private boolean consensus;

  @Option(names = "--lock", description = "Design distributed locks.")
  private boolean lock;

  @Option(names = "--shard", description = "Decide whether and how to shard the data.")
  private boolean shard;

  @Option(
      names = "--consistency",
      description = "Design eventual consistency and conflict resolution.")
  private boolean consistency;

  @Option(names = "--leader", description = "Design leader election.")
  private boolean leader;

  @Option(
      names = "--partition",
      description = "Plan for before, during and after a network partition.")
  private boolean partition;

  @Option(names = "--topology", description = "Print the detected topology.")
  private boolean topology;

  @Option(
      names = "--failures",
      description = "Show the greatest risks, and what users and stores lose when something fails.")
  private boolean failures;

  @Option(names = "--validate", description = "Check the repository and its design record, for CI.")
  private boolean validate;

  List<ReviewSection> asked() {
    List<ReviewSection> sections = new ArrayList<>();
    add(sections, cap, ReviewSection.CAP);
    add(sections, consensus, ReviewSection.CONSENSUS);
    add(sections, lock, ReviewSection.LOCK);
    add(sections, shard, ReviewSection.SHARD);
    add(sections, consistency, ReviewSection.CONSISTENCY);
    add(sections, leader, ReviewSection.LEADER);
    add(sections, partition, ReviewSection.PARTITION);
    add(sections, topology, ReviewSection.TOPOLOGY);
    add(sections, failures, ReviewSection.FAILURES);
    add(sections, validate, ReviewSection.VALIDATE);
    return sections;
  }

  private static void add(
      List<ReviewSection> sections, boolean isRequested, ReviewSection section) {
    if (isRequested) {
      sections.add(section);
    }
  }
}
