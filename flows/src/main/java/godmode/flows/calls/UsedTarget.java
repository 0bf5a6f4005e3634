package godmode.flows.calls;

import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.EdgeType;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import java.util.Optional;

/**
 * Something outside the process that a method uses, directly or through other methods.
 *
 * @param target the id of a module, a host, or a product such as {@code technology:redis}; empty
 *     for a service whose address is unknown
 * @param detail the route that is called, or the outbox table that is accessed; empty if neither
 * @param request what an HTTP call sends
 * @param writes whether the call changes something at the target
 * @param outcome what a failure of the target does to the method, after the error handling on the
 *     way
 * @param user the name of the method that makes the call
 * @param isConditional whether the method can succeed without it
 */
record UsedTarget(
    Kind kind,
    String target,
    String detail,
    Optional<WrittenRequest> request,
    boolean writes,
    UseOutcome outcome,
    String user,
    SourceLocation at,
    boolean isConditional) {
  UsedTarget(
      Kind kind,
      String target,
      String detail,
      Optional<WrittenRequest> request,
      boolean writes,
      UseOutcome outcome,
      String user,
      SourceLocation at) {
    this(kind, target, detail, request, writes, outcome, user, at, false);
  }

  /** The kinds of target, which fail with different exceptions. */
  enum Kind {
    SERVICE("service", "calls it"),
    DATABASE("store", "accesses it"),
    KEY_VALUE("store", "accesses it"),
    BROKER("broker", "sends to it"),
    MAIL("mail", "sends mail through it"),
    /** Code that was not found, and may use anything. */
    UNFOLLOWED("any", "calls it");

    /** Its word in the table of outages in {@code needs.yaml}. */
    final String word;

    /** What a method does with such a target, as it appears in {@link UsedTarget#because}. */
    private final String verb;

    Kind(String word, String verb) {
      this.word = word;
      this.verb = verb;
    }
  }

  /**
   * Returns what happens to the method's work if the target is down. With {@code WAITS}, it fails.
   */
  EdgeType type() {
    return outcome.type();
  }

  /** The same use behind code that lets no more harm than this through. */
  UsedTarget atMost(UseOutcome limit) {
    // Edge types are ordered from the least to the most harmful.
    return limit.type().compareTo(type()) < 0 ? with(limit) : this;
  }

  UsedTarget with(UseOutcome newOutcome) {
    return new UsedTarget(
        kind, target, detail, request, writes, newOutcome, user, at, isConditional);
  }

  /** The same call, sent to this route of a service. */
  UsedTarget to(String service, String route) {
    return new UsedTarget(kind, service, route, request, writes, outcome, user, at, isConditional);
  }

  /** The more harmful of two uses. A caller can still make an empty result harmless. */
  UsedTarget or(UsedTarget other) {
    int harmOrder = other.type().compareTo(type());
    // Of two awaited uses, the one that always runs is the stronger evidence.
    if (harmOrder == 0 && type() == EdgeType.WAITS && isConditional != other.isConditional) {
      return isConditional ? other : this;
    }
    // If both are equally harmful, a failure that becomes an empty result gives way to the other
    // use.
    return harmOrder > 0 || (harmOrder == 0 && outcome == UseOutcome.EMPTY) ? other : this;
  }

  /** The same use, with the path that a caller passes to the method that makes the request. */
  UsedTarget calledFrom(TracedMethod caller, CallSite call) {
    Optional<WrittenRequest> callerRequest = request.map(it -> it.calledFrom(caller, call));
    return new UsedTarget(
        kind, target, detail, callerRequest, writes, outcome, user, at, isConditional);
  }

  /** The same use, in a branch that may not run. */
  UsedTarget inBranch() {
    return new UsedTarget(kind, target, detail, request, writes, outcome, user, at, true);
  }

  /** Whether its target is known. */
  boolean isAddressed() {
    return !target.isEmpty();
  }

  boolean storesData() {
    return kind == Kind.DATABASE && writes;
  }

  String targetRoute() {
    return kind == Kind.SERVICE ? detail : "";
  }

  boolean isOutbox() {
    return kind == Kind.DATABASE && !detail.isEmpty();
  }

  /** One clause: {@code Checkout.pay calls it and ignores a failure}. */
  String because() {
    return user + " " + kind.verb + " " + outcome.how();
  }
}
