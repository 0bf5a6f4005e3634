package godmode.patterns.lock;

/** Warnings that apply to several lock patterns. */
final class LockWarnings {
  /** Why a lock with a lease is not enough. */
  static final String PAUSED =
      "a paused holder continues after its lease expires: send its token with every write, and make"
          + " the resource reject stale tokens (fenced-write, fencing-token)";

  private LockWarnings() {}
}
