package godmode.core.design;

import godmode.core.catalog.Technology;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Facts;
import java.util.Optional;

/**
 * A lock, leader election or scheduled job.
 *
 * @param owner the component that uses it; empty if only the design record names it
 * @param technology the catalog entry of its mechanism, if there is one
 */
public record MutualExclusionGuard(
    String id, MutualExclusionKind kind, String owner, Optional<Technology> technology, Facts facts)
    implements RuleSubject {
  @Override
  public String component() {
    return owner.isEmpty() ? id : owner;
  }
}
