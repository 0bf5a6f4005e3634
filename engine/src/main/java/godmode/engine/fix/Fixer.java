package godmode.engine.fix;

import godmode.core.report.AutomaticFixes;
import godmode.core.review.Finding;
import godmode.core.review.Fix;
import godmode.core.review.Patch;
import godmode.core.review.Review;
import godmode.engine.Session;
import godmode.formats.edit.EditRefused;
import godmode.formats.edit.EditedSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Fixes the findings of a session in memory. {@link #changes} writes or prints the result. */
public final class Fixer {
  /** A report verifies edits until it has read this many files again, or made this many reviews. */
  private static final int REPORT_FILES_MAX = 10_000;

  private static final int REPORT_REVIEWS_MAX = 30;

  /** A component counts as this many files, because one file can define hundreds. */
  private static final int FILES_PER_COMPONENT = 30;

  private final Session session;
  private final EditedSnapshot original;
  private final List<Proposal> accepted = new ArrayList<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private EditedSnapshot files;
  private Review review;
  private EditPlanner planner;
  private Map<String, String> lastTexts = Map.of();
  private Review lastReview;

  /** Verified edits, and the findings that get none. */
  public record Result(List<Proposal> proposals, List<Refusal> refusals) {}

  public Fixer(Session session) {
    this.session = session;
    this.original = new EditedSnapshot(session.files());
    this.files = original;
    this.review = session.review();
    this.lastReview = review;
    this.planner = new EditPlanner(files, review, session.catalog());
  }

  /** The review of the files with all accepted edits. */
  public Review review() {
    return review;
  }

  /** The accepted edits, as changes to the files on disk. */
  public ChangedFiles changes() {
    return new ChangedFiles(session, original, files.changedSince(original));
  }

  /**
   * Offers one verified edit after the other, each on top of those that were accepted. A refused
   * finding is tried again after another fix of its component or rule, so a second run finds
   * nothing new.
   *
   * @param wanted the findings to fix
   * @param accepts is asked once for each edit
   */
  public Result fix(Predicate<Finding> wanted, Predicate<Proposal> accepts) {
    List<Finding> offered = new ArrayList<>();
    while (true) {
      Verifier verifier = verifier();
      review.findings().stream()
          .filter(it -> !it.remedy().changes().isEmpty() && wanted.test(it))
          .filter(it -> offered.stream().noneMatch(old -> Verification.isSame(old, it)))
          .filter(it -> refusals.stream().noneMatch(old -> Verification.isSame(old.finding(), it)))
          .forEach(it -> verifier.add(it, true));
      verifier.run(Integer.MAX_VALUE);
      if (verifier.proposals().isEmpty() && verifier.refusals().isEmpty()) {
        break;
      }
      refusals.addAll(verifier.refusals());
      EditedSnapshot reviewed = files;
      for (Proposal proposal : verifier.proposals()) {
        Finding finding = proposal.patch().finding();
        if (!Collections.disjoint(
            files.changedSince(reviewed).keySet(), proposal.texts().keySet())) {
          continue; // a follow-up edit has reached its file, so the next round plans it again
        }
        offered.add(finding);
        if (accepts.test(proposal)) {
          accepted.add(proposal);
          files = files.with(proposal.texts());
          refusals.removeIf(
              it ->
                  it.finding().component().equals(finding.component())
                      || it.finding().rule().equals(finding.rule()));
        }
      }
      if (!files.equals(reviewed)) {
        review = reviewed(files);
        planner = planner.on(files, review);
      }
    }
    return new Result(List.copyOf(accepted), List.copyOf(refusals));
  }

  /** Verifies the edit of each finding against the current files, with a limit on the effort. */
  public Result propose(List<Finding> findings) {
    Verifier verifier = verifier();
    findings.stream()
        .filter(it -> !it.remedy().changes().isEmpty())
        .forEach(it -> verifier.add(it, false));
    int components = session.analysis().topology().components().size();
    int cost = Math.max(session.analysis().filesRead(), FILES_PER_COMPONENT * components);
    int affordable = REPORT_FILES_MAX / Math.max(1, cost);
    verifier.run(Math.max(1, Math.min(REPORT_REVIEWS_MAX, affordable)));
    return new Result(verifier.proposals(), verifier.refusals());
  }

  /** What the edit for a finding needs. It can be more than the finding says. */
  public Fix.Applicability applicability(Finding finding) {
    return plan(finding).map(Candidate::fix).orElse(finding.remedy()).applicability();
  }

  /** Whether an edit is known for a finding. It is not verified. */
  public boolean hasEdit(Finding finding) {
    return plan(finding).isPresent();
  }

  private Optional<Candidate> plan(Finding finding) {
    try {
      return finding.remedy().changes().isEmpty()
          ? Optional.empty()
          : Optional.of(planner.plan(finding).get(0));
    } catch (EditRefused refused) {
      return Optional.empty();
    }
  }

  /** The edits for a report that shows these findings. Nothing is computed until it asks. */
  public static AutomaticFixes forReport(Session session, List<Finding> shown) {
    Fixer fixer = new Fixer(session);
    return new AutomaticFixes() {
      private @Nullable List<Patch> patches;

      @Override
      public boolean hasEdit(Finding finding) {
        return fixer.hasEdit(finding);
      }

      @Override
      public List<Patch> verified() {
        if (patches == null) {
          patches =
              fixer.propose(shown).proposals().stream()
                  .map(Proposal::patch)
                  .filter(it -> !it.addsSecret())
                  .toList();
        }
        return patches;
      }
    };
  }

  private Verifier verifier() {
    return new Verifier(files, review, planner, this::reviewed);
  }

  /** The state that was verified last is usually the one that is accepted. */
  private Review reviewed(EditedSnapshot edited) {
    Map<String, String> texts = edited.changedSince(original);
    if (!texts.equals(lastTexts)) {
      try {
        lastReview = session.reviewWith(edited);
        lastTexts = texts;
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    return lastReview;
  }
}
