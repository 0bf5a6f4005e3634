package godmode.patterns.lock;

/** Warnings that apply to several lock patterns. */
final class LockWarnings {
  /** Why a lock with a lease is not enough. */
  static final String PAUSED =
      "a holder that is paused goes on after its lease: send its token with every write, and refuse"
          + " lower ones there (fenced-write, fencing-token)";

  private LockWarnings() {}
}
