package godmode.engine.check;

import godmode.core.design.Design;
import godmode.core.evidence.DetectionSite;
import godmode.core.evidence.Environment;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Change;
import godmode.core.failure.FailureModel;
import godmode.core.report.FailureChangesSinceRevision;
import godmode.core.review.Finding;
import godmode.core.review.PreviousFindings;
import godmode.core.review.Review;
import godmode.core.review.RunNotice;
import godmode.core.risk.SystemAnalysis;
import godmode.core.risk.SystemChanges;
import godmode.core.transition.Revision;
import godmode.core.transition.Transitions;
import godmode.engine.UserError;
import godmode.engine.files.PathContainmentCheck;
import godmode.engine.lock.LockFile;
import godmode.engine.revision.ChangedLines;
import godmode.engine.revision.RevisionCheckout;
import godmode.engine.safeguard.WeakenedSafeguards;
import godmode.engine.session.Session;
import godmode.engine.session.SessionInput;
import godmode.engine.session.SessionRequest;
import godmode.engine.session.SnapshotFactory;
import godmode.record.AtomicFile;
import godmode.record.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A review compared with that of an earlier revision.
 *
 * @param previous the current findings that the revision had, too, and had not accepted
 * @param touched fingerprints of the current findings with evidence on a changed line
 * @param notices about the charts and modules that were left out of the comparison
 */
public record RevisionComparison(
    PreviousFindings previous,
    FailureChangesSinceRevision changes,
    Transitions transitions,
    Set<String> touched,
    List<RunNotice> notices) {
  /** How many digits of a commit ID reports show. */
  private static final int SHORT_ID = 10;

  /**
   * Reviews the revision with the options of a session.
   *
   * @throws UserError if the revision does not exist or cannot be reviewed
   */
  public static RevisionComparison of(Session session, Review now, String revision)
      throws IOException {
    try (RevisionCheckout checkout = RevisionCheckout.ofDifferences(session.input(), revision)) {
      return of(session, now, open(session, checkout, revision), revision);
    }
  }

  /** Compares with a session of the revision. */
  public static RevisionComparison of(Session session, Review now, Session before, String revision)
      throws IOException {
    ChangedLines lines = new ChangedLines(before.files(), session.files());
    SortedSet<String> leftOut = session.downloads().incomparableWith(before.downloads());
    Review earlier = without(leftOut, before, before.review());
    Review later = without(leftOut, session, now);
    Optional<Environment> only = session.request().environment();
    Predicate<Environment> isWanted = it -> only.isEmpty() || isSelected(it, only.get(), now);
    List<Design> designs =
        earlier.designs().stream().filter(it -> isWanted.test(it.environment())).toList();
    SortedSet<String> edited = lines.files();
    UnreadChanges unread =
        UnreadChanges.of(edited, earlier.topology(), later.topology(), session.files());
    List<Change> modelled =
        FailureModel.compare(designs, later.designs()).stream()
            .map(change -> atChangedLine(unread.qualify(change), now, lines))
            .toList();
    List<Change> written =
        WeakenedSafeguards.between(
            new WeakenedSafeguards.Side(before.files(), earlier.designs()),
            new WeakenedSafeguards.Side(session.files(), later.designs()),
            edited,
            modelled,
            isWanted,
            lines::changedFirstOfBoth);
    List<Change> changes =
        Stream.concat(modelled.stream(), written.stream())
            .sorted(Comparator.comparing(Change::direction))
            .toList();
    String name = revision.matches("[0-9a-f]{40,64}") ? revision.substring(0, SHORT_ID) : revision;
    return new RevisionComparison(
        new PreviousFindings("revision " + name, known(earlier, later, now)),
        new FailureChangesSinceRevision(
            name,
            changes,
            SystemChanges.between(
                SystemAnalysis.of(earlier).stream()
                    .filter(it -> isWanted.test(it.environment()))
                    .toList(),
                SystemAnalysis.of(later)),
            unread.inputs(),
            List.of()),
        atChangedLines(
            Transitions.between(
                Revision.of(earlier.designs(), earlier.topology()),
                Revision.of(later.designs(), later.topology())),
            only,
            lines),
        now.findings().stream()
            .filter(finding -> finding.places().stream().anyMatch(lines::touches))
            .map(Finding::fingerprint)
            .collect(Collectors.toSet()),
        leftOut.stream().map(item -> notCompared(item, revision)).toList());
  }

  private static Review without(Set<String> leftOut, Session session, Review whole)
      throws IOException {
    return leftOut.isEmpty() ? whole : session.reviewWith(session.downloads().withholding(leftOut));
  }

  /**
   * The findings that the revision had, and those that only a download which is left out causes.
   */
  private static SortedSet<String> known(Review earlier, Review later, Review whole) {
    Baseline found =
        new Baseline(
            later.system(), 0, earlier.findings().stream().map(Baseline.Entry::of).toList());
    SortedSet<String> known = new TreeSet<>();
    whole.findings().forEach(finding -> known.add(finding.fingerprint()));
    later.findings().forEach(finding -> known.remove(finding.fingerprint()));
    known.addAll(BaselineMatch.of(found, later.findings()).known());
    return known;
  }

  private static RunNotice notCompared(String item, String revision) {
    return new RunNotice(
        item
            + " was not compared, because it cannot be read in both revisions; run `godmode"
            + " download --since "
            + revision
            + "`",
        false);
  }

  /** The current lock file supplies the versions that the revision's own one lacks. */
  private static void completeLock(SessionRequest revision, LockFile current) throws IOException {
    if (!current.digests().isEmpty()) {
      Path root = SnapshotFactory.roots(revision.roots()).get(0);
      AtomicFile.write(
          PathContainmentCheck.resolve(root, LockFile.PATH),
          LockFile.read(root).orElse(current).text());
    }
  }

  /** The deployment may have had another name, if the change adds a second one beside it. */
  private static boolean isSelected(Environment earlier, Environment name, Review now) {
    return name.selects(earlier)
        || now.designs().stream().anyMatch(design -> earlier.selects(design.environment()));
  }

  private static Session open(Session now, RevisionCheckout checkout, String revision)
      throws IOException {
    try {
      return now.forRevision(inputOf(checkout, now));
    } catch (UserError refused) {
      throw new UserError("revision " + revision + " cannot be reviewed: " + refused.getMessage());
    }
  }

  /** All environments are reviewed, because the one that is asked for may not have existed. */
  public static SessionInput inputOf(RevisionCheckout checkout, Session now) throws IOException {
    SessionRequest request = checkout.applyTo(now.request());
    completeLock(request, now.downloads().lock());
    return checkout.complete(
        SessionInput.of(
            request
                .withAnswers(Optional.of(now.system()), request.answers(), request.settings())
                .in(Optional.empty())
                .showing(false)));
  }

  private static Transitions atChangedLines(
      Transitions all, Optional<Environment> only, ChangedLines lines) {
    Predicate<Environment> isWanted =
        it -> only.map(name -> name.selects(it) || it.selects(name)).orElse(true);
    return new Transitions(
        all.found().stream()
            .filter(it -> isWanted.test(it.environment()))
            .map(it -> it.citing(lines.changedFirstOfBoth(it.evidence(), it.formerEvidence())))
            .toList(),
        all.unjudged().stream().filter(it -> isWanted.test(it.environment())).toList());
  }

  private static Change atChangedLine(Change change, Review now, ChangedLines lines) {
    List<SourceLocation> sightings =
        now.topology().component(change.component()).stream()
            .flatMap(component -> component.detectionSites().stream())
            .map(DetectionSite::at)
            .toList();
    return change.withEvidence(lines.changedFirst(change.evidence(), sightings));
  }
}
