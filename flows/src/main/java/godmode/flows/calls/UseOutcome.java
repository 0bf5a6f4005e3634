package godmode.flows.calls;

import godmode.core.vocabulary.EdgeType;

/** The most harm that the failure of a used component can still do, and the reason. */
enum UseOutcome {
  PASSED_ON(EdgeType.WAITS, "and passes a failure on"),
  UNCLEAR(EdgeType.UNKNOWN, "and handles a failure in a way that may fail the work"),
  REFUSED(EdgeType.WAITS, "and answers a failure with an error"),
  UNDONE(EdgeType.WAITS, "and stores nothing after a failure"),
  IGNORED(EdgeType.OPTIONAL, "and goes on after a failure"),
  REPLACED(EdgeType.OPTIONAL, "with a fallback"),
  EMPTY(EdgeType.UNKNOWN, "and replaces a failure by an empty result"),
  IN_OTHER_THREAD(EdgeType.OPTIONAL, "in another thread"),
  LATER(EdgeType.UNKNOWN, "in a task that the work may need"),
  ONLY_IN_HANDLER(EdgeType.OPTIONAL, "only after another failure"),
  EMPTY_FAILS_WORK(EdgeType.WAITS, "with a fallback whose empty result fails the work"),
  FROM_OUTBOX(EdgeType.QUEUED, "from an outbox"),
  SIMILAR_NAME(EdgeType.UNKNOWN, "or a service of a similar name"),
  PERHAPS_CACHE(EdgeType.UNKNOWN, "if it holds the method's cache"),
  UNCONFIRMED_SEND(EdgeType.UNKNOWN, "through a client that may block or lose the message");

  private final EdgeType type;
  private final String how;

  UseOutcome(EdgeType type, String how) {
    this.type = type;
    this.how = how;
  }

  EdgeType type() {
    return type;
  }

  /** The end of a sentence that begins with the use: {@code and goes on after a failure}. */
  String how() {
    return how;
  }
}
