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
  private final List<ReviewSection> parts;
  private final AnswerOptions answers;
  private final Godmode.RunContext context;
  private final ReportRequest request;

  InteractiveSession(
      Session session,
      List<ReviewSection> parts,
      AnswerOptions answers,
      Godmode.RunContext context,
      ReportRequest request) {
    this.session = session;
    this.parts = parts;
    this.answers = answers;
    this.context = context;
    this.request = request;
  }

  /**
   * Asks until nothing is open or the person ends it.
   *
   * @param dry whether nothing is written, kept answers included
   */
  void hold(boolean dry, PrintWriter out, PrintWriter err) throws IOException {
    if (dry) {
      ask(new Interview(session, parts, answers.roundsMax()), () -> {}, true);
      return;
    }
    try (SessionDraft draft =
        SessionDraft.open(session, context.user(), context.clock().instant())) {
      if (answers.isRestarted()) {
        draft.forget();
      }
      Interview interview = new Interview(session, parts, answers.roundsMax(), draft::keep);
      int resumed = interview.resume(draft);
      if (resumed > 0) {
        out.print(
            QuestionText.remark(
                "Resuming with "
                    + resumed
                    + (resumed == 1 ? " saved answer" : " saved answers")
                    + " from "
                    + draft.path()
                    + "; --restart discards them.",
                request));
        out.flush();
      }
      try {
        ask(interview, draft::keep, !interview.isPastMap());
      } catch (TerminalAnswers.Interrupted stopped) {
        boolean kept = !session.answers().answeredPaths().isEmpty();
        String how =
            kept
                ? "godmode: interrupted; the design record is unchanged. Your answers are saved in "
                    + draft.path()
                    + "; run the same command to resume, or add --restart to discard them"
                : "godmode: interrupted; nothing was written";
        err.print(WrappedMessage.paragraph(how, request.columns()));
        throw stopped;
      }
      if (!interview.isGateClosed() && interview.impossible().isEmpty()) {
        draft.forget();
      }
    }
  }

  /**
   * @param withMap whether the map comes first; a resumed session may have been past it
   */
  private void ask(Interview interview, Runnable kept, boolean withMap) throws IOException {
    try (TerminalAnswers people =
        TerminalAnswers.on(context.terminals().open(), answers.isPlain(), request)) {
      if (PlannedStoreSettings.of(session.review()).isEmpty()) {
        people.offer(new TopologyCorrectionEditor(session, kept));
      }
      if (withMap) {
        interview.confirmMap(people, answers.isRestarted());
      }
      interview.run(people);
      if ((parts.isEmpty() || parts.contains(ReviewSection.CAP)) && !interview.isGateClosed()) {
        people.confirmFixes();
      }
      if (parts.isEmpty()) {
        people.aspects(session.review());
      }
    }
  }
}
