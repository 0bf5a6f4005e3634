package godmode.core.evidence;

import godmode.core.fact.InferenceLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The type and technology of a component, chosen by the strongest evidence: deployed over built
 * over addressed, stated over inferred, infrastructure over plain service, then the earlier
 * location.
 *
 * @param recognized whether a file names the technology, or it is inferred
 * @param contradictions equally strong evidence that disagrees
 */
record ResolvedComponentType(
    ComponentType type,
    Optional<String> technology,
    InferenceLevel recognized,
    List<UnreadInput> contradictions) {
  ResolvedComponentType {
    contradictions = List.copyOf(contradictions);
  }

  /**
   * One statement of the type or the technology.
   *
   * @param isPlain whether it says only that the component is a service, or names its framework
   */
  private record Vote<T>(T value, Evidence evidence, boolean isPlain) {
    boolean isAsStrongAs(Vote<T> other) {
      return ComponentDraft.presenceOf(evidence) == ComponentDraft.presenceOf(other.evidence)
          && evidence.directness() == other.evidence.directness()
          && isPlain == other.isPlain;
    }
  }

  static ResolvedComponentType of(ComponentDraft draft, TechnologyTypeLookup types) {
    List<Vote<String>> technologyVotes = new ArrayList<>();
    List<Vote<ComponentType>> typeVotes = new ArrayList<>();
    for (Evidence evidence : draft.seen()) {
      Claim.ComponentSeen claim = (Claim.ComponentSeen) evidence.claim();
      claim
          .technology()
          .ifPresent(
              id -> technologyVotes.add(new Vote<>(id, evidence, !types.isInfrastructure(id))));
      claim
          .type()
          .or(() -> claim.technology().flatMap(types::of))
          .ifPresent(
              type -> typeVotes.add(new Vote<>(type, evidence, type == ComponentType.SERVICE)));
    }
    List<UnreadInput> contradictions = new ArrayList<>();
    ComponentType type =
        strongest(typeVotes, draft.id(), ComponentType::word, contradictions)
            .orElseGet(() -> defaultType(draft));
    Optional<String> technology =
        strongest(technologyVotes, draft.id(), Function.identity(), contradictions);
    // The technology counts as stated only if the strongest kind of evidence for the component
    // names it.
    boolean isStated =
        technologyVotes.stream()
            .filter(vote -> technology.filter(vote.value::equals).isPresent())
            .filter(vote -> ComponentDraft.presenceOf(vote.evidence) == draft.presence())
            .anyMatch(vote -> vote.evidence.directness() == InferenceLevel.STATED);
    return new ResolvedComponentType(
        type,
        technology,
        isStated ? InferenceLevel.STATED : InferenceLevel.INFERRED,
        contradictions);
  }

  private static ComponentType defaultType(ComponentDraft draft) {
    return draft.isOwn() ? ComponentType.SERVICE : ComponentType.EXTERNAL_SERVICE;
  }

  private static <T> Optional<T> strongest(
      List<Vote<T>> votes,
      String id,
      Function<T, String> displayName,
      List<UnreadInput> contradictions) {
    List<Vote<T>> strongestFirst =
        votes.stream()
            .sorted(
                Comparator.comparing((Vote<T> vote) -> ComponentDraft.presenceOf(vote.evidence))
                    .thenComparing(vote -> vote.evidence.directness())
                    .thenComparing(Vote::isPlain))
            .toList();
    if (strongestFirst.isEmpty()) {
      return Optional.empty();
    }
    Vote<T> best = strongestFirst.get(0);
    for (Vote<T> vote : strongestFirst) {
      if (vote.isAsStrongAs(best) && !vote.value.equals(best.value)) {
        contradictions.add(
            new UnreadInput(
                vote.evidence.at(),
                String.format(
                    "%s is called %s here and %s at %s, which counts because it comes first",
                    id,
                    displayName.apply(vote.value),
                    displayName.apply(best.value),
                    best.evidence.at()),
                true));
      }
    }
    return Optional.of(best.value);
  }
}
