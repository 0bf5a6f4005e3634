package godmode.templates.document;

import godmode.core.assembly.design.BusinessOperation;
import godmode.core.assembly.design.DecisionOrigin;
import godmode.core.assembly.design.DeclaredValues;
import godmode.core.assembly.design.DesignRecordKey;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.ComponentType;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.wording.GuaranteePhrases;
import godmode.templates.DataClass;
import godmode.templates.UntrustedTextEscaper;
import godmode.templates.document.Table.Cell;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the table of all decisions in the design record. Proposals that were accepted without a
 * reason are left out.
 */
final class DecisionRows {

  private static final int STORES_SHOWN = 6;

  /** The fields under {@code data.NAME} in the design record that a row about data reports. */
  private static final List<String> DATA_FIELDS =
      List.of("partition", "reads", "survives", "rpo", "disposable");

  private final DocumentInputs inputs;
  private final Review review;
  private final DeclaredValues declared;
  private final String pathToRoot;
  private final Table table = Table.of("about", "decision", "reason");

  private DecisionRows(Review review, DocumentInputs inputs) {
    this.review = review;
    this.declared = review.declared();
    this.inputs = inputs;
    this.pathToRoot = inputs.up();
  }

  static Table of(Review review, DocumentInputs inputs) {
    DecisionRows decisions = new DecisionRows(review, inputs);
    DataClass.of(review).forEach(decisions::addDataRow);
    review.design().operations().forEach(decisions::addOperationRow);
    Decisions.of(review, inputs.up()).forEach(decisions::addDecisionRow);
    review.declared().keys("map").forEach(decisions::addCorrectionRow);
    return decisions.table;
  }

  /** A decision that another document holds gets only a link. */
  private void addDecisionRow(Decision decision) {
    String slug = decision.slug();
    if (decision.status() != Decision.Status.ACCEPTED) {
      return;
    }
    if (inputs.decisionPages().contains(slug)) {
      addLink(decision, "its own page", DecisionRecords.FOLDER, slug);
    } else if (slug.equals(Decisions.SHARDING) && inputs.has(Document.Kind.SHARDING)) {
      addLink(decision, "the sharding document", "", Document.Kind.SHARDING.word());
    } else if (slug.equals(Decisions.SURVIVAL)
        && inputs.has(Document.Kind.CAP_ANALYSIS)
        && isStated("survives.failures")
        && decision.because().isEmpty()) {
      addLink(decision, "the summary", "", Document.Kind.CAP_ANALYSIS.word());
    } else if (!Decisions.isAboutData(decision)) {
      table.row(
          Cell.linked(decision.title(), decision.at()),
          decision.chosen() + ".",
          decision.because());
    }
  }

  private void addLink(Decision decision, String title, String folder, String suffix) {
    String href =
        folder + inputs.heading().link() + "-" + UntrustedTextEscaper.link(suffix) + ".md";
    table.row(
        List.of(
            Cell.linked(decision.title(), decision.at()),
            new Cell("See " + title + ".", href, /* isCode= */ false),
            Cell.of("")));
  }

  private boolean isStated(String path) {
    return declared.has(path) && DecisionOrigin.of(declared, path) != DecisionOrigin.PROPOSAL;
  }

  /** Adds the row of a class of data, which is a named group of stores with the same guarantees. */
  private void addDataRow(DataClass data) {
    String path = DesignRecordKey.of("data.*.", data.name());
    List<String> parts = new ArrayList<>();
    GuaranteePhrases phrases = new GuaranteePhrases(data.guarantee());
    // The CAP analysis has the reason, and all decisions but those on reads and conflicts.
    boolean isOnPage = inputs.has(Document.Kind.CAP_ANALYSIS) && !data.stores().isEmpty();
    // cap() is CP or AP. It is empty for a single copy, which a partition cannot split.
    boolean hasPartitionDecision =
        data.cap().isPresent() && isStated(path + "partition") && !isOnPage;
    if (hasPartitionDecision) {
      parts.add(phrases.choice() + ": " + phrases.partitioned());
    }
    boolean isBroker =
        data.stores().stream()
            .flatMap(it -> TableCells.cluster(review, it).stream())
            .anyMatch(store -> store.type() == ComponentType.BROKER);
    // The freshness of reads means nothing for a message broker.
    if (isStated(path + "reads") && !isBroker) {
      parts.add("reads " + phrases.reads());
    }
    if (!phrases.conflicts().isEmpty()) {
      parts.add("in a conflict, " + phrases.conflicts());
    }
    if (!isOnPage) {
      addTolerances(path, parts);
    }
    // Data that no store holds yet is shown under its own name.
    String name =
        data.stores().isEmpty() ? data.name() : SharedPhrases.some(data.stores(), STORES_SHOWN);
    addRow(
        name,
        parts,
        isOnPage ? "" : data.because(),
        DATA_FIELDS.stream().map(it -> path + it).toList());
  }

  private void addTolerances(String path, List<String> parts) {
    declared
        .text(path + "survives")
        .map(
            failureCount ->
                failureCount.equals("0")
                    ? "an outage is acceptable"
                    : "must tolerate "
                        + failureCount
                        + (failureCount.equals("1") ? " failure" : " failures"))
        .or(
            () ->
                declared
                    .text(path + "partition")
                    .filter("single-copy"::equals)
                    .map(it -> "one copy is acceptable"))
        .ifPresent(parts::add);
    declared.text(path + "rpo").ifPresent(rpo -> parts.add("RPO " + rpo));
    declared
        .text(path + "disposable")
        .filter("true"::equals)
        .ifPresent(it -> parts.add("all data may be lost"));
  }

  private void addOperationRow(BusinessOperation operation) {
    String path = DesignRecordKey.of("operations.*.", operation.id());
    List<String> parts = new ArrayList<>();
    declared
        .text(path + "consistency")
        .filter(unused -> isStated(path + "consistency"))
        .ifPresent(level -> parts.add("needs " + level + " consistency"));
    declared
        .text(path + "duplicates")
        .filter("harmless"::equals)
        .ifPresent(it -> parts.add("a repeat does no harm"));
    addRow(
        operation.id(),
        parts,
        declared.text(path + "because").orElse(""),
        List.of(path + "consistency", path + "duplicates"));
  }

  /** Adds the user's correction of a detected component, from the record's {@code map} section. */
  private void addCorrectionRow(String name) {
    String path = DesignRecordKey.of("map.*.", name);
    List<String> parts = new ArrayList<>();
    declared
        .text(path + "ignore")
        .filter("true"::equals)
        .ifPresent(it -> parts.add("not part of the system"));
    declared
        .text(path + "same-as")
        .ifPresent(otherStore -> parts.add("the same store as " + otherStore));
    addRow(
        name,
        parts,
        declared.text(path + "because").orElse(""),
        List.of(path + "ignore", path + "same-as"));
  }

  /**
   * Adds a row, unless it has no content or only repeats a proposal.
   *
   * @param parts the phrases that describe the decision
   * @param paths the keys in the design record from which the phrases come
   */
  private void addRow(String subject, List<String> parts, String reason, List<String> paths) {
    List<String> declaredPaths = paths.stream().filter(declared::has).toList();
    List<DecisionOrigin> origins =
        declaredPaths.stream().map(it -> DecisionOrigin.of(declared, it)).distinct().toList();
    boolean isOnlyAcceptedProposal =
        origins.equals(List.of(DecisionOrigin.PROPOSAL)) && reason.isEmpty();
    if (parts.isEmpty() || isOnlyAcceptedProposal) {
      return;
    }
    List<SourceLocation> places =
        declaredPaths.stream()
            .flatMap(it -> declared.at(it).stream())
            .flatMap(it -> it.origin().place().stream())
            .sorted()
            .toList();
    table.row(
        Cell.linked(subject, EvidenceLink.first(places, pathToRoot)),
        SharedPhrases.capitalized(String.join("; ", parts)) + ".",
        reason);
  }
}
