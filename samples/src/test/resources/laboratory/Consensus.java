package com.example;

import godmode.simulate.timed.fault.FaultSchedule;
import godmode.simulate.timed.experiment.RegisterHistoryChecker;
import godmode.simulate.timed.kernel.SimulatedCluster;
import godmode.simulate.timed.kernel.ClientJournal;
import godmode.simulate.timed.kernel.EventLoop;
import godmode.simulate.timed.kernel.Observer;
import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.network.NetworkConditions;
import godmode.simulate.timed.network.Latency;
import godmode.simulate.timed.protocol.raft.RaftAdmin;
import godmode.simulate.timed.protocol.raft.RaftClient;
import godmode.simulate.timed.protocol.raft.RaftMessage.Change;
import godmode.simulate.timed.protocol.raft.RaftMessage.Read;
import godmode.simulate.timed.protocol.raft.RaftMessage.Reply;
import godmode.simulate.timed.protocol.raft.RaftMessage.Write;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A generated server behind the interface of the laboratory, with the laboratory's clients. */
public final class Consensus implements Protocol<Consensus.State, Object> {
  private static final long MILLI = 1_000_000;
  private static final long ASKS = 4_000 * MILLI;
  private static final long END = 7_000 * MILLI;
  private static final long TICK_MILLIS = 10;
  private static final int CLIENTS = 3;

  private final int members;
  private final Map<Integer, Long> sessions;

  /**
   * @param sessions of clients, which those of the laboratory do not send along
   */
  private Consensus(int members, Map<Integer, Long> sessions) {
    this.members = members;
    this.sessions = sessions;
  }

  /** What is on disk; the rest is gone with the process. */
  public record State(int self, byte[] disk, Live live) {}

  /** How many operations were answered, and what went wrong. */
  public record Result(int answered, Optional<String> wrong) {}

  /** A process. */
  private static final class Live {
    final Machine machine = new Machine();
    final Disk disk;
    NAMENode node;
    long now;

    Live(Disk disk) {
      this.disk = disk;
    }
  }

  /** Items with values. */
  private static final class Machine implements NAMENode.Machine {
    int version;
    int digest;
    final Map<Integer, Integer> items = new TreeMap<>();

    @Override
    public byte[] apply(byte[] command) {
      version++;
      digest = 31 * digest + Arrays.hashCode(command);
      int[] numbers = numbers(command);
      items.put(numbers[0], numbers[1]);
      return new byte[0];
    }

    @Override
    public byte[] query(byte[] question) {
      return text(items.getOrDefault(numbers(question)[0], 0));
    }

    @Override
    public byte[] snapshot() {
      List<Integer> all = new ArrayList<>(List.of(version, digest));
      items.forEach((item, value) -> all.addAll(List.of(item, value)));
      return text(all.toArray());
    }

    @Override
    public void restore(byte[] state) {
      int[] all = numbers(state);
      version = all[0];
      digest = all[1];
      items.clear();
      for (int i = 2; i < all.length; i += 2) {
        items.put(all[i], all[i + 1]);
      }
    }

    static byte[] text(Object... numbers) {
      StringBuilder text = new StringBuilder();
      for (Object number : numbers) {
        text.append(number).append(' ');
      }
      return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    static int[] numbers(byte[] text) {
      return Arrays.stream(new String(text, StandardCharsets.UTF_8).split(" "))
          .mapToInt(Integer::parseInt)
          .toArray();
    }
  }

  @Override
  public State start(int self, Outbox<Object> out) {
    return opened(self, new byte[0], out);
  }

  @Override
  public State restart(State disk, int self, Outbox<Object> out) {
    return opened(self, disk.disk(), out);
  }

  private State opened(int self, byte[] disk, Outbox<Object> out) {
    Live live = new Live(new Disk(disk, out));
    RandomGenerator random =
        () -> (long) live.disk.out.random(1 << 30) << 34 ^ (long) live.disk.out.random(1 << 30) << 8;
    try {
      live.node =
          new NAMENode(
              new NAME.Options(self, members, 150, 40, 20),
              new NAMEStorage.OfJournal(new NAMEJournal(live.disk)),
              (to, message) -> live.disk.out.send(to, message),
              new NAMESessions(live.machine, CLIENTS),
              50,
              random,
              0);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    out.setTimer(0, TICK_MILLIS * MILLI, TICK_MILLIS * MILLI);
    return new State(self, live.disk.read(), live);
  }

  @Override
  public State expire(State state, int timer, Outbox<Object> out) {
    Live live = state.live();
    live.disk.out = out;
    live.now += TICK_MILLIS;
    live.node.tick(live.now);
    out.setTimer(0, TICK_MILLIS * MILLI, TICK_MILLIS * MILLI);
    return new State(state.self(), live.disk.read(), live);
  }

  @Override
  public State receive(State state, int from, Object message, Outbox<Object> out) {
    Live live = state.live();
    live.disk.out = out;
    if (message instanceof Write write) {
      write(live, from, write);
    } else if (message instanceof Read read) {
      live.node
          .read(Machine.text(read.item()), live.now)
          .whenComplete(
              (value, failure) -> {
                int seen = failure == null ? Machine.numbers(value)[0] : 0;
                reply(live, from, read.serial(), failure == null, seen, failure);
              });
    } else if (message instanceof Change change) {
      // only Raft: live.node.change(change.server(), change.votes(), live.now);
      // only Raft: live.node.handOver(change.server(), live.now);
    } else {
      live.node.receive(from, (NAMEMessage) message, live.now);
    }
    return new State(state.self(), live.disk.read(), live);
  }

  /** A client without a session gets one first, and has to ask again. */
  private void write(Live live, int from, Write write) {
    Long session = sessions.get(from);
    byte[] command =
        session == null
            ? NAMESessions.open()
            : NAMESessions.command(
                session, write.serial(), Machine.text(write.item(), write.value()));
    live.node
        .write(command, live.now)
        .whenComplete(
            (told, failure) -> {
              if (failure == null && session == null) {
                sessions.putIfAbsent(from, NAMESessions.session(told));
              }
              boolean isDone = failure == null && session != null && told.length > 0;
              reply(live, from, write.serial(), isDone, 0, failure);
            });
  }

  private static void reply(
      Live live, int to, int serial, boolean isDone, int value, Throwable failure) {
    int leader = failure instanceof NAMENode.NotLeader elsewhere ? elsewhere.leader() : -1;
    live.disk.out.send(to, new Reply(serial, isDone, value, leader));
  }

  /** Runs servers and clients under these faults. */
  public static Result run(int members, FaultSchedule schedule, long seed) {
    List<Protocol<?, Object>> nodes = new ArrayList<>();
    Map<Integer, Long> sessions = new HashMap<>();
    for (int server = 0; server < members; server++) {
      nodes.add(new Consensus(members, sessions));
    }
    for (int client = 0; client < CLIENTS; client++) {
      nodes.add(asking(new RaftClient(members, 3, 20 * MILLI, 150 * MILLI, ASKS)));
    }
    nodes.add(asking(new RaftAdmin(members, 100 * MILLI, ASKS)));
    NetworkConditions conditions =
        NetworkConditions.of(nodes.size(), new Latency.Uniform(MILLI / 2, 3 * MILLI / 2))
            .withFaultRates(20_000, 20_000, 20_000);
    Checks checks = new Checks();
    EventLoop<Object> kernel =
        new EventLoop<>(new SimulatedCluster<>(nodes, members, conditions), schedule, seed, checks);
    try {
      while (checks.wrong == null && kernel.now() < END && kernel.step()) {}
    } catch (RuntimeException failure) {
      return new Result(0, Optional.of(failure.toString()));
    }
    return new Result(answered(kernel.journal()), checks.verdict(kernel, members));
  }

  @SuppressWarnings("unchecked") // it is sent replies only
  private static Protocol<?, Object> asking(Protocol<?, ?> client) {
    return (Protocol<?, Object>) client;
  }

  private static int answered(ClientJournal journal) {
    int answered = 0;
    for (int i = 0; i < journal.size(); i++) {
      ClientJournal.Edge edge = journal.edge(i);
      answered += edge == ClientJournal.Edge.END_WRITE || edge == ClientJournal.Edge.END_READ ? 1 : 0;
    }
    return answered;
  }

  /** Whoever has applied so many commands has applied the same. */
  private static final class Checks implements Observer<Object> {
    final Map<Integer, Integer> digests = new HashMap<>();
    String wrong;

    @Override
    public void stepped(long now, int node, Object before, Object after) {
      if (after instanceof State state) {
        Machine machine = state.live().machine;
        Integer other = digests.putIfAbsent(machine.version, machine.digest);
        if (other != null && other != machine.digest) {
          wrong = "server " + node + " differs after " + machine.version + " commands";
        }
      }
    }

    Optional<String> verdict(EventLoop<Object> kernel, int members) {
      if (wrong != null) {
        return Optional.of(wrong);
      }
      Map<Integer, Integer> versions = new TreeMap<>();
      for (int i = 0; i < members; i++) {
        if (kernel.isUp(i)) {
          versions.put(i, ((State) kernel.state(i)).live().machine.version);
        }
      }
      for (int i = 0; i < members; i++) {
        NAME server = ((State) kernel.state(i)).live().node.core();
        if (server.isLeader()) {
          // only Raft: versions.keySet().retainAll(server.members());
        }
      }
      return versions.values().stream().distinct().count() > 1
          ? Optional.of("in the end servers have applied " + versions)
          : RegisterHistoryChecker.linearizable(kernel.journal());
    }
  }
}
