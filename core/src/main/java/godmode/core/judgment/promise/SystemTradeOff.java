package godmode.core.judgment.promise;

import godmode.core.analysis.consistency.DataClassGuarantee;
import godmode.core.analysis.consistency.SystemConsistency;
import godmode.core.analysis.pair.Pair;
import godmode.core.analysis.pair.Pairs;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.design.FunctionPromise.WhenUnreachable;
import godmode.core.assembly.design.Pacelc;
import godmode.core.judgment.review.Review;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of the facts that the main deployment keeps twice, as CAP choices and PACELC classes.
 *
 * @param unknown how many pairs have no established choice
 */
public record SystemTradeOff(Set<WhenUnreachable> choices, Set<Pacelc> classes, int unknown) {

  public SystemTradeOff {
    choices = Set.copyOf(choices);
    classes = Set.copyOf(classes);
  }

  /**
   * Empty if the decisions about classes of data determine the system's choice, or still have to.
   */
  public static Optional<SystemTradeOff> of(Review review) {
    SystemConsistency consistency = SystemConsistency.of(review.designs(), review.declared());
    if (!consistency.contradictions().isEmpty()) {
      return Optional.empty();
    }
    Design design = review.shownDesign();
    SystemTradeOff table = ofPairs(design);
    if (!design.pairs().isEmpty() && !table.choices.isEmpty()) {
      return Optional.of(table);
    }
    Set<WhenUnreachable> promised =
        design.functions().stream()
            .flatMap(it -> it.promise().unreachable().stream())
            .collect(Collectors.toSet());
    boolean isDecidedForData =
        consistency.data().stream()
            .anyMatch(
                it ->
                    it.cap().isPresent()
                        || (design.functions().isEmpty() && !it.partition().isEmpty()));
    boolean isOpenForData =
        promised.isEmpty() && !consistency.data().stream().allMatch(DataClassGuarantee::isSingle);
    if (isDecidedForData || isOpenForData) {
      return Optional.empty();
    }
    // What people require of functions stands in while the table shows no choice.
    return Optional.of(
        table.choices.isEmpty() ? new SystemTradeOff(promised, Set.of(), table.unknown) : table);
  }

  public static SystemTradeOff ofPairs(Design design) {
    List<Pair> candidates = Pairs.of(design).candidates();
    List<Pair> stated =
        candidates.stream()
            .filter(it -> it.isEstablished() && it.cutOff().isEstablished() && it.isCapChoice())
            .toList();
    return new SystemTradeOff(
        stated.stream().flatMap(SystemTradeOff::choicesOf).collect(Collectors.toSet()),
        stated.stream()
            .filter(it -> it.normally().isEstablished())
            .flatMap(
                pair ->
                    choicesOf(pair)
                        .map(
                            it ->
                                Pacelc.of(
                                    it == WhenUnreachable.REFUSE,
                                    pair.normally().says(Pair.Normally.WAITS))))
            .collect(Collectors.toSet()),
        candidates.size() - stated.size());
  }

  private static Stream<WhenUnreachable> choicesOf(Pair pair) {
    return switch (pair.cutOff().value()) {
      case ACCEPTS -> Stream.of(WhenUnreachable.CONTINUE);
      case REFUSES -> Stream.of(WhenUnreachable.REFUSE);
      case MIXED -> Stream.of(WhenUnreachable.values());
    };
  }

  /** {@code CP}, {@code AP} or {@code mixed}; empty if no choice is known. */
  public Optional<String> cap() {
    return choices.size() > 1
        ? Optional.of("mixed")
        : choices.stream().findFirst().map(it -> it == WhenUnreachable.REFUSE ? "CP" : "AP");
  }

  /** The classes in use, such as {@code PA/EL, PC/EC}; empty if none is known. */
  public Optional<String> pacelc() {
    return classes.stream().map(Pacelc::word).sorted().reduce((first, next) -> first + ", " + next);
  }
}
