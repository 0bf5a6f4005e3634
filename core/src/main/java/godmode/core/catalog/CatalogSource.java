package godmode.core.catalog;

import java.util.List;
import java.util.SortedMap;

/** Provides the bundled catalog. Found through {@code META-INF/services}. */
public interface CatalogSource {
  /** The catalog, read once. */
  TechnologyLookup technologies();

  /** The rules that only compare facts, sorted by name. */
  List<DeclarativeRule> rules();

  /** The HCL files that describe managed services, by name. Each call reads them. */
  SortedMap<String, String> managedServices();
}
