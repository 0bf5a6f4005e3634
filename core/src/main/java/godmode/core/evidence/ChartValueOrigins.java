package godmode.core.evidence;

import godmode.core.fact.SourceLocation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records where the values in rendered chart templates come from.
 *
 * @param ofOthers the templates of third-party charts
 * @param values maps the start of a template line to the location of the default that it prints
 */
public record ChartValueOrigins(Set<String> ofOthers, Map<SourceLocation, SourceLocation> values) {
  /** A repository without charts. */
  public static final ChartValueOrigins NONE = new ChartValueOrigins(Set.of(), Map.of());

  public ChartValueOrigins {
    ofOthers = Set.copyOf(ofOthers);
    values = Map.copyOf(values);
  }

  static ChartValueOrigins of(Iterable<Evidence> evidence) {
    Set<String> ofOthers = new HashSet<>();
    Map<SourceLocation, SourceLocation> values = new HashMap<>();
    for (Evidence seen : evidence) {
      if (seen.claim() instanceof Claim.ChartOfOthers) {
        ofOthers.add(seen.at().file());
      } else if (seen.claim() instanceof Claim.ChartValue printed) {
        values.put(seen.at(), printed.value());
      }
    }
    return new ChartValueOrigins(ofOthers, values);
  }

  /** Whether the file is part of a third-party chart. */
  public boolean isThirdParty(SourceLocation at) {
    return ofOthers.contains(at.file());
  }

  /** The location of the default that a template line prints. */
  public Optional<SourceLocation> valueOf(SourceLocation at) {
    return Optional.ofNullable(values.get(new SourceLocation(at.file(), at.line(), 1)));
  }
}
