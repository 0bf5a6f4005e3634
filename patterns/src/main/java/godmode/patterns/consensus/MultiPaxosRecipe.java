package godmode.patterns.consensus;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MultiPaxosRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CONSENSUS,
            "multi-paxos",
            "a replicated log with a stable leader, ballots and snapshots")
        .called("paxos")
        .in(
            Flavour.JAVA,
            "Paxos.java",
            "PaxosCodec.java",
            "PaxosJournal.java",
            "PaxosMessage.java",
            "PaxosNode.java",
            "PaxosRecord.java",
            "PaxosServer.java",
            "PaxosSessions.java",
            "PaxosState.java",
            "PaxosStep.java",
            "PaxosStorage.java",
            "PaxosTcp.java",
            "PaxosTransport.java",
            "PaxosTest.java",
            "PaxosJournalTest.java",
            "PaxosSessionsTest.java",
            "PaxosServerTest.java",
            "PaxosSimulationTest.java")
        .without("need a majority", "two leaders at once, and lost writes")
        .without("ballots of its own", "two leaders in one ballot")
        .without("use no ballot twice", "two proposals in one ballot, after a restart")
        .without(
            "promise no lower ballot", "an old leader counts acceptors that follow a newer one")
        .without(
            "keep the promise on disk",
            "an old leader counts a restarted acceptor that followed a newer one")
        .without("accept in no lower ballot", "a chosen value is replaced")
        .without("keep what was accepted on disk", "a chosen value is forgotten")
        .without("propose what was accepted", "a chosen value is replaced")
        .without("the highest ballot counts", "a chosen value is replaced by an unchosen one")
        .without("fill gaps", "entries after a gap are never applied")
        .without("count answers to its own ballot only", "late promises create a second leader")
        .without("learn only what this leader proposed", "a value that was not chosen is applied")
        .without(
            "a promise comes with the snapshot",
            "a leader proposes for slots that are already decided")
        .without("tell again what a restart forgot", "a restarted node lags forever")
        .without("refuse snapshots of the past", "an old snapshot rolls the state back")
        .without("read behind what was inherited", "a new leader returns stale values")
        .without("confirm reads with a majority", "a deposed leader returns stale values")
        .without(
            "step down without a majority", "an isolated leader accepts writes that never commit")
        .without("draw the time-outs", "competing proposers preempt each other forever")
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
