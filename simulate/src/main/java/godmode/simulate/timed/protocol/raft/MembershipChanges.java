package godmode.simulate.timed.protocol.raft;

import godmode.simulate.timed.protocol.raft.RaftMessage.Change;
import godmode.simulate.timed.protocol.raft.RaftMessage.Reply;
import godmode.simulate.timed.protocol.raft.RaftState.Joining;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Membership changes, one server at a time (section 4.1). A new server first catches up in rounds,
 * each up to the leader's last index at the start of the round. It becomes a voter once a round
 * takes less than an election timeout (section 4.2.1), so adding it does not stall the others.
 */
final class MembershipChanges {
  /** The number of timeouts that a leader waits for a lagging or unresponsive server. */
  private static final int TIMEOUTS_MAX = 10;

  private final RaftStep step;

  MembershipChanges(RaftStep step) {
    this.step = step;
  }

  void change(int client, Change change) {
    if (!step.requests.leads(client, 0)) {
      return;
    }
    List<Integer> voters = step.log.voters().now();
    // The previous change must be committed, and so must an entry of this leader's term.
    boolean isReady = step.log.votersIndex() <= step.commit && step.requests.hasCommitted();
    boolean changesVoters = voters.contains(change.server()) != change.votes();
    boolean leavesVoter = change.votes() || voters.size() > 1;
    boolean isAllowed = isReady || step.options.lacks(RaftMutant.PREMATURE_MEMBERSHIP);
    if (!isAllowed || !changesVoters || !leavesVoter || step.joining.isPresent()) {
      step.out.send(client, new Reply(0, false, 0, step.self));
    } else if (change.votes() && !step.options.lacks(RaftMutant.NO_CATCH_UP)) {
      begin(new Joining(change.server(), client, step.log.last(), false, TIMEOUTS_MAX));
      step.replication.send(change.server());
    } else {
      propose(change.server(), change.votes());
      step.out.send(client, new Reply(0, true, 0, step.self));
    }
  }

  private void propose(int server, boolean isAdded) {
    List<Integer> voters = new ArrayList<>(step.log.voters().now());
    if (isAdded) {
      voters.add(server);
    } else {
      voters.remove((Integer) server);
    }
    step.replication.propose(new Command.Members(voters.stream().sorted().toList()));
    step.replication.replicate();
  }

  private void begin(Joining round) {
    step.joining = Optional.of(round);
    step.out.setTimer(Raft.CATCH_UP, step.options.electionLeast(), step.options.electionLeast());
  }

  boolean isJoining(int server) {
    return step.joining.isPresent() && step.joining.get().server() == server;
  }

  /** A server has everything up to there. */
  void appended(int server, int match) {
    if (!isJoining(server) || match < step.joining.get().goal()) {
      return;
    }
    Joining round = step.joining.get();
    if (round.isSlow()) {
      begin(new Joining(server, round.client(), step.log.last(), false, round.patience()));
    } else {
      end(true);
      propose(server, true);
    }
  }

  /** Marks the round as too slow to end the catch-up, or gives up after too many timeouts. */
  void timedOut() {
    if (step.joining.isEmpty()) {
      return;
    }
    Joining round = step.joining.get();
    if (round.patience() <= 1) {
      end(false);
    } else {
      begin(new Joining(round.server(), round.client(), round.goal(), true, round.patience() - 1));
    }
  }

  /** Ends the catch-up, and reports the result to the requester. */
  void end(boolean isAdded) {
    step.joining.ifPresent(
        round -> {
          step.out.cancelTimer(Raft.CATCH_UP);
          step.out.send(round.client(), new Reply(0, isAdded, 0, step.self));
        });
    step.joining = Optional.empty();
  }
}
