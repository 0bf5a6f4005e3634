package godmode.core.analysis.pair;

import godmode.core.analysis.remedy.Fix;
import godmode.core.assembly.evidence.Handler;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A pair as one place in the files suggests it, before the grid and the answers are applied.
 *
 * @param writers the code that changes the fact
 * @param fix empty if only general advice applies
 */
record Proposal(
    Pair.Copies copies,
    PairAnswer<Boolean> exists,
    List<Handler> writers,
    PairAnswer<Pair.CutOff> cutOff,
    PairAnswer<Pair.Normally> normally,
    PairAnswer<Boolean> canDisagree,
    Optional<Fix> fix) {

  /** A pair whose three answers are only what is usual for its kind. */
  static Proposal usual(Pair.Copies copies, PairAnswer<Boolean> exists, List<Handler> writers) {
    boolean isWrittenTwice = copies.kind() == Pair.Kind.TWO_WRITES;
    return new Proposal(
        copies,
        exists,
        writers,
        PairAnswer.guess(isWrittenTwice ? Pair.CutOff.REFUSES : Pair.CutOff.ACCEPTS, ""),
        PairAnswer.guess(isWrittenTwice ? Pair.Normally.WAITS : Pair.Normally.LAGS, ""),
        copies.kind() == Pair.Kind.CACHE
            ? PairAnswer.guess(false, "entries usually expire")
            : PairAnswer.guess(true, "nothing was found that repairs a missed update"),
        Optional.empty());
  }

  Proposal with(PairAnswer<Pair.Normally> traced) {
    return new Proposal(copies, exists, writers, cutOff, traced, canDisagree, fix);
  }

  /**
   * Joins the proposals for the same copies. One way to disagree is enough, whereas "no" must hold
   * for all.
   */
  static Proposal join(List<Proposal> all) {
    Proposal worst =
        Collections.min(
            all,
            Comparator.comparing((Proposal it) -> !it.exists.isEstablished())
                .thenComparing(it -> !it.canDisagree.says(true))
                .thenComparing(it -> it.canDisagree.says(false))
                .thenComparing(it -> it.normally.says(Pair.Normally.WAITS)));
    List<Handler> writers =
        all.stream()
            .filter(
                it ->
                    it.copies.equals(worst.copies)
                        && it.exists.isEstablished() == worst.exists.isEstablished()
                        && (!worst.canDisagree.says(true)
                            || (it.canDisagree.says(true)
                                && it.canDisagree.detail().equals(worst.canDisagree.detail()))))
            .flatMap(it -> it.writers.stream())
            .toList();
    boolean isInDoubt =
        worst.canDisagree.says(false) && !all.stream().allMatch(it -> it.canDisagree.says(false));
    return new Proposal(
        worst.copies,
        worst.exists,
        writers,
        worst.cutOff,
        worst.normally,
        isInDoubt ? PairAnswer.guess(false, "") : worst.canDisagree,
        worst.fix);
  }
}
