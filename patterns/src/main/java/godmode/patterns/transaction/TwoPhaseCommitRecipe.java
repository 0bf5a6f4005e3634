package godmode.patterns.transaction;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for two-phase commit. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class TwoPhaseCommitRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.TRANSACTION,
            "two-phase-commit",
            "commits in all stores or in none; blocks while its coordinator is down")
        .withAliases("2pc")
        .withFiles(
            Flavour.JAVA,
            "TwoPhaseCodec.java",
            "TwoPhaseCoordinator.java",
            "TwoPhaseJournal.java",
            "TwoPhaseLog.java",
            "TwoPhaseMessage.java",
            "TwoPhaseParticipant.java",
            "TwoPhaseServer.java",
            "TwoPhaseTcp.java",
            "TwoPhaseTransport.java",
            "TwoPhaseCommitTest.java",
            "TwoPhaseJournalTest.java",
            "TwoPhaseServerTest.java")
        .warning(
            "it blocks: a participant that has voted yes keeps its locks until the coordinator recovers")
        .withMechanism("wait for every vote", "some participants commit although others cannot")
        .withMechanism("count each participant once", "a duplicate vote is counted twice")
        .withMechanism(
            "write the decision before telling it",
            "after a crash, some participants abort a committed transaction")
        .withMechanism(
            "remember until everybody has committed",
            "the last participant to ask is told to abort")
        .withMechanism("ask again for a vote", "one lost message aborts a transaction")
        .withMechanism(
            "presume abort", "a participant waits forever for a decision that was never made")
        .withMechanism("abort what takes too long", "one silent participant blocks all others")
        .withMechanism("write the vote before giving it", "a crash loses a yes vote")
        .withMechanism("stay in doubt", "a timeout aborts a transaction that others commit")
        .withMechanism("ask what was decided", "a lost decision leaves locks forever")
        .withMechanism("take the locks again", "other transactions read and change in-doubt data")
        .withMechanism("commit before forgetting", "a crash in between loses the work")
        .withMechanism(
            "say again that it is done", "the coordinator never discards the transaction")
        .withMechanism("flush before answering", "a power loss drops a yes vote")
        .withMechanism("check what was written", "a torn write is accepted as complete")
        .withMechanism("cut off what a crash left", "records after a torn write cannot be read")
        .withMechanism("refuse a damaged journal", "yes votes are lost silently")
        .selectedByWord("choices.*.chosen", "two-phase", "2pc", "xa");
  }
}
