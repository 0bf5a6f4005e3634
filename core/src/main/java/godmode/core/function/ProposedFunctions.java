package godmode.core.function;

import godmode.core.dependency.Cover;
import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Reach;
import godmode.core.dependency.Step;
import godmode.core.dependency.SystemFunction;
import godmode.core.design.Design;
import godmode.core.design.FunctionPromise;
import godmode.core.vocabulary.EdgeType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Groups and names the entry points of a deployment, for people to confirm. */
public final class ProposedFunctions {
  /** More do not fit on one screen, or in the columns of one table. */
  public static final int MAX = 5;

  /** Up to this number, a function is proposed even if it reaches nothing that others do not. */
  private static final int ENOUGH = 3;

  /** New components count only up to this number, so that a wide function does not always win. */
  private static final int MAX_GAIN = 4;

  private final Reach reach;
  private final Map<List<SystemFunction>, Map<String, EdgeType>> needs = new HashMap<>();
  private final List<Candidate> chosen = new ArrayList<>();

  private ProposedFunctions(Design design) {
    this.reach = new Reach(design);
  }

  /** The most important first. */
  public static List<UserFunction> of(Design design) {
    List<SystemFunction> all = DependencyGraph.of(design).functions();
    ProposedFunctions proposal = new ProposedFunctions(design);
    return proposal.choose(new Candidates(design, proposal::needs).of(all)).stream()
        .map(
            it -> {
              List<String> covers = ShortestCovers.of(it.members(), all);
              return new UserFunction(
                  it.name().text(), covers, Cover.members(covers, all), FunctionPromise.NONE);
            })
        .toList();
  }

  private List<Candidate> choose(List<Candidate> candidates) {
    while (chosen.size() < MAX) {
      Optional<Candidate> best =
          candidates.stream()
              .filter(it -> !chosen.contains(it) && isWorthAColumn(it))
              .max(Comparator.comparing(this::score));
      if (best.isEmpty()) {
        break;
      }
      chosen.add(best.get());
    }
    return chosen;
  }

  private boolean isWorthAColumn(Candidate candidate) {
    if (chosen.isEmpty()) {
      return true;
    }
    Map<String, EdgeType> own = needs(candidate.members());
    if (own.size() == 1 && candidate.members().stream().noneMatch(SystemFunction::isAskedFor)) {
      return false;
    }
    boolean isWeighty = candidate.name().weight() > Phrase.ORDINARY;
    if (chosen.stream().anyMatch(it -> needs(it.members()).equals(own))) {
      return chosen.size() < ENOUGH && isWeighty && candidate.kind() != Candidate.Kind.SIDE_WORK;
    }
    return chosen.size() < ENOUGH || gain(candidate) > 0 || isWeighty;
  }

  private int score(Candidate candidate) {
    Map<String, EdgeType> own = needs(candidate.members());
    boolean queuesWork =
        candidate.kind() == Candidate.Kind.CHANGING && own.containsValue(EdgeType.QUEUED);
    int ofKind =
        switch (candidate.kind()) {
          case TOOL, SIDE_WORK -> -4;
          case READING, BACKGROUND -> 0;
          case USE -> 1;
          case CHANGING -> 2;
        };
    return 2 * candidate.name().weight()
        + ofKind
        + (queuesWork ? 2 : 0)
        + (own.size() == 1 ? -3 : 0)
        + Math.min(MAX_GAIN, gain(candidate)) * 2;
  }

  /** The components that only this one reaches, and the services in which only this one starts. */
  private int gain(Candidate candidate) {
    Set<String> components = new HashSet<>(needs(candidate.members()).keySet());
    Set<String> handlers = handlers(candidate);
    for (Candidate other : chosen) {
      components.removeAll(needs(other.members()).keySet());
      handlers.removeAll(handlers(other));
    }
    components.addAll(handlers);
    return components.size();
  }

  private static Set<String> handlers(Candidate candidate) {
    return candidate.members().stream()
        .flatMap(it -> it.starts().stream())
        .map(SystemFunction.Start::handler)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private Map<String, EdgeType> needs(List<SystemFunction> members) {
    return needs.computeIfAbsent(
        members,
        unused ->
            reach.from(members).values().stream()
                .filter(it -> it.type() != EdgeType.OPTIONAL)
                .collect(Collectors.toMap(Step::component, Step::type)));
  }
}
