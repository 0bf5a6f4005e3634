package godmode.engine.names;

import godmode.core.analysis.dependency.DependencyGraph;
import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.naming.ServiceName;
import godmode.core.facts.catalog.Technology;
import godmode.core.facts.fact.RuleSubject;
import godmode.core.facts.vocabulary.SharedPhrases;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds the components of a deployment by what people type. */
public final class TypedComponentNames {

  private static final int NAMES_SHOWN = 12;

  private final Design design;

  public TypedComponentNames(Design design) {
    this.design = design;
  }

  /**
   * The component with this name; else those whose names contain the text; else the stores of the
   * product with this name, such as {@code postgres}.
   */
  public List<String> matching(String text) {
    String lowerCaseText = text.toLowerCase(Locale.ROOT);
    List<String> matchingIds =
        DependencyGraph.of(design).nodes().stream()
            .map(RuleSubject::id)
            // The record separates names with commas, so it could not refer to an id that contains
            // one.
            .filter(it -> !text.isEmpty() && !it.contains(","))
            .filter(it -> it.toLowerCase(Locale.ROOT).contains(lowerCaseText))
            .toList();
    if (matchingIds.isEmpty()) {
      return storesOf(text);
    }
    return matchingIds.stream()
        .filter(text::equalsIgnoreCase)
        .findFirst()
        .map(List::of)
        .orElseGet(
            () -> preferFirstPart(preferServiceNamed(matchingIds, lowerCaseText), lowerCaseText));
  }

  /**
   * Narrows the ids to the one service whose name is about this word: "orders" selects {@code
   * orders-service} and not {@code orders-db}. Without exactly one such service, all ids stay.
   */
  private List<String> preferServiceNamed(List<String> ids, String word) {
    List<String> serviceIds =
        // The subject of a name is its words without general ones such as "service".
        ServiceName.allOf(design).entrySet().stream()
            .filter(
                it -> ids.contains(it.getKey()) && it.getValue().subject().equals(List.of(word)))
            .map(Map.Entry::getKey)
            .toList();
    return serviceIds.size() == 1 ? serviceIds : ids;
  }

  /**
   * A resource in a module is called {@code module-resource}, so the module's exact name selects
   * it, and not those of modules with longer names.
   */
  private static List<String> preferFirstPart(List<String> ids, String name) {
    List<String> named =
        ids.stream()
            .filter(it -> List.of(it.toLowerCase(Locale.ROOT).split("-", -1)).contains(name))
            .toList();
    return named.size() == 1 && named.get(0).toLowerCase(Locale.ROOT).startsWith(name + "-")
        ? named
        : ids;
  }

  private List<String> storesOf(String product) {
    Optional<String> id = StoreProductNames.find(product).map(Technology::id);
    return design.clusters().stream()
        .filter(store -> id.isPresent() && store.technology().map(Technology::id).equals(id))
        .map(Cluster::id)
        // The record separates names with commas, so it could not refer to an id that contains one.
        .filter(it -> !it.contains(","))
        .toList();
  }

  /** Why a text that matches several components names none. */
  public static String ambiguity(String text, List<String> matchingIds) {
    return "'"
        + text
        + "' matches "
        + SharedPhrases.some(matchingIds, NAMES_SHOWN)
        + ". Type more of the name.";
  }
}
