package godmode.core.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The recommendations for one topic, selected by the facts of the system.
 *
 * @param name {@code cap}
 * @param concept the page that explains the topic
 * @param simulate the protocol that shows it under faults
 * @param algorithms the algorithms that can be asked for, sorted by name
 * @param choices for a system that a request describes: the first match applies, and the last
 *     always matches
 * @param decisions for the parts of a reviewed design, by what its record decides
 */
public record AdviceTopic(
    String name,
    String concept,
    String simulate,
    SortedMap<String, Algorithm> algorithms,
    List<Choice> choices,
    List<Decision> decisions) {
  public AdviceTopic {
    choices = List.copyOf(choices);
    decisions = List.copyOf(decisions);
  }

  /**
   * One that can be asked for by name.
   *
   * @param generate the pattern that implements it
   * @param simulate the protocol that shows it under faults, with its settings: {@code crdt
   *     type=or-set}
   */
  public record Algorithm(String generate, String simulate) {}

  /**
   * Advice for a whole system.
   *
   * @param generate patterns that implement it
   */
  public record Choice(Advice advice, List<String> generate) {
    public Choice {
      generate = List.copyOf(generate);
    }
  }

  /**
   * Advice for one store, class of data, lock or service.
   *
   * @param id the released name of the recommendation, which its variants share: {@code rpo-zero}
   * @param topic what it decides, as one word: {@code durability}
   * @param sources rules that 'godmode explain' prints, papers, and pages
   */
  public record Decision(String id, String topic, Advice advice, List<String> sources) {
    public Decision {
      sources = List.copyOf(sources);
    }
  }

  /** The recommendation for a system. */
  public Choice choice(Map<String, String> known) {
    return choices.stream().filter(choice -> choice.advice().fits(known)).findFirst().orElseThrow();
  }

  /** The algorithm of that name. */
  public Optional<Algorithm> algorithm(String asked) {
    return Optional.ofNullable(algorithms.get(asked));
  }
}
