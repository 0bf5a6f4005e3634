package godmode.core.design;

import godmode.core.evidence.ConnectionKind;
import godmode.core.fact.Facts;

/**
 * A dependency of one component on another.
 *
 * @param isNamed whether the address identifies the target; {@code localhost} does not
 */
public record DependencyLink(
    String source,
    String target,
    ConnectionKind kind,
    String protocol,
    Facts facts,
    boolean isNamed)
    implements RuleSubject {
  /** A link whose address names the target. */
  public DependencyLink(
      String source, String target, ConnectionKind kind, String protocol, Facts facts) {
    this(source, target, kind, protocol, facts, true);
  }

  @Override
  public String id() {
    return source + " -> " + target;
  }

  @Override
  public String component() {
    return source;
  }
}
