package com.example;

import godmode.simulate.timed.fault.Fault;
import godmode.simulate.timed.fault.FaultSchedule;
import godmode.simulate.timed.kernel.SimulatedCluster;
import godmode.simulate.timed.kernel.EventLoop;
import godmode.simulate.timed.kernel.Observer;
import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.network.NetworkConditions;
import godmode.simulate.timed.network.Latency;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Generated two-phase commit behind the interface of the laboratory: node 0 coordinates, and begins
 * a transaction after the other; each other node has a store.
 */
public final class Transactions implements Protocol<Transactions.State, Object> {
  private static final long MILLI = 1_000_000;
  private static final long BEGINS = 4_000 * MILLI;
  private static final long END = 7_000 * MILLI;
  private static final long TICK_MILLIS = 10;
  private static final long PATIENCE_MILLIS = 100;
  private static final int ITEMS = 3;

  /** Who can talk to the coordinator is in doubt until its patience ends, and a little longer. */
  private static final long DOUBT_MAX = 250 * MILLI;

  private final int stores;
  private final Map<String, Boolean> told;

  private Transactions(int stores, Map<String, Boolean> told) {
    this.stores = stores;
    this.told = told;
  }

  /** What is on disk; the rest is gone with the process. */
  public record State(int self, byte[] disk, List<String> committed, Live live) {}

  /** How many transactions were committed, and what went wrong. */
  public record Result(int answered, Optional<String> wrong) {}

  /** A process, of one kind or the other. */
  private static final class Live {
    final Disk disk;
    final Store store;
    NAMECoordinator coordinator;
    NAMEParticipant participant;
    long now;

    Live(Disk disk, Store store) {
      this.disk = disk;
      this.store = store;
    }
  }

  /** Items that a transaction has for itself. What was committed is on disk, in its order. */
  private static final class Store implements NAMEParticipant.Store {
    final Map<String, String> locks = new HashMap<>();
    List<String> committed;

    Store(List<String> committed) {
      this.committed = committed;
    }

    @Override
    public boolean lock(String transaction, String item) {
      locks.putIfAbsent(item, transaction);
      return locks.get(item).equals(transaction);
    }

    @Override
    public void commit(String transaction, String item) {
      String done = item + " " + transaction;
      if (!committed.contains(done)) {
        List<String> longer = new ArrayList<>(committed);
        longer.add(done);
        committed = longer;
      }
      unlock(transaction);
    }

    @Override
    public void unlock(String transaction) {
      locks.values().remove(transaction);
    }
  }

  @Override
  public State start(int self, Outbox<Object> out) {
    return opened(self, new byte[0], List.of(), out);
  }

  @Override
  public State restart(State disk, int self, Outbox<Object> out) {
    return opened(self, disk.disk(), disk.committed(), out);
  }

  private State opened(int self, byte[] bytes, List<String> committed, Outbox<Object> out) {
    Live live = new Live(new Disk(bytes, out), new Store(committed));
    NAMETransport transport = (to, message) -> live.disk.out.send(Integer.parseInt(to), message);
    return step(
        self,
        live,
        out,
        () -> {
          NAMEJournal journal = new NAMEJournal(live.disk);
          if (self == 0) {
            live.coordinator = new NAMECoordinator(journal, transport, PATIENCE_MILLIS);
          } else {
            live.participant = new NAMEParticipant("0", journal, transport, live.store);
          }
          out.setTimer(0, TICK_MILLIS * MILLI, TICK_MILLIS * MILLI);
        });
  }

  @FunctionalInterface
  private interface Input {
    void run() throws IOException;
  }

  private static State step(int self, Live live, Outbox<Object> out, Input input) {
    live.disk.out = out;
    List<String> before = live.store.committed;
    try {
      input.run();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    if (live.store.committed != before) {
      out.flush();
    }
    return new State(self, live.disk.read(), live.store.committed, live);
  }

  @Override
  public State expire(State state, int timer, Outbox<Object> out) {
    Live live = state.live();
    return step(
        state.self(),
        live,
        out,
        () -> {
          live.now += TICK_MILLIS;
          if (live.participant != null) {
            live.participant.tick();
          } else {
            live.coordinator.tick(live.now);
            if (out.clock() < BEGINS) {
              begin(live, out.random(ITEMS));
            }
          }
          out.setTimer(0, TICK_MILLIS * MILLI, TICK_MILLIS * MILLI);
        });
  }

  private void begin(Live live, int item) {
    Map<String, String> works = new TreeMap<>();
    for (int store = 1; store <= stores; store++) {
      works.put(String.valueOf(store), "item " + item);
    }
    String transaction = "t" + told.size();
    told.put(transaction, null); // nobody knows, until somebody is told
    live.coordinator
        .begin(transaction, works, live.now)
        .thenAccept(isCommit -> told.put(transaction, isCommit));
  }

  @Override
  public State receive(State state, int from, Object message, Outbox<Object> out) {
    Live live = state.live();
    return step(
        state.self(),
        live,
        out,
        () -> {
          if (live.participant != null) {
            live.participant.receive((NAMEMessage) message);
          } else {
            live.coordinator.receive(String.valueOf(from), (NAMEMessage) message);
          }
        });
  }

  /** Runs a coordinator and stores under these faults. */
  public static Result run(int members, FaultSchedule schedule, long seed) {
    Map<String, Boolean> told = new HashMap<>();
    List<Protocol<?, Object>> nodes =
        Collections.nCopies(members, new Transactions(members - 1, told));
    NetworkConditions conditions =
        NetworkConditions.of(members, new Latency.Uniform(MILLI / 2, 3 * MILLI / 2))
            .withFaultRates(20_000, 20_000, 20_000);
    Checks checks = new Checks(members);
    EventLoop<Object> kernel =
        new EventLoop<>(new SimulatedCluster<>(nodes, members, conditions), schedule, seed, checks);
    while (checks.wrong == null && kernel.now() < END && kernel.step()) {}
    int committed = Collections.frequency(told.values(), true);
    return new Result(committed, Optional.ofNullable(checks.verdict(kernel, told)));
  }

  /**
   * Who is in doubt keeps its locks, and is not in doubt for long if it can ask. In the end all
   * have committed the same in the same order, and nothing is locked.
   */
  private static final class Checks implements Observer<Object> {
    final int members;
    final int[] hindrances;
    final long[] freeSince;
    final List<Map<String, Long>> inDoubtSince = new ArrayList<>();
    String wrong;

    Checks(int members) {
      this.members = members;
      this.hindrances = new int[members];
      this.freeSince = new long[members];
      for (int node = 0; node < members; node++) {
        inDoubtSince.add(new HashMap<>());
      }
    }

    @Override
    public void fault(long now, Fault fault, boolean begins) {
      for (int store = 1; store < members && fault.lasts() > 0; store++) {
        if (comesBetween(fault, store)) {
          hindrances[store] += begins ? 1 : -1;
          freeSince[store] = now;
        }
      }
    }

    /** Whether a store and the coordinator cannot talk, or one of them does nothing. */
    private boolean comesBetween(Fault fault, int store) {
      List<Integer> cuts = fault.cuts(members);
      return cuts.isEmpty()
          ? fault.nodes().contains(0) || fault.nodes().contains(store)
          : cuts.contains(store) || cuts.contains(store * members);
    }

    @Override
    public void stepped(long now, int node, Object before, Object after) {
      if (node == 0) {
        return;
      }
      Map<String, Long> since = inDoubtSince.get(node);
      Live live = ((State) after).live();
      List<String> inDoubt = live.participant.inDoubt();
      if (!live.store.locks.values().containsAll(inDoubt)) {
        wrong = "store " + node + " is in doubt of " + inDoubt + ", and locks " + live.store.locks;
      }
      since.keySet().retainAll(inDoubt);
      for (String transaction : inDoubt) {
        long waits = now - Math.max(since.computeIfAbsent(transaction, t -> now), freeSince[node]);
        if (hindrances[node] == 0 && waits > DOUBT_MAX) {
          wrong = "store " + node + " waits for " + transaction + ", and could have asked";
        }
      }
    }

    String verdict(EventLoop<Object> kernel, Map<String, Boolean> told) {
      if (wrong != null) {
        return wrong;
      }
      List<String> first = null;
      for (int node = 1; node < members; node++) {
        State state = (State) kernel.state(node);
        if (!state.live().store.locks.isEmpty()) {
          return "store " + node + " has locked " + state.live().store.locks;
        }
        List<String> byItem = new ArrayList<>(state.committed());
        byItem.sort((one, other) -> one.substring(0, 6).compareTo(other.substring(0, 6)));
        if (first != null && !first.equals(byItem)) {
          return "store " + node + " has committed " + byItem + ", and store 1 " + first;
        }
        first = byItem;
      }
      for (Map.Entry<String, Boolean> one : told.entrySet()) {
        boolean isThere = first.stream().anyMatch(done -> done.endsWith(" " + one.getKey()));
        if (one.getValue() != null && one.getValue() != isThere) {
          return one.getKey() + " was told to be committed: " + one.getValue();
        }
      }
      int open = ((State) kernel.state(0)).live().coordinator.open();
      return open == 0 ? null : "the coordinator still remembers " + open;
    }
  }
}
