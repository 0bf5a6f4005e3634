package godmode.engine.operation;

import godmode.core.failure.FailureOutcome;
import godmode.core.failure.StoreAnalysis;
import godmode.core.report.FailureChangesSinceRevision;
import godmode.core.review.Counterexample;
import godmode.core.review.MergeGate;
import godmode.core.review.Review;
import godmode.core.review.Rules;
import godmode.interview.AllowedAnswers;
import godmode.record.DesignRecordSchema;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Converts the parts of a review to the types of responses. */
final class Views {
  private Views() {}

  static List<Finding> findings(Collection<godmode.core.review.Finding> all) {
    return findings(all, MergeGate.STANDARD);
  }

  /** The new findings, then the known ones. */
  static List<Finding> findings(Collection<godmode.core.review.Finding> all, MergeGate gate) {
    return all.stream()
        .sorted(Comparator.comparing(it -> !gate.isNew(it)))
        .map(it -> finding(it, gate.isNew(it) ? "new" : "known"))
        .toList();
  }

  static List<FaultOutcome> failures(Review review) {
    return review.failures().stream()
        .flatMap(store -> store.outcomes().stream().map(it -> outcome(store, it)))
        .toList();
  }

  private static FaultOutcome outcome(StoreAnalysis store, FailureOutcome it) {
    return new FaultOutcome(
        store.component(),
        store.environment().name(),
        store.members().value(),
        it.fault().toString(),
        it.writes().toString(),
        it.reads().toString(),
        it.loss().toString(),
        it.certain(),
        it.pauseSeconds().stream()
            .mapToObj(seconds -> (int) Math.min(seconds, Integer.MAX_VALUE))
            .findFirst(),
        store.isCache(),
        it.affects(),
        it.because(),
        Location.all(it.evidence()));
  }

  static List<StoreChange> changes(FailureChangesSinceRevision since) {
    return since.changes().stream()
        .map(
            it ->
                new StoreChange(
                    it.component(),
                    it.environment().name(),
                    it.direction().toString(),
                    it.topic(),
                    it.message(),
                    Location.all(it.evidence())))
        .toList();
  }

  private static Finding finding(godmode.core.review.Finding it, String status) {
    return new Finding(
        it.rule(),
        it.severity().word(),
        it.component(),
        it.subject(),
        it.what(),
        it.because(),
        it.fix(),
        it.environments().stream().map(environment -> environment.name()).toList(),
        Location.all(it.places()),
        it.counterexample().map(Views::steps).orElse(List.of()),
        status,
        Rules.stability(it.rule()).word());
  }

  /** The steps as sentences, and what is wrong after the last one. */
  static List<String> steps(Counterexample how) {
    return how.timeline().lines().toList();
  }

  static List<Recommendation> recommendations(
      Collection<godmode.interview.advice.Recommendation> all) {
    return all.stream()
        .map(
            it ->
                new Recommendation(
                    it.topic(),
                    it.subject(),
                    it.choice(),
                    it.because(),
                    it.rejected().stream()
                        .map(other -> new Rejected(other.what(), other.why()))
                        .toList()))
        .toList();
  }

  static List<OpenDecision> open(Review review) {
    return review.open().stream()
        .map(
            it ->
                new OpenDecision(
                    it.path(),
                    it.question(),
                    AllowedAnswers.choices(it.attribute()).stream()
                        .map(one -> one.value())
                        .toList(),
                    it.isGate()))
        .toList();
  }

  /** What a path of the design record takes. */
  static List<String> legal(String path) {
    return DesignRecordSchema.choices(path).stream().map(one -> one.value()).toList();
  }
}
