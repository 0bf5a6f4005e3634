package godmode.cli;

import godmode.core.consistency.ConflictingAnswers;
import godmode.core.report.AllowedDecisionValues;
import godmode.core.report.ReportRequest;
import godmode.core.report.ReviewSection;
import godmode.core.review.MergeGate;
import godmode.core.review.OpenDecision;
import godmode.core.review.Review;
import godmode.core.review.Severity;
import godmode.engine.Engine;
import godmode.engine.UserError;
import godmode.engine.analysis.Phase;
import godmode.engine.check.BaselineFile;
import godmode.engine.check.MergeCheck;
import godmode.engine.fix.Fixer;
import godmode.engine.interview.Interview;
import godmode.engine.interview.SessionFiles;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import godmode.interview.AllowedAnswers;
import godmode.interview.QuestionField;
import godmode.templates.SectionView;
import godmode.templates.text.InterviewOpeningLine;
import godmode.templates.text.OpenDecisionsText;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The main command: detects a system, asks for open decisions and reviews the design. */
@Command(
    name = "distributed",
    description = {
      "Review the design of a distributed system from its repository.",
      "",
      "By default it shows the detected topology, asks the open questions and writes a design"
          + " record, two documents and a log entry. Part options can be combined. --topology,"
          + " --failures and --validate write nothing."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no findings at or above --fail-on",
      "1:findings at or above --fail-on, or outdated documents with --check",
      "2:usage error, unreadable path, or invalid answers, design record or configuration",
      "3:required decisions are open, or files could not be read with --strict",
      "4:no components found",
      "70:internal error, no result",
      "130:interrupted, no partial files"
    })
@SuppressWarnings("NullAway.Init") // picocli fills the fields
class DistributedCommand implements Callable<Integer> {
  private final Godmode.RunContext context;
  private final List<ReviewSection> impliedParts;

  @Spec private CommandSpec spec;

  @Mixin private InputOptions input = new InputOptions();

  @ArgGroup(validate = false, heading = "%nParts:%n")
  private SectionFlags parts = new SectionFlags();

  @ArgGroup(validate = false, heading = "%nAnswers:%n")
  private AnswerOptions answers = new AnswerOptions();

  @ArgGroup(validate = false, heading = "%nReport:%n")
  private ReportOptions report = new ReportOptions();

  @ArgGroup(validate = false, heading = "%nKnown findings:%n")
  private BaselineAndSinceOptions compare = new BaselineAndSinceOptions();

  @ArgGroup(validate = false, heading = "%nFiles:%n")
  private OutputFileOptions files = new OutputFileOptions();

  DistributedCommand(Godmode.RunContext context) {
    this(context, List.of());
  }

  DistributedCommand(Godmode.RunContext context, List<ReviewSection> impliedParts) {
    this.context = context;
    this.impliedParts = impliedParts;
  }

  /** Whether it is a short form, whose name stands for an option. */
  boolean isShortcut() {
    return !impliedParts.isEmpty();
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    boolean watched =
        context.isErrorTerminal() && !context.automated() && !input.isPiped() && !answers.isPiped();
    try (Progress progress = new Progress(err, watched, report.hasTimings())) {
      return run(progress, spec.commandLine().getOut(), err);
    }
  }

  private int run(Progress progress, PrintWriter out, PrintWriter err) throws IOException {
    List<ReviewSection> asked =
        input.parts(
            Stream.concat(parts.asked().stream(), impliedParts.stream())
                .distinct()
                .sorted()
                .toList(),
            files.mayWrite());
    OutputTargets outputs = report.outputs();
    report.check();
    compare.check(
        context.automated(), files.mayWrite(), report.environment(), input.isWholeRepository());
    if (input.isPiped() && answers.isPiped()) {
      throw new UserError("standard input can be read only once; give the answers in a file");
    }
    Engine engine = progress.during(Phase.LOAD, () -> Engine.bundled(progress::enter));
    boolean designing = asked.stream().anyMatch(ReviewSection::isDesigned) || asked.isEmpty();
    boolean interactive =
        designing
            && !files.isCheck()
            && !input.isPiped()
            && !answers.isSilent()
            && !answers.isTemplate()
            && (context.interactive() || (answers.isPlain() && !context.automated()))
            && outputs.isTextOnly();
    SessionRequest source = input.request(context.clock());
    Session session =
        progress.during(Phase.LIST, () -> new Session(engine, request(source, Map.of())));
    if (interactive && session.isEmpty()) {
      NewDesignPrompts.Plan plan =
          NewDesignPrompts.ask(context, answers.isPlain(), session.folder());
      if (!plan.values().isEmpty()) {
        session = new Session(engine, request(source, plan.values()));
        session.answers().markAsProposals(plan.proposed());
      }
    }
    Optional<BaselineFile> known = compare.known(session);
    if (session.analysis().topology().isEmpty()
        && (designing || !compare.hasTransitions(session))) {
      return StandardErrorMessages.nothingFound(session, err).value();
    }
    Interview interview = new Interview(session, designed(asked), answers.roundsMax());
    if (answers.isTemplate()) {
      out.print(interview.template());
      return ExitCode.OK.value();
    }
    String first = "";
    if (interactive && (interview.hasQuestions() || answers.isRestarted())) {
      first = InterviewOpeningLine.brief(session.review(), request(session, asked, List.of()));
      out.print(first);
      out.println();
      out.flush();
      conversation(session, asked, out, err);
    }
    refuse(interview.impossible());
    boolean gated = designing && interview.isGateClosed();
    SessionFiles artifacts =
        new SessionFiles(
            session, files.documents(asked), context.user(), context.clock().instant());
    SessionFiles.Checked checked =
        files.isCheck() ? artifacts.check() : SessionFiles.Checked.NOTHING;
    List<String> stale = checked.stale();
    List<String> written = List.of();
    Review review = progress.during(Phase.SEARCH, session::withCounterexamples);
    if (designing && !gated && !files.isCheck()) {
      SessionFiles.Written result = files.isDryRun() ? artifacts.planned() : artifacts.write();
      review = result.review();
      written = result.paths();
    } else if (files.isLogged()) {
      artifacts.log();
    }
    MergeCheck check = compare.compare(session, review, known, report, progress, err);
    MergeGate gate = check.gate();
    review = check.review();
    List<OpenDecision> needed =
        !designing ? List.of() : interactive ? interview.openAfterAsking() : interview.open();
    List<QuestionField> further =
        interactive || !designing || files.isCheck() ? List.of() : interview.unanswered();
    RunOutcome ending =
        new RunOutcome(
            review,
            asked,
            gate,
            report.openFails().or(session::openFails),
            !stale.isEmpty(),
            !needed.isEmpty() || !further.isEmpty(),
            report.isStrict());
    boolean onlyCheck =
        files.isCheck()
            && designing
            && outputs.isTextOnly()
            && !report.isExplained()
            && !asked.contains(ReviewSection.VALIDATE);
    if (onlyCheck) {
      out.print(
          ClosingMessages.check(
              checked, spec.commandLine().getParseResult().originalArgs(), ending));
      out.flush();
      if (!context.interactive()) {
        stale.forEach(path -> StandardErrorMessages.say(path + " is out of date", err));
      }
      StandardErrorMessages.notices(review, err);
      return ending.code().value();
    }
    outputs.write(
        review,
        request(session, asked, written)
            .withGate(gate)
            .withFixes(progress.following(Fixer.forReport(session, gate.shown(review.findings()))))
            .withChanges(check.changes())
            .withTransitions(check.transitions())
            .after(first)
            .withExit(ending.reason()),
        out);
    out.flush();
    boolean whole = report.environment().isEmpty();
    boolean mayWrite = designing && files.mayWrite() && !context.automated();
    compare.settle(
        session, check, input.isWholeRepository() ? known : Optional.empty(), mayWrite, whole, err);
    StandardErrorMessages.notices(review, err);
    stale.forEach(path -> StandardErrorMessages.say(path + " is out of date", err));
    checked
        .inOlderFormat()
        .forEach(
            path ->
                StandardErrorMessages.say(path + " has an older format and was not compared", err));
    List<OpenDecision> shown = outputs.isTextOnly() ? listed(review, asked) : List.of();
    StandardErrorMessages.open(
        needed, gated, interactive ? needed : shown, further, context.columns(), err);
    if (outputs.isTextOnly() && !written.isEmpty()) {
      out.print(ClosingMessages.next(review, request(session, asked, written), files.isDryRun()));
    }
    if (!first.isEmpty() && files.mayWrite() && !written.isEmpty()) {
      out.flush();
      FixPrompts.offer(session, context, request(session, asked, written), out);
    }
    return ending.code().value();
  }

  /** The open decisions that the text shows: the first where it is whole, else those of a part. */
  private static List<OpenDecision> listed(Review review, List<ReviewSection> asked) {
    return asked.isEmpty()
        ? OpenDecisionsText.first(review.open())
        : designed(asked).stream()
            .flatMap(section -> SectionView.of(section, review).open().stream())
            .toList();
  }

  private SessionRequest request(SessionRequest source, Map<String, String> plan)
      throws IOException {
    Map<String, String> settings = new LinkedHashMap<>(plan);
    settings.putAll(answers.settings());
    return source
        .withAnswers(answers.system(), answers.file(), settings)
        .in(report.environment())
        .showing(
            report.hasCounterexamples() && !parts.asked().equals(List.of(ReviewSection.FAILURES)))
        .withClusterMode(compare.hasRevision())
        .withRemarks(report.failOn().filter(Severity.INFO.word()::equals).isPresent());
  }

  private ReportRequest request(Session session, List<ReviewSection> asked, List<String> written) {
    AllowedDecisionValues choices =
        decision ->
            AllowedAnswers.choices(decision.attribute()).stream()
                .map(choice -> choice.value())
                .toList();
    return ReportRequest.WHOLE
        .forParts(asked)
        .in(report.style(context.colours()))
        .withExplanation(report.isExplained())
        .with(choices)
        .afterReading(session.analysis().filesRead())
        .withArtifacts(written)
        .withColumns(context.columns())
        .inFolder(session.inRepository())
        .withSources(session.sources());
  }

  private void conversation(
      Session session, List<ReviewSection> asked, PrintWriter out, PrintWriter err)
      throws IOException {
    new InteractiveSession(
            session, designed(asked), answers, context, request(session, asked, List.of()))
        .hold(files.isDryRun(), out, err);
  }

  /** Refuses answers that no system can satisfy, wherever they were given. */
  private static void refuse(List<ConflictingAnswers> found) {
    if (!found.isEmpty()) {
      throw new UserError(
          found.stream()
              .map(it -> it.explained() + " Change " + String.join(" or ", it.paths()) + ".")
              .collect(Collectors.joining("\ngodmode: ")));
    }
  }

  private static List<ReviewSection> designed(List<ReviewSection> asked) {
    return asked.stream().filter(ReviewSection::isDesigned).toList();
  }
}
