package godmode.templates.code;

import java.util.Locale;

/** The category of a pattern. Each theme is a package; the constants are in listing order. */
public enum Theme {
  CONSENSUS("Consensus"),
  TRANSACTION("Transactions across several services or stores"),
  MESSAGING("Reliable messaging"),
  LOCK("Locks and leader election"),
  RESILIENCE("Resilience"),
  HEALTH("Health checks"),
  MEMBERSHIP("Membership and data placement"),
  CONSISTENCY("Read consistency"),
  CLOCK("Logical clocks"),
  CRDT("Conflict-free replicated data types (CRDTs)"),
  DEPLOYMENT("Deployment manifests"),
  EXPERIMENT("Chaos experiments");

  private final String title;

  Theme(String title) {
    this.title = title;
  }

  /** As a heading. */
  public String title() {
    return title;
  }

  /** The package of its patterns, below this one, and the folder of their templates. */
  public String folder() {
    return name().toLowerCase(Locale.ROOT);
  }
}
