package godmode.engine.fix;

import godmode.core.evidence.DetectionSite;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Change;
import godmode.core.review.Finding;
import godmode.core.review.Fix;
import godmode.core.review.Patch;
import godmode.core.review.Review;
import godmode.core.secret.Secrets;
import godmode.formats.edit.EditRefused;
import godmode.formats.edit.EditedSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Verifies edits against one state of the files. Edits that share no component and no file are
 * reviewed together, so that a large repository needs few reviews.
 */
final class Verifier {
  private static final int FOLLOW_UPS_MAX = 3;

  private final EditedSnapshot files;
  private final Review review;
  private final EditPlanner planner;
  private final Function<EditedSnapshot, Review> reviewer;
  private final List<Job> waiting = new ArrayList<>();
  private final List<Proposal> proposals = new ArrayList<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private int reviews;

  /** A finding, and the candidates that are left for it. */
  private final class Job {
    final Finding finding;
    final Deque<Candidate> candidates;
    final Set<String> components;
    final Set<String> touched = new HashSet<>();
    String firstProblem = "";

    Job(Finding finding) {
      this.finding = finding;
      this.candidates = new ArrayDeque<>(planner.plan(finding));
      this.components = candidates.element().components();
      candidates.forEach(it -> touched.addAll(it.texts().keySet()));
      finding.places().forEach(it -> touched.add(it.file()));
      components.stream()
          .flatMap(it -> review.topology().component(it).stream())
          .flatMap(
              it -> it.detectionSites().stream().map(DetectionSite::at).map(SourceLocation::file))
          .forEach(touched::add);
    }

    boolean isIndependentOf(Job other) {
      return Collections.disjoint(components, other.components)
          && Collections.disjoint(touched, other.touched);
    }
  }

  Verifier(
      EditedSnapshot files,
      Review review,
      EditPlanner planner,
      Function<EditedSnapshot, Review> reviewer) {
    this.files = files;
    this.review = review;
    this.planner = planner;
    this.reviewer = reviewer;
  }

  /**
   * Plans the edits for a finding.
   *
   * @param independent whether to leave it out if it depends on one that was added
   */
  void add(Finding finding, boolean independent) {
    try {
      Job job = new Job(finding);
      if (!independent || waiting.stream().allMatch(job::isIndependentOf)) {
        waiting.add(job);
      }
    } catch (EditRefused refused) {
      refuse(finding, refused.reason());
    }
  }

  /** Verifies what was added, with at most this many reviews. */
  void run(int reviewsMax) {
    while (!waiting.isEmpty() && reviews < reviewsMax) {
      List<Job> batch = new ArrayList<>();
      for (Job job : waiting) {
        if (batch.stream().allMatch(job::isIndependentOf)) {
          batch.add(job);
        }
      }
      verify(batch, reviewsMax);
    }
    waiting.forEach(
        job -> refuse(job.finding, "the limit of reviews was reached; run 'godmode fix'"));
  }

  List<Proposal> proposals() {
    return proposals;
  }

  List<Refusal> refusals() {
    return refusals;
  }

  private void verify(List<Job> batch, int reviewsMax) {
    if (reviews++ >= reviewsMax) {
      return;
    }
    Map<String, String> texts = new HashMap<>();
    Set<String> scope = new HashSet<>();
    for (Job job : batch) {
      texts.putAll(job.candidates.element().texts());
      scope.addAll(job.candidates.element().components());
    }
    EditedSnapshot edited = files.with(texts);
    Review after = reviewer.apply(edited);
    Verification verification = new Verification(review, after);
    Optional<String> outside = verification.problemOutside(scope);
    if (batch.size() > 1 && (outside.isPresent() || !verification.added().isEmpty())) {
      verify(batch.subList(0, batch.size() / 2), reviewsMax);
      verify(batch.subList(batch.size() / 2, batch.size()), reviewsMax);
      return;
    }
    for (Job job : batch) {
      Candidate candidate = job.candidates.remove();
      Optional<String> problem =
          outside.or(() -> verification.problem(job.finding, candidate.components()));
      if (problem.isEmpty()) {
        proposals.add(proposal(job, candidate, verification));
        waiting.remove(job);
        continue;
      }
      if (candidate.followUps() < FOLLOW_UPS_MAX) {
        followUp(verification, planner.on(edited, after))
            .ifPresent(it -> job.candidates.addFirst(candidate.then(it)));
      }
      job.firstProblem = job.firstProblem.isEmpty() ? problem.get() : job.firstProblem;
      if (job.candidates.isEmpty()) {
        refuse(job.finding, job.firstProblem);
        waiting.remove(job);
      }
    }
  }

  /** The edit for a finding that an edit has caused, if each of them has one. */
  private static Optional<Candidate> followUp(Verification verification, EditPlanner planner) {
    try {
      return verification.added().stream().map(it -> planner.plan(it).get(0)).toList().stream()
          .findFirst();
    } catch (EditRefused refused) {
      return Optional.empty();
    }
  }

  private void refuse(Finding finding, String reason) {
    refusals.add(new Refusal(finding, Secrets.redact(reason)));
  }

  private Proposal proposal(Job job, Candidate candidate, Verification verification) {
    SortedMap<String, String> texts = candidate.texts();
    List<FileDiff> diffs = new ArrayList<>();
    StringBuilder shown = new StringBuilder();
    texts.forEach(
        (file, text) -> {
          FileDiff diff = new FileDiff(file, files.text(file), text);
          diffs.add(diff);
          shown.append("--- ").append(file).append('\n').append(diff.hunks());
        });
    List<Change> effects = verification.effects(candidate.components());
    Patch patch =
        new Patch(
            job.finding,
            withTradeOffs(candidate.fix(), effects),
            diffs.stream().flatMap(diff -> diff.edits().stream()).toList(),
            effects,
            verification.resolved(candidate.components()).stream()
                .filter(it -> !Verification.isSame(it, job.finding))
                .toList(),
            diffs.stream().anyMatch(FileDiff::addsSecret));
    return new Proposal(
        patch, texts, shown.toString(), diffs.stream().anyMatch(FileDiff::changesSecretLine));
  }

  /** An edit that gives up fault tolerance is not applied without a person's consent. */
  private static Fix withTradeOffs(Fix fix, List<Change> effects) {
    if (fix.applicability() != Fix.Applicability.SAFE
        || effects.stream().noneMatch(Change::isFinding)) {
      return fix;
    }
    return new Fix(
        fix.action(),
        Fix.Applicability.NEEDS_STEPS,
        List.of("Make sure that the trade-off is acceptable."),
        fix.alternatives(),
        fix.changes());
  }
}
