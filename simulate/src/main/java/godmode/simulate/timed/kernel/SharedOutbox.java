package godmode.simulate.timed.kernel;

/** A single outbox that all nodes reuse, so that a step allocates none. */
final class SharedOutbox<M> implements Outbox<M> {
  private final EventLoop<M> kernel;
  int self;
  boolean flushes;

  SharedOutbox(EventLoop<M> kernel) {
    this.kernel = kernel;
  }

  @Override
  public void send(int to, M message) {
    kernel.send(self, to, message);
  }

  @Override
  public void setTimer(int timer, long least, long most) {
    kernel.arm(self, timer, least, most);
  }

  @Override
  public void cancelTimer(int timer) {
    kernel.disarm(self, timer);
  }

  @Override
  public long clock() {
    return kernel.clock(self);
  }

  @Override
  public int random(int bound) {
    return kernel.draw(self, bound);
  }

  @Override
  public void flush() {
    flushes = true;
  }

  @Override
  public void record(ClientJournal.Edge edge, int item, int value) {
    kernel.record(self, edge, item, value);
  }
}
