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
        .in(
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
        .in(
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
        .without("need a majority", "two leaders at once, and lost writes")
        .without(
            "ask before an election", "a node that returns from a partition deposes the leader")
        .without(
            "step down without a majority", "an isolated leader accepts writes that never commit")
        .without("draw the time-outs", "split votes repeat, and no leader is elected")
        .without("keep the vote on disk", "two leaders in one term, after a restart")
        .without("count votes of its own term only", "late votes create a second leader")
        .without("vote only for a log that is up to date", "a leader lacks committed entries")
        .without("refuse leaders of earlier terms", "a log mixes entries of two leaders")
        .without(
            "confirm nothing that an earlier term asked", "a deposed leader returns stale values")
        .without("append only to what matches", "committed entries differ between logs")
        .without("keep entries that match", "a late message removes acknowledged entries")
        .without("commit no more than was compared", "an entry that no leader sent is applied")
        .without("count copies of its own term only", "a committed entry is replaced (figure 8)")
        .without("begin a term with an entry", "reads and old entries wait for the next write")
        .without("read behind an entry of its own term", "a new leader returns stale values")
        .without("confirm reads with a majority", "a deposed leader returns stale values")
        .without(
            "a snapshot knows the term of its entry",
            "a candidate that lacks the snapshot's entries gets a vote")
        .without("refuse snapshots of the past", "an old snapshot rolls the state back")
        .without("one change at a time", "two majorities have no server in common")
        .without(
            "commit in its term before a change",
            "two majorities have no server in common after a leader change")
        .without("bring the log to who joins", "a new server blocks all writes")
        .without("a removed leader steps down", "a server that is being removed stays leader")
        .without("ask for votes as a member", "a removed server starts elections forever")
        .without("hand over to who has everything", "the chosen successor loses the election")
        .without("lead on if nobody takes over", "writes are refused forever")
        .without("save before sending", "a crash loses state that other nodes rely on")
        .without("stop when the disk fails", "other nodes rely on state that was never saved")
        .without("answer who asked", "a client gets the result of another client's command")
        .without("apply a command once", "a retried command is applied twice")
        .without("refuse who was forgotten", "a retry is applied twice after its session expired")
        .without("keep sessions in snapshots", "a retry is applied twice after a snapshot")
        .without("forget who is silent", "sessions fill the memory")
        .without("flush before answering", "a power loss drops acknowledged writes")
        .without("check what was written", "a torn write is accepted as complete")
        .without("cut off what a crash left", "records after a torn write cannot be read")
        .without("refuse a damaged journal", "acknowledged writes are lost silently");
  }
}
