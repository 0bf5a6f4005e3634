package godmode.simulate.timed.protocol.saga;

import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.protocol.saga.SagaMessage.Answer;
import godmode.simulate.timed.protocol.saga.SagaMessage.Do;
import godmode.simulate.timed.protocol.saga.SagaMessage.Undo;
import java.util.Map;
import java.util.TreeMap;

/**
 * Orchestrates sagas: node {@code i} runs step {@code i}, starting at 1. If a step is rejected, the
 * earlier ones are compensated in reverse order.
 *
 * @param steps of a saga
 * @param every the interval between sagas, in nanoseconds
 * @param retry the delay before a command is resent
 * @param until the time after which it starts no saga
 * @param remembers whether its progress survives a crash
 * @param compensates whether it compensates steps
 */
public record Orchestrator(
    int steps, long every, long retry, long until, boolean remembers, boolean compensates)
    implements Protocol<Orchestrator.State, SagaMessage> {
  private static final int NEXT_SAGA_TIMER = 0;
  private static final int RETRY_TIMER = 1;

  /** A step that is under way. */
  public record Progress(int step, boolean isForward) {}

  /**
   * Its state. All of it is persistent.
   *
   * @param open sagas by number
   */
  public record State(int last, Map<Integer, Progress> open) {
    public State {
      open = new TreeMap<>(open);
    }
  }

  @Override
  public State start(int self, Outbox<SagaMessage> out) {
    out.setTimer(NEXT_SAGA_TIMER, every, every);
    out.setTimer(RETRY_TIMER, retry, retry);
    return new State(0, Map.of());
  }

  @Override
  public State restart(State disk, int self, Outbox<SagaMessage> out) {
    start(self, out);
    return remembers ? disk : new State(disk.last, Map.of());
  }

  private static void sendCommand(int saga, Progress progress, Outbox<SagaMessage> out) {
    out.send(progress.step(), progress.isForward() ? new Do(saga) : new Undo(saga));
  }

  @Override
  public State expire(State state, int timer, Outbox<SagaMessage> out) {
    if (timer == RETRY_TIMER) {
      out.setTimer(RETRY_TIMER, retry, retry);
      state.open.forEach((saga, progress) -> sendCommand(saga, progress, out));
      return state;
    }
    if (out.clock() >= until) {
      return state;
    }
    out.setTimer(NEXT_SAGA_TIMER, every, every);
    return moveSaga(state.last + 1, state, state.last + 1, new Progress(1, true), out);
  }

  private State moveSaga(
      int lastSaga, State state, int saga, Progress next, Outbox<SagaMessage> out) {
    Map<Integer, Progress> open = new TreeMap<>(state.open);
    // The saga ends when all is undone or done, or when it should be undone and cannot be.
    if (next.step() < 1 || next.step() > steps || !(next.isForward() || compensates)) {
      open.remove(saga);
    } else {
      open.put(saga, next);
      sendCommand(saga, next, out);
    }
    out.flush();
    return new State(lastSaga, open);
  }

  @Override
  public State receive(State state, int from, SagaMessage message, Outbox<SagaMessage> out) {
    if (!(message instanceof Answer answer)) {
      return state;
    }
    Progress progress = state.open.get(answer.saga());
    // A resent command can be answered twice, so only the awaited answer counts.
    if (progress == null || progress.step() != from || progress.isForward() != answer.isDo()) {
      return state;
    }
    Progress next =
        progress.isForward() && answer.isDone()
            ? new Progress(from + 1, true)
            : new Progress(from - 1, false);
    return moveSaga(state.last, state, answer.saga(), next, out);
  }
}
