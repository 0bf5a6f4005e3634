package godmode.engine.session;

import godmode.core.design.DeclaredValues;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.fact.SourceLocation;
import godmode.core.review.Acceptance;
import godmode.core.review.AcceptedFinding;
import godmode.core.review.Finding;
import godmode.core.review.FindingPolicy;
import godmode.core.review.Review;
import godmode.core.review.RunNotice;
import godmode.core.review.Severity;
import godmode.engine.Engine;
import godmode.engine.UserError;
import godmode.engine.analysis.Analysis;
import godmode.engine.analysis.EnvironmentSelector;
import godmode.engine.files.DotGodmodeFolder;
import godmode.record.Config;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Reviews a system and applies the project's acceptances, from accepted.yaml and from comments. */
public final class AcceptanceApplyingReviewer {
  private final Engine engine;
  private final SessionRequest request;
  private final RepositorySnapshot snapshot;
  private final FindingPolicy policy;
  private final EnvironmentSelector selector;
  private boolean expired;

  private AcceptanceApplyingReviewer(
      Engine engine,
      SessionRequest request,
      RepositorySnapshot snapshot,
      FindingPolicy policy,
      EnvironmentSelector selector) {
    this.selector = selector;
    this.engine = engine;
    this.request = request;
    this.snapshot = snapshot;
    this.policy = policy;
  }

  /**
   * With the acceptances and severities of a project.
   *
   * @param inRepository where the reviewed directory is in its repository
   * @throws UserError if they cannot be used
   */
  static AcceptanceApplyingReviewer of(
      Engine engine,
      SessionRequest request,
      DotGodmodeFolder folder,
      Config config,
      String inRepository,
      RepositorySnapshot snapshot)
      throws IOException {
    AcceptanceApplyingReviewer reviewing =
        new AcceptanceApplyingReviewer(
            engine,
            request,
            snapshot,
            policy(engine, request, folder, config, inRepository),
            new EnvironmentSelector(
                request.environment(), request.clusterMode(), config.production()));
    reviewing.expired = folder.accepted().stream().anyMatch(it -> !it.isValidOn(request.today()));
    return reviewing;
  }

  /** Whether something was accepted until a day that has passed. */
  boolean hasExpired() {
    return expired;
  }

  private static FindingPolicy policy(
      Engine engine,
      SessionRequest request,
      DotGodmodeFolder folder,
      Config config,
      String inRepository)
      throws IOException {
    List<Acceptance> counting =
        folder.accepted().stream()
            .map(engine.rules()::current)
            .map(acceptance -> acceptance.below(inRepository))
            .filter(acceptance -> acceptance.isValidOn(request.today()))
            .toList();
    return new FindingPolicy(
        counting,
        engine.rules().current(config.severities(), Config.FILE),
        request.remarks() || config.failOn().filter(Severity.INFO.word()::equals).isPresent());
  }

  /** Reviews, and again where the files themselves accept what was found in them. */
  Review of(Analysis analysis, String system, DeclaredValues values) {
    Review first = noting(review(analysis, system, values, policy, List.of()));
    InlineAcceptances inline = InlineAcceptances.of(snapshot, first.findings(), engine.rules());
    if (inline.acceptances().isEmpty() && inline.notices().isEmpty()) {
      return first;
    }
    return noting(review(analysis, system, values, with(inline), inline.notices()));
  }

  /** The severity that the configuration allows a finding of this rule. */
  public Severity capped(String rule, Severity severity) {
    Severity ceiling = policy.ceiling(rule);
    return severity.atLeast(ceiling) ? ceiling : severity;
  }

  /**
   * Adds findings that no rule produced, and applies the acceptances to them.
   *
   * @param covers whether accepting the first finding also accepts the second
   */
  public Review adding(Review review, List<Finding> further, BiPredicate<Finding, Finding> covers) {
    FindingPolicy accepting = with(InlineAcceptances.of(snapshot, further, engine.rules()));
    List<Finding> findings = new ArrayList<>();
    List<AcceptedFinding> accepted = new ArrayList<>();
    for (Finding finding : further) {
      accepting
          .acceptanceOf(finding)
          .or(
              () ->
                  accepted.stream()
                      .filter(it -> covers.test(it.finding(), finding))
                      .map(AcceptedFinding::acceptance)
                      .findFirst())
          .ifPresentOrElse(
              it -> accepted.add(new AcceptedFinding(finding, it)), () -> findings.add(finding));
    }
    return review.withFindings(findings, accepted);
  }

  private FindingPolicy with(InlineAcceptances inline) {
    List<Acceptance> all = new ArrayList<>(policy.accepted());
    for (Acceptance acceptance : inline.acceptances()) {
      if (acceptance.isValidOn(request.today())) {
        all.add(acceptance);
      } else {
        expired = true;
      }
    }
    return policy.withAcceptances(all);
  }

  /** Says which acceptances miss a finding only because it points at another file. */
  private Review noting(Review found) {
    List<RunNotice> missed = new ArrayList<>();
    for (Acceptance acceptance : policy.accepted()) {
      boolean counts =
          found.accepted().stream().anyMatch(accepted -> accepted.acceptance().equals(acceptance));
      found.findings().stream()
          .filter(finding -> !counts && acceptance.misses(finding))
          .findFirst()
          .map(finding -> missed(acceptance, finding))
          .ifPresent(missed::add);
    }
    return missed.isEmpty()
        ? found
        : found.withModelChecks(found.findings(), found.modelChecks(), missed);
  }

  private static RunNotice missed(Acceptance acceptance, Finding finding) {
    String places =
        finding.places().stream()
            .map(SourceLocation::file)
            .distinct()
            .collect(Collectors.joining(", "));
    String points = places.isEmpty() ? "no file; leave the path out" : places;
    String text =
        acceptance.at()
            + ": '"
            + acceptance.path().orElse("")
            + "' accepts nothing: "
            + finding.rule()
            + " of "
            + finding.subject()
            + " points at "
            + points;
    return new RunNotice(text, false);
  }

  private Review review(
      Analysis analysis,
      String system,
      DeclaredValues values,
      FindingPolicy counting,
      List<RunNotice> further) {
    return engine.review(analysis.withNotices(further), system, values, counting, selector);
  }
}
