package godmode.cli;

import godmode.core.report.ReportRequest;
import godmode.core.requirement.Requirement;
import godmode.core.review.Review;
import godmode.engine.interview.TopologyCorrectionEditor;
import godmode.interview.AnswerSource;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.DesignAspectStatuses;
import godmode.interview.Question;
import godmode.interview.Reply;
import godmode.interview.advice.Recommendation;
import godmode.templates.text.AnswerOptionsText;
import godmode.templates.text.QuestionText;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;

/** Gets answers from the user at a terminal, one screen at a time. */
final class TerminalAnswers implements AnswerSource, AutoCloseable {
  private final Terminal terminal;
  private final WaitingPrompt prompt;
  private final ReportRequest request;
  private Optional<TopologyCorrectionEditor> mapEditor = Optional.empty();
  private boolean hasShownKeyHelp;
  private boolean isFinished;

  private TerminalAnswers(Terminal terminal, boolean plain, ReportRequest request) {
    this.terminal = terminal;
    this.prompt =
        new WaitingPrompt(
            plain || !Menu.fits(terminal)
                ? LinePrompt.plain(terminal)
                : new ArrowKeyPrompt(terminal),
            terminal.writer());
    this.request = request;
  }

  /**
   * On a terminal.
   *
   * @param plain whether nothing is redrawn
   * @param request how wide text may be, and whether it has colour
   */
  static TerminalAnswers on(Terminal terminal, boolean plain, ReportRequest request) {
    return new TerminalAnswers(terminal, plain, request);
  }

  /** Lets the person see and correct the map. A plan has none: it is what they just typed. */
  void offer(TopologyCorrectionEditor editor) {
    mapEditor = Optional.of(editor);
  }

  @Override
  public Reply ask(Question question, Progress progress) {
    if (isFinished) {
      return Reply.ENOUGH;
    }
    if (!hasShownKeyHelp) {
      hasShownKeyHelp = true;
      String instructions =
          prompt.marks()
              ? "Choose with arrow keys or digits, then Enter."
              : "Type a number or text.";
      print(
          (progress.number() == 0 ? "" : "\n")
              + QuestionText.plain(instructions, request)
              + QuestionText.plain(
                  "? details, < back, q finish now, Ctrl-D skip, Ctrl-C quit", request));
    }
    print(QuestionText.head(question, progress, request));
    Optional<Reply> reply = Optional.empty();
    if (!question.consequences().options().isEmpty()) {
      SingleChoiceScreen screen =
          new SingleChoiceScreen(question, progress, prompt, request, this::print);
      reply = screen.reply();
      isFinished = screen.isLast();
    }
    Reply finalReply =
        reply.orElseGet(
            () -> new QuestionScreen(question, progress, prompt, request, this::print).reply());
    isFinished |= finalReply.equals(Reply.ENOUGH);
    return finalReply;
  }

  @Override
  public boolean confirmMap(boolean hasPrevious) {
    if (mapEditor.isEmpty() || isFinished) {
      return true;
    }
    print(hasPrevious ? "\n" : "");
    TopologyCorrectionPrompts.Exit exit =
        new TopologyCorrectionPrompts(mapEditor.get(), prompt, request, this::print)
            .confirm(hasPrevious);
    isFinished = exit == TopologyCorrectionPrompts.Exit.FINISH;
    return exit != TopologyCorrectionPrompts.Exit.BACK;
  }

  @Override
  public void confirmNeeds(List<String> functions) {
    if (mapEditor.isPresent() && !isFinished) {
      print("\n");
      isFinished =
          new TopologyCorrectionPrompts(mapEditor.get(), prompt, request, this::print)
                  .confirmNeeds(functions)
              == TopologyCorrectionPrompts.Exit.FINISH;
    }
  }

  /** Lets the person reject fixes before the page is written. */
  void confirmFixes() {
    if (mapEditor.isPresent() && !isFinished) {
      new RiskPrompts(mapEditor.get().risks(), new CorrectionDialog(prompt, request, this::print))
          .confirm();
    }
  }

  @Override
  public void gaps(List<Requirement> unmet) {
    print(AnswerOptionsText.gaps(unmet, request));
  }

  @Override
  public void tell(List<Recommendation> consequences) {
    print(QuestionText.follows(consequences, request));
  }

  @Override
  public void remark(String text) {
    if (!text.isEmpty()) {
      print(QuestionText.remark(text, request));
    }
  }

  /** Says how the design stands when everything was asked. */
  void aspects(Review review) {
    print(QuestionText.aspects(DesignAspectStatuses.of(review), request));
  }

  private void print(String text) {
    prompt.print(text);
  }

  @Override
  public void close() throws IOException {
    prompt.close();
    terminal.close();
  }

  /** The person stopped the session. */
  static final class Interrupted extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
