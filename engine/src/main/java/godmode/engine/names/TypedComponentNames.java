package godmode.engine.names;

import godmode.core.catalog.Technology;
import godmode.core.dependency.DependencyGraph;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.naming.ServiceName;
import godmode.core.vocabulary.SharedPhrases;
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
    String wanted = text.toLowerCase(Locale.ROOT);
    List<String> containing =
        DependencyGraph.of(design).nodes().stream()
            .map(RuleSubject::id)
            .filter(it -> !text.isEmpty() && !it.contains(","))
            .filter(it -> it.toLowerCase(Locale.ROOT).contains(wanted))
            .toList();
    if (containing.isEmpty()) {
      return storesOf(text);
    }
    return containing.stream()
        .filter(text::equalsIgnoreCase)
        .findFirst()
        .map(List::of)
        .orElseGet(() -> byOwnName(containing, wanted));
  }

  /** As for {@code orders-service} beside {@code orders-db}; all, unless one service stands out. */
  private List<String> byOwnName(List<String> ids, String word) {
    List<String> named =
        ServiceName.allOf(design).entrySet().stream()
            .filter(
                it -> ids.contains(it.getKey()) && it.getValue().subject().equals(List.of(word)))
            .map(Map.Entry::getKey)
            .toList();
    return named.size() == 1 ? named : ids;
  }

  private List<String> storesOf(String product) {
    Optional<String> id = StoreProductNames.find(product).map(Technology::id);
    return design.clusters().stream()
        .filter(store -> id.isPresent() && store.technology().map(Technology::id).equals(id))
        .map(Cluster::id)
        .filter(it -> !it.contains(","))
        .toList();
  }

  /** Why a text that matches several components names none. */
  public static String ambiguity(String text, List<String> found) {
    return "'"
        + text
        + "' matches "
        + SharedPhrases.some(found, NAMES_SHOWN)
        + ". Type more of the name.";
  }
}
