package godmode.cli;

import godmode.cli.grid.GridScreen;
import godmode.cli.screen.FullScreen;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.review.Review;
import godmode.engine.interview.PageEditor;
import godmode.engine.interview.TopologyCorrectionEditor;
import godmode.interview.AnswerSource;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.DesignAspectStatuses;
import godmode.interview.FunctionQuestions;
import godmode.interview.Question;
import godmode.interview.Reply;
import godmode.interview.advice.Recommendation;
import godmode.templates.page.LineId;
import godmode.templates.page.PagePreview;
import godmode.templates.text.AnswerOptionsText;
import godmode.templates.text.QuestionText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;

/** Gets answers from the user at a terminal, one screen at a time. */
final class TerminalAnswers implements AnswerSource, AutoCloseable {
  private final Terminal terminal;
  private final WaitingPrompt prompt;

  /** The rendering options: how wide text may be, and whether it has color. */
  private final ReportRequest request;

  /** Empty until {@link #offer} is called; without it, no screen for corrections is shown. */
  private Optional<TopologyCorrectionEditor> mapEditor = Optional.empty();

  private Optional<DeploymentStep> deploymentStep = Optional.empty();

  private boolean hasShownKeyHelp;

  private boolean endsWithPage;

  /**
   * Whether the latest reply was a typed correction, whose effect the repeated question must show.
   */
  private boolean isCorrected;

  /** Whether the user has ended the interview early, so that nothing more is asked. */
  private boolean isFinished;

  private TerminalAnswers(Terminal terminal, boolean plain, ReportRequest request) {
    this.terminal = terminal;
    // Arrow keys need a terminal that can redraw lines in place.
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

  /**
   * Lets the user see and correct the map, which lists the functions and stores of a deployment. A
   * plan has none: it is what they just typed.
   */
  void offer(TopologyCorrectionEditor editor) {
    mapEditor = Optional.of(editor);
  }

  void offer(DeploymentStep step) {
    deploymentStep = Optional.of(step);
  }

  /** Makes the first question announce the screens that its counter leaves out. */
  void announcePage() {
    endsWithPage = mapEditor.isPresent();
  }

  boolean hasFullScreen() {
    return prompt.marks() && FullScreen.fits(terminal);
  }

  /** Gives the whole terminal to a dialog, and restores it however that ends. */
  <T> T onFullScreen(Function<FullScreen, T> dialog) {
    return prompt.read(
        () -> {
          try (FullScreen screen = new FullScreen(terminal)) {
            return dialog.apply(screen);
          } catch (UserInterruptException stop) {
            throw new Interrupted();
          }
        });
  }

  CorrectionDialog dialog() {
    return new CorrectionDialog(prompt, request, this::print);
  }

  @Override
  public boolean offersDeployments() {
    return deploymentStep.filter(DeploymentStep::hasChoice).isPresent();
  }

  @Override
  public Reply chooseDeployment() {
    try {
      Reply reply = deploymentStep.orElseThrow().ask(dialog());
      isFinished |= reply.equals(Reply.ENOUGH);
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Reply ask(Question question, Progress progress) {
    if (isFinished) {
      return Reply.ENOUGH;
    }
    if (!hasShownKeyHelp) {
      hasShownKeyHelp = true;
      // Only the prompt with arrow keys marks the selected option.
      String instructions =
          prompt.marks()
              ? "Choose with arrow keys or digits, then Enter."
              : "Type a number or text.";
      print(
          "\n"
              + QuestionText.plain(instructions, request)
              + QuestionText.plain(
                  "? details, < back, q finish now, Ctrl-D skip, Ctrl-C quit", request));
      if (endsWithPage) {
        print(
            QuestionText.plain(
                "After these questions come the facts kept twice, and a preview of the page.",
                request));
      }
    }
    boolean hasGrid = hasGrid();
    Question shown =
        hasGrid && !isCorrected
            ? FunctionQuestions.withoutNeeds(question, mapEditor.orElseThrow().review())
            : question;
    print(QuestionText.head(shown, progress, request, !hasGrid));
    Optional<Reply> reply = Optional.empty();
    // The options are ready-made answers to all fields of the question at once.
    if (!question.consequences().options().isEmpty()) {
      SingleChoiceScreen screen =
          new SingleChoiceScreen(
              hasGrid
                  ? FunctionQuestions.withApplicableOptions(
                      question, mapEditor.orElseThrow().review())
                  : question,
              progress,
              prompt,
              request,
              this::print);
      reply = screen.reply();
      // The user may ask to finish while giving the reason for an answer, which still counts.
      isFinished = screen.isLast();
    }
    // Without a ready-made answer, each field is asked for separately.
    Reply finalReply =
        reply.orElseGet(
            () -> new QuestionScreen(question, progress, prompt, request, this::print).reply());
    isFinished |= finalReply.equals(Reply.ENOUGH);
    isCorrected = finalReply.equals(Reply.CORRECTED);
    return finalReply;
  }

  private GridScreen grid(FullScreen screen) {
    TopologyCorrectionEditor editor = mapEditor.orElseThrow();
    return new GridScreen(screen, editor, new GridCommands(screen, editor));
  }

  @Override
  public boolean hasGrid() {
    return hasFullScreen() && mapEditor.filter(it -> GridScreen.hasCells(it.review())).isPresent();
  }

  /**
   * Shows the grid for correction, or else the map.
   *
   * @param hasPrevious whether the choice of a deployment was shown before
   * @return false if the user goes back to that choice
   */
  @Override
  public boolean confirmMap(boolean hasPrevious) {
    if (mapEditor.isEmpty() || isFinished) {
      return true;
    }
    if (hasGrid()) {
      Reply reply = onFullScreen(screen -> grid(screen).run(hasPrevious));
      isFinished = reply.equals(Reply.ENOUGH);
      return !reply.equals(Reply.BACK);
    }
    print(hasPrevious ? "\n" : "");
    TopologyCorrectionPrompts.Exit exit =
        new TopologyCorrectionPrompts(mapEditor.get(), prompt, request, this::print)
            .confirm(hasPrevious);
    isFinished = exit == TopologyCorrectionPrompts.Exit.FINISH;
    return exit != TopologyCorrectionPrompts.Exit.BACK;
  }

  @Override
  public void confirmNeeds(List<String> functionNames) {
    if (mapEditor.isPresent() && !isFinished && !hasGrid()) {
      print("\n");
      isFinished =
          new TopologyCorrectionPrompts(mapEditor.get(), prompt, request, this::print)
                  .confirmNeeds(functionNames)
              == TopologyCorrectionPrompts.Exit.FINISH;
    }
  }

  /** Lets the person edit the page before it is written, and returns whether they saw all of it. */
  boolean confirmPage(PageEditor editor) {
    if (isFinished) {
      return false;
    }
    PreviewActions actions = new PreviewActions(editor, dialog(), it -> correctCells(editor, it));
    if (hasFullScreen()) {
      new OwnFixPrompts(editor, dialog()).askAll();
      return new PreviewScreen(actions).confirm(this) == 0;
    }
    new PreviewPrompts(actions).confirm();
    return true;
  }

  private void correctCells(PageEditor editor, PagePreview.Entry entry) {
    if (hasGrid()) {
      // The subject of an arrow is "source:target".
      String component =
          entry.is(LineId.Kind.ARROW) ? entry.subject().split(":", 2)[1] : entry.subject();
      onFullScreen(screen -> grid(screen).at(component).run(/* hasPrevious= */ true));
    } else if (entry.is(LineId.Kind.OUTAGE)) {
      new CellPrompts(editor.cells(), dialog())
          .correct(
              Stream.concat(
                      Stream.of(entry.subject()), entry.sharing().stream().map(LineId::subject))
                  .flatMap(it -> editor.cells().grid().row(it).stream())
                  .toList());
    } else {
      mapEditor.ifPresentOrElse(
          it -> new TopologyCorrectionPrompts(it, prompt, request, this::print).confirm(false),
          () -> remark("The arrows of a plan follow 'services' in its design record."));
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

  /** Asks about the facts that are kept twice, and about the cells that contradict them. */
  void confirmPairs() {
    if (mapEditor.isPresent() && !isFinished) {
      isFinished = !new PairPrompts(mapEditor.get().pairs(), dialog()).askAll();
      // Piped answers must not meet questions that their script does not expect.
      if (!isFinished && hasGrid()) {
        new ConflictPrompts(mapEditor.get().grid(), dialog()).askAll();
      }
    }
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
