package godmode.cli;

import godmode.core.report.ReportRequest;
import godmode.core.report.ReviewSection;
import godmode.engine.interview.Interview;
import godmode.engine.interview.SessionDraft;
import godmode.engine.interview.TopologyCorrectionEditor;
import godmode.engine.session.Session;
import godmode.templates.PlannedStoreSettings;
import godmode.templates.text.QuestionText;
import godmode.templates.text.WrappedMessage;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** Runs the interview at a terminal: resumes an interrupted one, and saves after each answer. */
final class InteractiveSession {
  private final Session session;
  private final List<ReviewSection> sections;
  private final AnswerOptions answerOptions;
  private final Godmode.RunContext context;
  private final ReportRequest request;

  InteractiveSession(
      Session session,
      List<ReviewSection> parts,
      AnswerOptions answers,
      Godmode.RunContext context,
      ReportRequest request) {
    this.session = session;
    this.sections = parts;
    this.answerOptions = answers;
    this.context = context;
    this.request = request;
  }

  /**
   * Asks until nothing is open or the person ends the interview.
   *
   * @param isDryRun whether to write nothing, not even the draft that saves the answers so far
   */
  void hold(boolean isDryRun, PrintWriter out, PrintWriter err) throws IOException {
    if (isDryRun) {
      ask(new Interview(session, sections, answerOptions.roundsMax()), () -> {}, true);
      return;
    }
    try (SessionDraft draft =
        SessionDraft.open(session, context.user(), context.clock().instant())) {
      if (answerOptions.isRestarted()) {
        draft.forget();
      }
      Interview interview =
          new Interview(session, sections, answerOptions.roundsMax(), draft::keep);
      int resumedCount = interview.resume(draft);
      if (resumedCount > 0) {
        out.print(
            QuestionText.remark(
                "Resuming with "
                    + resumedCount
                    + (resumedCount == 1 ? " saved answer" : " saved answers")
                    + " from "
                    + draft.path()
                    + "; --restart discards them.",
                request));
        out.flush();
      }
      try {
        ask(interview, draft::keep, !interview.isPastMap());
      } catch (TerminalAnswers.Interrupted stopped) {
        boolean hasAnswers = !session.answers().answeredPaths().isEmpty();
        String message =
            hasAnswers
                ? "godmode: interrupted; the design record is unchanged. Your answers are saved in "
                    + draft.path()
                    + "; run the same command to resume, or add --restart to discard them"
                : "godmode: interrupted; nothing was written";
        err.print(WrappedMessage.paragraph(message, request.columns()));
        throw stopped;
      }
      // Otherwise the answers cannot go into the design record yet, so the draft must keep them.
      if (!interview.isGateClosed() && interview.impossible().isEmpty()) {
        draft.forget();
      }
    }
  }

  /**
   * @param withMap whether the map comes first; a resumed session may have been past it
   */
  private void ask(Interview interview, Runnable onAnswer, boolean withMap) throws IOException {
    try (TerminalAnswers terminalAnswers =
        TerminalAnswers.on(context.terminals().open(), answerOptions.isPlain(), request)) {
      // A planned system has no detected map that could be corrected.
      if (PlannedStoreSettings.of(session.review()).isEmpty()) {
        terminalAnswers.offer(new TopologyCorrectionEditor(session, onAnswer));
      }
      if (withMap) {
        interview.confirmMap(terminalAnswers, answerOptions.isRestarted());
      }
      interview.run(terminalAnswers);
      // The CAP analysis lists the fixes, and is written only once CAP is decided.
      if ((sections.isEmpty() || sections.contains(ReviewSection.CAP))
          && !interview.isGateClosed()) {
        terminalAnswers.confirmFixes();
      }
      if (sections.isEmpty()) {
        terminalAnswers.aspects(session.review());
      }
    }
  }
}
