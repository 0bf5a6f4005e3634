package godmode.core.design;

import godmode.core.evidence.Component;
import godmode.core.evidence.ComponentType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Proposes a data class for each store that the design record does not classify. Stores of one type
 * share a class unless they run different products, which behave differently in a partition.
 */
final class ProposedDataClasses {
  private final Set<String> recorded = new HashSet<>();
  private final Map<String, Set<String>> products = new HashMap<>();

  /**
   * @param unnamed the stores that no class of the record names
   */
  ProposedDataClasses(DeclaredValues declarations, List<Component> unnamed) {
    recorded.addAll(declarations.keys("data"));
    for (String operation : declarations.keys("operations")) {
      declarations
          .text(DesignRecordKey.of("operations.*.data", operation))
          .ifPresent(recorded::add);
    }
    for (Component store : unnamed) {
      products
          .computeIfAbsent(of(store.type()), data -> new HashSet<>())
          .add(store.technology().orElse(""));
    }
  }

  /** A class that the record mentions keeps all its stores. */
  String of(Component component) {
    String shared = of(component.type());
    return recorded.contains(shared) || products.getOrDefault(shared, Set.of()).size() < 2
        ? shared
        : component.technology().orElse(shared);
  }

  private static String of(ComponentType type) {
    return switch (type) {
      case CACHE -> "cache";
      case BROKER -> "events";
      case SEARCH -> "search-index";
      case OBJECT_STORE -> "objects";
      case COORDINATION -> "coordination";
      default -> "records";
    };
  }
}
