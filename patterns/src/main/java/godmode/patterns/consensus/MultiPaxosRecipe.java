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
        .withAliases("paxos")
        .withFiles(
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
        .withMechanism("need a majority", "two leaders at once, and lost writes")
        .withMechanism("ballots of its own", "two leaders in one ballot")
        .withMechanism("use no ballot twice", "two proposals in one ballot, after a restart")
        .withMechanism(
            "promise no lower ballot", "an old leader counts acceptors that follow a newer one")
        .withMechanism(
            "keep the promise on disk",
            "an old leader counts a restarted acceptor that followed a newer one")
        .withMechanism("accept in no lower ballot", "a chosen value is replaced")
        .withMechanism("keep what was accepted on disk", "a chosen value is forgotten")
        .withMechanism("propose what was accepted", "a chosen value is replaced")
        .withMechanism("the highest ballot counts", "a chosen value is replaced by an unchosen one")
        .withMechanism("fill gaps", "entries after a gap are never applied")
        .withMechanism(
            "count answers to its own ballot only", "late promises create a second leader")
        .withMechanism(
            "learn only what this leader proposed", "a value that was not chosen is applied")
        .withMechanism(
            "a promise comes with the snapshot",
            "a leader proposes for slots that are already decided")
        .withMechanism("tell again what a restart forgot", "a restarted node lags forever")
        .withMechanism("refuse snapshots of the past", "an old snapshot rolls the state back")
        .withMechanism("read behind what was inherited", "a new leader returns stale values")
        .withMechanism("confirm reads with a majority", "a deposed leader returns stale values")
        .withMechanism(
            "step down without a majority", "an isolated leader accepts writes that never commit")
        .withMechanism("draw the time-outs", "competing proposers preempt each other forever")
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
