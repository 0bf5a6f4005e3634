package godmode.cli;

import godmode.core.evidence.Environment;
import godmode.core.report.ReportRequest;
import godmode.core.report.TextStyle;
import godmode.core.review.CounterexampleSearchResult;
import godmode.core.review.ModelCheckRun;
import godmode.engine.Engine;
import godmode.engine.UserError;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import godmode.engine.simulation.DesignParameters;
import godmode.engine.simulation.RuleSimulator;
import godmode.engine.simulation.SimulationRunner;
import godmode.engine.simulation.SimulationTargetFinder;
import godmode.templates.ReplayCommands;
import godmode.templates.json.ModelCheckJson;
import godmode.templates.text.ModelCheckText;
import godmode.templates.text.WrappedMessage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs the model behind one rule on one part of a design. */
@Command(
    name = "simulate",
    description = {
      "Check the model behind a rule with the values of a design, or run a protocol under faults.",
      "",
      "All event orders within the printed limits are checked, shortest first; the first violation"
          + " is printed step by step. --with tries another value than the design has."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no violation found",
      "1:violation found",
      "2:unknown rule, protocol or component, invalid value or token, or a rule without a model",
      "3:limit reached first",
      "4:no components found",
      "130:interrupted; partial results are printed"
    })
@SuppressWarnings("NullAway.Init") // picocli fills the fields
final class SimulateCommand implements Callable<Integer> {
  /** How to print it. */
  enum Format {
    TEXT,
    JSON,
    /** Of a protocol: one run, line by line. */
    TIMELINE,
    /** Of a protocol: the faults of one run, as a file for {@code --schedule}. */
    SCHEDULE,
    /** Of a protocol: one run as a sequence diagram. */
    MERMAID,
    /** Of a protocol: one run in space and time, and charts of what was measured. */
    SVG
  }

  private static final int LIST_COLUMNS = 80;

  private final Godmode.RunContext context;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "RULE",
      index = "0",
      arity = "0..1",
      description = "Rule with a model, model that needs no repository, or protocol; see --list.")
  private Optional<String> asked = Optional.empty();

  @Parameters(
      paramLabel = "PATH",
      index = "1..*",
      description = "Directories to review as one system (default: the current one).",
      arity = "0..*")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = "--list",
      description = "List all rules with a model, all other models and all protocols.")
  private boolean list;

  @Option(
      names = "--on",
      paramLabel = "COMPONENT",
      description =
          "Check this component, lock, topic or other subject (default: the only one that fits).")
  private Optional<String> on = Optional.empty();

  @Option(
      names = "--with",
      paramLabel = "NAME=VALUE",
      description = "Try another value, such as read-quorum=2. Repeatable.")
  private Map<String, String> with = new LinkedHashMap<>();

  @Option(
      names = "--replay",
      paramLabel = "TOKEN",
      description = "Replay the execution with this token.")
  private Optional<String> replay = Optional.empty();

  @Mixin private ModelCheckLimitOptions search = new ModelCheckLimitOptions();

  @Option(names = "--env", paramLabel = "NAME", description = "Use the design of this environment.")
  private Optional<String> environment = Optional.empty();

  @Option(names = "--system", paramLabel = "NAME", description = "Set the name of the system.")
  private Optional<String> system = Optional.empty();

  @Option(
      names = "--answers",
      paramLabel = "FILE",
      description = "Read decisions from a YAML or JSON file.")
  private Optional<Path> answers = Optional.empty();

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "Set one decision, such as data.orders.reads=latest. Repeatable.")
  private Map<String, String> set = new LinkedHashMap<>();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description =
          "Print text or json; for a protocol also timeline, schedule, mermaid or svg (default:"
              + " ${DEFAULT-VALUE}).")
  private Format format;

  @Mixin private ProtocolSimulationOptions lab = new ProtocolSimulationOptions();

  SimulateCommand(Godmode.RunContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    search.check();
    if (list) {
      return list(out);
    }
    String wanted = lab.protocol(asked).orElseThrow(SimulateCommand::nothingAsked);
    boolean isModel = RuleSimulator.named().containsKey(wanted);
    if (SimulationRunner.protocols().containsKey(wanted) && !(isModel && !lab.isAsked())) {
      return protocol(wanted, out, err);
    }
    if (lab.isAsked()) {
      throw new UserError(
          wanted
              + " is not a protocol; these are: "
              + String.join(", ", SimulationRunner.protocols().keySet()));
    }
    if (format != Format.TEXT && format != Format.JSON) {
      throw new UserError("--format " + format + " works only for protocols; use text or json");
    }
    if (RuleSimulator.named().containsKey(wanted)) {
      return named(wanted, out, err);
    }
    Engine engine = Engine.bundled();
    String name = RuleSimulator.rule(engine, wanted);
    Session session = new Session(engine, request());
    if (session.analysis().topology().isEmpty()) {
      return StandardErrorMessages.nothingFound(session, err).value();
    }
    StandardErrorMessages.notices(session.review(), err);
    RuleSimulator simulator = RuleSimulator.of(engine, session.review(), name, on, with);
    try (InterruptSignal interrupt = InterruptSignal.listening()) {
      ModelCheckRun run =
          replay.isPresent()
              ? simulator.ofReplay(simulator.replay(replay.get()))
              : simulator.search(search.budget(interrupt, context, err));
      return ended(run, interrupt, out);
    }
  }

  private static UserError nothingAsked() {
    return new UserError(
        "no rule, model or protocol given; run 'godmode simulate --list' to see all");
  }

  private static int list(PrintWriter out) {
    out.println("Rules with a model, which takes its values from a repository:");
    Engine.bundled().models().rules().forEach(rule -> out.println("  " + rule));
    out.println();
    out.println("Models that take their values from --with:");
    RuleSimulator.named()
        .forEach(
            (name, about) -> out.println(String.format(Locale.ROOT, "  %-17s %s", name, about)));
    out.println();
    out.println("Protocols that run under faults, and the mechanisms that --mutant can remove:");
    SimulationRunner.protocols()
        .forEach(
            (name, about) -> {
              out.println(String.format(Locale.ROOT, "  %-17s %s", name, about));
              String mutants = String.join(", ", SimulationRunner.mutants(name).keySet());
              out.print(WrappedMessage.beside("    without:", 13, mutants, LIST_COLUMNS));
            });
    return ExitCode.OK.value();
  }

  private int protocol(String name, PrintWriter out, PrintWriter err) throws IOException {
    if (replay.isPresent()) {
      throw new UserError("--replay works only for models; repeat a protocol run with its --seed");
    }
    Optional<DesignParameters> numbers = Optional.empty();
    if (lab.isOfDesign()) {
      Session session = new Session(Engine.bundled(), request());
      if (session.analysis().topology().isEmpty()) {
        return StandardErrorMessages.nothingFound(session, err).value();
      }
      numbers =
          Optional.of(
              new SimulationTargetFinder(session.review(), name, on, lab.isCounted()).read());
    } else if (on.isPresent() || !paths.isEmpty()) {
      throw new UserError(
          name + " reads no repository by default; add --design to take its values from one");
    }
    return ProtocolSimulationOptions.run(
            lab.laboratory(name, with, numbers), format, context, out, err)
        .value();
  }

  private int named(String name, PrintWriter out, PrintWriter err) throws IOException {
    if (on.isPresent() || !paths.isEmpty()) {
      throw new UserError(
          name + " is a model that reads no repository; set its values with --with NAME=VALUE");
    }
    try (InterruptSignal interrupt = InterruptSignal.listening()) {
      return ended(
          RuleSimulator.named(name, with, replay, search.budget(interrupt, context, err)),
          interrupt,
          out);
    }
  }

  private int ended(ModelCheckRun run, InterruptSignal interrupt, PrintWriter out)
      throws IOException {
    print(run, out);
    out.flush();
    return (interrupt.isHeard() ? ExitCode.INTERRUPTED : code(run.end())).value();
  }

  private SessionRequest request() {
    return SessionRequest.of(paths, context.clock())
        .withAnswers(system, answers, set)
        .in(environment.map(Environment::named));
  }

  private void print(ModelCheckRun run, PrintWriter out) throws IOException {
    if (format == Format.JSON) {
      out.print(ModelCheckJson.of(run));
      return;
    }
    ReportRequest request =
        ReportRequest.WHOLE
            .in(context.colours() ? TextStyle.ANSI : TextStyle.PLAIN)
            .withColumns(context.columns());
    out.print(ModelCheckText.of(run, ReplayCommands.command(run, with, set), request));
  }

  private static ExitCode code(CounterexampleSearchResult result) {
    return result.match(
        found -> found.counterexample().endsInViolation() ? ExitCode.FINDINGS : ExitCode.OK,
        all -> ExitCode.OK,
        unfinished -> ExitCode.OPEN,
        none -> ExitCode.USAGE);
  }
}
