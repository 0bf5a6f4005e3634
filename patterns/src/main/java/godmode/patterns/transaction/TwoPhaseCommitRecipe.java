package godmode.patterns.transaction;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class TwoPhaseCommitRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.TRANSACTION,
            "two-phase-commit",
            "commits in all stores or in none; blocks while its coordinator is down")
        .called("2pc")
        .in(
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
        .without("wait for every vote", "some participants commit although others cannot")
        .without("count each participant once", "a duplicate vote is counted twice")
        .without(
            "write the decision before telling it",
            "after a crash, some participants abort a committed transaction")
        .without(
            "remember until everybody has committed",
            "the last participant to ask is told to abort")
        .without("ask again for a vote", "one lost message aborts a transaction")
        .without("presume abort", "a participant waits forever for a decision that was never made")
        .without("abort what takes too long", "one silent participant blocks all others")
        .without("write the vote before giving it", "a crash loses a yes vote")
        .without("stay in doubt", "a timeout aborts a transaction that others commit")
        .without("ask what was decided", "a lost decision leaves locks forever")
        .without("take the locks again", "other transactions read and change in-doubt data")
        .without("commit before forgetting", "a crash in between loses the work")
        .without("say again that it is done", "the coordinator never discards the transaction")
        .without("flush before answering", "a power loss drops a yes vote")
        .without("check what was written", "a torn write is accepted as complete")
        .without("cut off what a crash left", "records after a torn write cannot be read")
        .without("refuse a damaged journal", "yes votes are lost silently")
        .afterWord("choices.*.chosen", "two-phase", "2pc", "xa");
  }
}
