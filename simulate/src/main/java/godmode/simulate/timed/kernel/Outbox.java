package godmode.simulate.timed.kernel;

/** The effects of a step. Nodes are numbered from 0: first the servers, then the clients. */
public interface Outbox<M> {
  /** Sends a message; it may be lost. */
  void send(int to, M message);

  /**
   * Arms a timer, replacing one with the same number. It fires between the two delays, in
   * nanoseconds on this node's clock.
   */
  void setTimer(int timer, long least, long most);

  /** Cancels a timer. */
  void cancelTimer(int timer);

  /** What the clock of this node shows, in nanoseconds. */
  long clock();

  /** A random integer from 0 to the exclusive bound. */
  int random(int bound);

  /** Flushes to the disk: the state after this step survives a loss of power. */
  void flush();

  /** A client begins or ends an operation. */
  void record(ClientJournal.Edge edge, int item, int value);
}
