package godmode.simulate.timed.protocol.saga;

import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.protocol.saga.SagaMessage.Do;

/**
 * Starts choreographed sagas by notifying the first service once.
 *
 * @param every the interval between sagas, in nanoseconds
 * @param until the time after which it starts no saga
 */
public record SagaInitiator(long every, long until)
    implements Protocol<SagaInitiator.State, SagaMessage> {
  /** How many it has begun. */
  public record State(int last) {}

  @Override
  public State start(int self, Outbox<SagaMessage> out) {
    out.setTimer(0, every, every);
    return new State(0);
  }

  @Override
  public State restart(State disk, int self, Outbox<SagaMessage> out) {
    out.setTimer(0, every, every);
    return disk;
  }

  @Override
  public State receive(State state, int from, SagaMessage message, Outbox<SagaMessage> out) {
    return state;
  }

  @Override
  public State expire(State state, int timer, Outbox<SagaMessage> out) {
    if (out.clock() >= until) {
      return state;
    }
    out.setTimer(0, every, every);
    out.flush();
    // Node 1 runs the first step.
    out.send(1, new Do(state.last + 1));
    return new State(state.last + 1);
  }
}
