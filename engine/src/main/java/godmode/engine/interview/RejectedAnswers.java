package godmode.engine.interview;

import godmode.core.fact.FactOrigin;
import godmode.core.review.Finding;
import godmode.core.review.Severity;
import godmode.engine.session.Session;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the answers that rules reject: the findings that each answer caused, and which were
 * already shown.
 */
final class RejectedAnswers {
  private final Session session;

  /** The findings that an answer introduced, with the answer's paths. */
  private final Map<String, List<String>> answerPathsByFinding = new LinkedHashMap<>();

  private final Set<String> shownFindingKeys = new HashSet<>();
  private Optional<String> lastFindingKey = Optional.empty();

  RejectedAnswers(Session session) {
    this.session = session;
  }

  /** Returns the keys of the current findings that are severe enough to reject an answer. */
  Set<String> now() {
    return session.review().findings().stream()
        .filter(RejectedAnswers::isSevere)
        .map(RejectedAnswers::key)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Records an answer, and attributes any new findings to it. */
  void answered(Collection<String> paths, Set<String> findingKeysBefore) {
    now().stream()
        .filter(finding -> !findingKeysBefore.contains(finding))
        .forEach(finding -> answerPathsByFinding.put(finding, List.copyOf(paths)));
  }

  /** The answers that a finding depends on or was introduced by; empty if it was already shown. */
  List<String> refusedBy(Finding finding) {
    List<String> paths =
        finding.supportingFacts().stream()
            .flatMap(fact -> answeredAt(fact.origin()).stream())
            .distinct()
            .toList();
    if (paths.isEmpty()) {
      paths = answerPathsByFinding.getOrDefault(key(finding), List.of());
    }
    return isSevere(finding) && !paths.isEmpty() && shownFindingKeys.add(key(finding))
        ? paths
        : List.of();
  }

  /** Records that this finding caused a question to be asked again. */
  void tell(Finding finding) {
    lastFindingKey = Optional.of(key(finding));
  }

  /** Whether the last repeated answer is still rejected. */
  boolean isStanding() {
    return lastFindingKey.isPresent()
        && session.review().findings().stream()
            .map(RejectedAnswers::key)
            .anyMatch(lastFindingKey.get()::equals);
  }

  private static boolean isSevere(Finding finding) {
    return finding.severity().atLeast(Severity.WARNING);
  }

  private static String key(Finding finding) {
    return finding.rule() + " " + finding.subject();
  }

  private Optional<String> answeredAt(FactOrigin origin) {
    return origin.match(
        declared -> Optional.empty(),
        detected -> Optional.empty(),
        answered ->
            Optional.of(answered.question()).filter(session.answers().answered()::containsKey),
        vendorDefault -> Optional.empty());
  }
}
