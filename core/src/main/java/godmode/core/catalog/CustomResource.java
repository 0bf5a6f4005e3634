package godmode.core.catalog;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A Kubernetes resource through which an operator runs the technology.
 *
 * @param api group and version; {@code *} stands for any text without a slash
 * @param members path to the number of members: {@code spec.replicas}
 * @param membersStandard the default when the path is absent
 * @param sets the operator's defaults for settings that the resource omits
 * @param paths other relevant paths, by meaning
 */
public record CustomResource(
    String api,
    String kind,
    Optional<String> members,
    Optional<String> membersStandard,
    SortedMap<String, String> sets,
    SortedMap<String, String> paths,
    Optional<String> note,
    SourceCitations provenance) {
  public CustomResource {
    sets = Collections.unmodifiableSortedMap(new TreeMap<>(sets));
    paths = Collections.unmodifiableSortedMap(new TreeMap<>(paths));
  }
}
