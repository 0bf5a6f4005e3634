package godmode.patterns.consensus;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RaftRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CONSENSUS, "raft", "a durable replicated log with elections, snapshots and reads")
        .withFiles(
            Flavour.JAVA,
            "Raft.java",
            "RaftCodec.java",
            "RaftJournal.java",
            "RaftMessage.java",
            "RaftNode.java",
            "RaftRecord.java",
            "RaftServer.java",
            "RaftSessions.java",
            "RaftState.java",
            "RaftStep.java",
            "RaftStorage.java",
            "RaftTcp.java",
            "RaftTransport.java",
            "RaftTest.java",
            "RaftJournalTest.java",
            "RaftSessionsTest.java",
            "RaftMembersTest.java",
            "RaftServerTest.java",
            "RaftSimulationTest.java")
        .withFiles(
            Flavour.GO,
            "journal.go",
            "message.go",
            "node.go",
            "raft.go",
            "server.go",
            "sessions.go",
            "state.go",
            "tcp.go",
            "raft_test.go",
            "server_test.go",
            "sessions_test.go",
            "simulation_test.go")
        .withMechanism("need a majority", "two leaders at once, and lost writes")
        .withMechanism(
            "ask before an election", "a node that returns from a partition deposes the leader")
        .withMechanism(
            "step down without a majority", "an isolated leader accepts writes that never commit")
        .withMechanism("draw the time-outs", "split votes repeat, and no leader is elected")
        .withMechanism("keep the vote on disk", "two leaders in one term, after a restart")
        .withMechanism("count votes of its own term only", "late votes create a second leader")
        .withMechanism("vote only for a log that is up to date", "a leader lacks committed entries")
        .withMechanism("refuse leaders of earlier terms", "a log mixes entries of two leaders")
        .withMechanism(
            "confirm nothing that an earlier term asked", "a deposed leader returns stale values")
        .withMechanism("append only to what matches", "committed entries differ between logs")
        .withMechanism("keep entries that match", "a late message removes acknowledged entries")
        .withMechanism(
            "commit no more than was compared", "an entry that no leader sent is applied")
        .withMechanism(
            "count copies of its own term only", "a committed entry is replaced (figure 8)")
        .withMechanism(
            "begin a term with an entry", "reads and old entries wait for the next write")
        .withMechanism("read behind an entry of its own term", "a new leader returns stale values")
        .withMechanism("confirm reads with a majority", "a deposed leader returns stale values")
        .withMechanism(
            "a snapshot knows the term of its entry",
            "a candidate that lacks the snapshot's entries gets a vote")
        .withMechanism("refuse snapshots of the past", "an old snapshot rolls the state back")
        .withMechanism("one change at a time", "two majorities have no server in common")
        .withMechanism(
            "commit in its term before a change",
            "two majorities have no server in common after a leader change")
        .withMechanism("bring the log to who joins", "a new server blocks all writes")
        .withMechanism("a removed leader steps down", "a server that is being removed stays leader")
        .withMechanism("ask for votes as a member", "a removed server starts elections forever")
        .withMechanism("hand over to who has everything", "the chosen successor loses the election")
        .withMechanism("lead on if nobody takes over", "writes are refused forever")
        .withMechanism("save before sending", "a crash loses state that other nodes rely on")
        .withMechanism("stop when the disk fails", "other nodes rely on state that was never saved")
        .withMechanism("answer who asked", "a client gets the result of another client's command")
        .withMechanism("apply a command once", "a retried command is applied twice")
        .withMechanism(
            "refuse who was forgotten", "a retry is applied twice after its session expired")
        .withMechanism("keep sessions in snapshots", "a retry is applied twice after a snapshot")
        .withMechanism("forget who is silent", "sessions fill the memory")
        .withMechanism("flush before answering", "a power loss drops acknowledged writes")
        .withMechanism("check what was written", "a torn write is accepted as complete")
        .withMechanism("cut off what a crash left", "records after a torn write cannot be read")
        .withMechanism("refuse a damaged journal", "acknowledged writes are lost silently");
  }
}
