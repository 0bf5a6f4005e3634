package godmode.engine.check;

import godmode.core.analysis.failure.ChangeDirection;
import godmode.core.analysis.transition.Revision;
import godmode.core.analysis.transition.Transitions;
import godmode.core.judgment.change.ChangeFindings;
import godmode.core.judgment.report.FailureChangesSinceRevision;
import godmode.core.judgment.review.Finding;
import godmode.core.judgment.review.MergeGate;
import godmode.core.judgment.review.OptInSource;
import godmode.core.judgment.review.PreviousFindings;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.review.Rules;
import godmode.core.judgment.review.Severity;
import godmode.engine.UserError;
import godmode.engine.names.RuleNameResolver;
import godmode.engine.session.Session;
import godmode.record.Config;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A review as a check before a merge: what changed, and which findings are new, shown and blocking.
 *
 * @param review the review, including the findings about the changes
 * @param gate decides which findings fail the check
 * @param changes how the outcomes of faults differ from the earlier revision, if one was given
 * @param transitions what applying the change or the Terraform plan does to the running system
 */
public record MergeCheck(
    Review review,
    MergeGate gate,
    Optional<FailureChangesSinceRevision> changes,
    Transitions transitions) {

  /**
   * The options of a check.
   *
   * @param failOn a severity or {@code never}; by default as configured, else {@code error}
   * @param since the revision to compare with
   * @param preview whether the findings of all rules are shown, whatever their stability
   */
  public record Options(
      Optional<String> failOn,
      Optional<BaselineFile> baseline,
      Optional<String> since,
      boolean preview) {}

  /**
   * Whether files without any component still need a check: the change or the plan may delete the
   * last store or only a disk, or weaken a workload of an unknown operator.
   */
  public static boolean hasTransitions(Session session, Optional<String> since) throws IOException {
    Options options =
        new Options(
            /* failOn= */ Optional.empty(),
            /* baseline= */ Optional.empty(),
            since,
            /* preview= */ false);
    MergeCheck check = of(session, session.review(), options);
    return !check.transitions.found().isEmpty()
        || check.changes.stream()
            .flatMap(it -> it.changes().stream())
            .anyMatch(it -> it.direction() == ChangeDirection.WORSE);
  }

  /**
   * Checks a review of a session.
   *
   * @throws UserError if the revision cannot be reviewed, or the configuration names no known rule
   */
  public static MergeCheck of(Session session, Review review, Options options) throws IOException {
    // Empty for "never", with which no finding fails the check.
    Optional<Severity> failOn =
        Severity.ofWord(options.failOn.or(session::failOn).orElse(Severity.ERROR.word()));
    Optional<RevisionComparison> revision =
        options.since.isPresent()
            ? Optional.of(RevisionComparison.of(session, review, options.since.get()))
            : Optional.empty();
    // The findings that are not new: those in the baseline, and those of the earlier revision.
    Optional<PreviousFindings> previous =
        Stream.concat(
                options.baseline.map(baseline -> baseline.comparison(review)).stream(),
                revision.map(RevisionComparison::previous).stream())
            .reduce(PreviousFindings::and);
    FindingVisibility visibility =
        new FindingVisibility(
            enabledRules(session),
            // Whoever fails the check on less than errors needs to see those findings, too.
            failOn.filter(level -> level != Severity.ERROR).isPresent(),
            revision.map(RevisionComparison::touched).orElse(Set.of()));
    Set<String> hiddenFingerprints =
        review.findings().stream()
            .filter(finding -> !options.preview && !visibility.shows(finding))
            .map(Finding::fingerprint)
            .collect(Collectors.toSet());
    Optional<FailureChangesSinceRevision> changes = revision.map(RevisionComparison::changes);
    Transitions transitions =
        revision
            .map(RevisionComparison::transitions)
            .orElseGet(() -> Transitions.planned(Revision.of(review.designs(), review.topology())));
    DevelopmentEnvironments development =
        new DevelopmentEnvironments(session.analysis(), session.config());
    List<Finding> dangers = dangers(session, transitions);
    List<Finding> findingsAboutChange =
        Stream.concat(
                changes.stream().flatMap(it -> regressions(session, it).stream()), dangers.stream())
            .toList();
    Review reviewWithNotices = revision.map(it -> review.withNotices(it.notices())).orElse(review);
    Review completeReview =
        findingsAboutChange.isEmpty()
            ? reviewWithNotices
            : session
                .reviewer()
                .adding(
                    reviewWithNotices,
                    findingsAboutChange.stream().map(development::graded).toList(),
                    ChangeFindings.followsFrom(transitions));
    return new MergeCheck(
        completeReview,
        new MergeGate(
            failOn,
            previous,
            hiddenFingerprints,
            advisoryFingerprints(
                session.config(), completeReview, transitions, dangers, development)),
        changes.map(
            it -> it.withNotes(development.notes(unaccepted(findingsAboutChange, completeReview)))),
        transitions);
  }

  private static List<Finding> dangers(Session session, Transitions transitions) {
    Severity configured = session.config().transitions().orElse(Severity.WARNING);
    return ChangeFindings.dangers(
        transitions, session.reviewer().capped(Transitions.RULE, configured));
  }

  /**
   * Returns the fingerprints of the findings that never fail the check. An upgrade of godmode must
   * not break a pipeline, so these kinds of findings block only if the configuration opts in.
   */
  private static Set<String> advisoryFingerprints(
      Config config,
      Review review,
      Transitions transitions,
      List<Finding> dangers,
      DevelopmentEnvironments development) {
    // An opt-in source is a kind of fact that was added after the rules which read it.
    Stream<Finding> unenforced =
        review.findings().stream()
            .filter(
                it ->
                    it.isOnlyInFoundDeployments()
                        || !config.enforced().containsAll(OptInSource.of(it, review.topology())));
    Set<String> unenforcedDangers =
        config.enforced().contains(OptInSource.CHANGES)
            ? Set.of()
            : ChangeFindings.optIn(transitions);
    // A dangerous change blocks only if the configuration has the key "transitions", and never in
    // development environments.
    Stream<Finding> tolerated =
        dangers.stream()
            .filter(
                danger ->
                    config.transitions().isEmpty()
                        || unenforcedDangers.contains(danger.fingerprint())
                        || development.areForDevelopment(danger.environments()));
    return Stream.concat(unenforced, tolerated)
        .map(Finding::fingerprint)
        .collect(Collectors.toSet());
  }

  private static List<Finding> regressions(Session session, FailureChangesSinceRevision changes) {
    return ChangeFindings.regressions(
        changes.changes(),
        session.reviewer().capped(ChangeFindings.REGRESSION, session.config().regressions()));
  }

  private static List<Finding> unaccepted(List<Finding> findings, Review review) {
    // The review lists only the findings that nobody has accepted.
    Set<String> openFingerprints =
        review.findings().stream().map(Finding::fingerprint).collect(Collectors.toSet());
    return findings.stream().filter(it -> openFingerprints.contains(it.fingerprint())).toList();
  }

  /** The current names of the rules that the configuration mentions. */
  private static Set<String> enabledRules(Session session) {
    RuleNameResolver rules = session.engine().rules();
    Config config = session.config();
    return Stream.of(config.preview(), List.copyOf(config.severities().keySet()))
        .flatMap(List::stream)
        .map(
            name ->
                rules
                    .find(name)
                    .orElseThrow(
                        () -> new UserError(Config.FILE + ": preview: " + rules.unknown(name))))
        .map(Rules::name)
        .collect(Collectors.toSet());
  }
}
