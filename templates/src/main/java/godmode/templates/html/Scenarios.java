package godmode.templates.html;

import godmode.core.dependency.Edge;
import godmode.core.failure.Fault;
import godmode.core.failure.FaultWords;
import godmode.core.failure.Recovery;
import godmode.core.impact.Impact;
import godmode.core.impact.Impact.Effect;
import godmode.core.impact.Outage;
import godmode.core.risk.SystemAnalysis;
import godmode.core.wording.ImpactWords;
import godmode.templates.ValueFormat;
import godmode.templates.html.NodeKeys.Named;
import godmode.templates.html.Scenario.Group;
import godmode.templates.html.Scenario.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the impact of one deployment into words, for each thing that a reader can select. */
final class Scenarios {
  /** A component or a function explains this many effects, and only names the others. */
  private static final int EXPLAINED_MAX = 6;

  /** There are only a few faults, so each can explain more. */
  private static final int EXPLAINED_FOR_FAULT_MAX = 30;

  private static final int NAMES_MAX = 12;
  private static final int PATH_MAX = 8;

  private static final Comparator<Impact> WORST_FIRST =
      Comparator.comparing((Impact it) -> it.effect() == Effect.UNKNOWN)
          .thenComparing(
              Comparator.comparing(Impact::effect).thenComparing(Impact::certain).reversed());

  private final int position;
  private final SystemAnalysis analysis;
  private final NodeKeys keys;
  private final CitedLines lines;
  private final List<Impact> harmful;
  private final Map<String, List<Impact>> byComponent;
  private final Map<String, List<Impact>> byFunction;

  private final Map<String, List<Edge>> edgesTo;

  Scenarios(int position, SystemAnalysis analysis, NodeKeys keys, CitedLines lines) {
    this.position = position;
    this.analysis = analysis;
    this.keys = keys;
    this.lines = lines;
    this.harmful =
        analysis.impact().stream()
            .filter(it -> it.effect() != Effect.WORKS)
            .sorted(WORST_FIRST)
            .toList();
    this.byComponent =
        harmful.stream()
            .filter(it -> it.fault().isEmpty())
            .collect(Collectors.groupingBy(Impact::component));
    this.edgesTo = analysis.graph().edges().stream().collect(Collectors.groupingBy(Edge::target));
    this.byFunction = harmful.stream().collect(Collectors.groupingBy(Impact::function));
  }

  /** A component is down entirely; and the faults that bring it down. */
  Scenario ofComponent(String id) {
    List<Impact> impacts = byComponent.getOrDefault(id, List.of());
    Map<String, String> marks = new LinkedHashMap<>(Map.of(keys.component(id).key(), "down"));
    List<Statement> outages = new ArrayList<>();
    for (Fault fault : analysis.faults()) {
      analysis
          .outage(id, fault)
          .ifPresent(
              it -> outages.add(outage(Named.text("when " + FaultWords.of(fault).title()), it)));
    }
    return scenario(
        "If it is down",
        summary(impacts),
        marked(marks, impacts),
        new Group("", statements(impacts, this::function, EXPLAINED_MAX)),
        new Group(
            "Who needs it",
            merged(
                edgesTo.getOrDefault(id, List.of()).stream().map(this::edge).toList(),
                EXPLAINED_MAX)),
        new Group("What brings it down", merged(outages, EXPLAINED_MAX)));
  }

  /** A fault hits the whole deployment, in the worst way for each function. */
  Scenario ofFault(Fault fault, List<String> components) {
    List<Impact> impacts =
        harmful.stream().filter(it -> it.fault().equals(Optional.of(fault))).toList();
    Map<String, String> marks = new LinkedHashMap<>();
    List<Statement> outages = new ArrayList<>();
    for (String id : components) {
      Optional<Outage> outage = analysis.outage(id, fault);
      outage.map(it -> outage(keys.component(id), it)).ifPresent(outages::add);
      outage
          .filter(it -> it.likelihood() != Outage.Likelihood.UNKNOWN)
          .ifPresent(it -> marks.put(keys.component(id).key(), word(it)));
    }
    return scenario(
        "The worst case for each function",
        summary(impacts),
        marked(marks, impacts),
        new Group("", statements(impacts, this::function, EXPLAINED_FOR_FAULT_MAX)),
        new Group("Components that it can bring down", merged(outages, EXPLAINED_FOR_FAULT_MAX)));
  }

  /** Everything that harms one function. */
  Scenario ofFunction(String name) {
    Map<Boolean, List<Impact>> byFault =
        byFunction.getOrDefault(name, List.of()).stream()
            .collect(Collectors.partitioningBy(it -> it.fault().isPresent()));
    List<Impact> down = byFault.getOrDefault(false, List.of());
    Map<String, String> marks = new LinkedHashMap<>(Map.of(keys.function(name).key(), "selected"));
    down.forEach(it -> marks.putIfAbsent(keys.component(it.component()).key(), need(it)));
    return scenario(
        "What it needs",
        "It depends on " + ValueFormat.count(down.size(), "component") + ".",
        marks,
        new Group(
            "",
            statements(
                byFault.getOrDefault(true, List.of()),
                it -> Named.text("when " + FaultWords.of(it.fault().orElseThrow()).title()),
                EXPLAINED_MAX)),
        new Group(
            "If one of these is down",
            statements(down, it -> keys.component(it.component()), EXPLAINED_MAX)));
  }

  private static String need(Impact impact) {
    return ImpactWords.need(impact.effect(), impact.certain());
  }

  private Scenario scenario(
      String title, String summary, Map<String, String> marks, Group... groups) {
    marks.remove("");
    return new Scenario(
        position,
        analysis.environment().name(),
        title,
        summary,
        Stream.of(groups).filter(it -> !it.lines().isEmpty()).toList(),
        groups(List.copyOf(marks.keySet()), marks::get).stream()
            .map(same -> marks.get(same.get(0)) + ":" + String.join(" ", same))
            .collect(Collectors.joining(",")));
  }

  /**
   * Marks each function and the components on its path. The worst effect comes first, and stays.
   */
  private Map<String, String> marked(Map<String, String> marks, List<Impact> impacts) {
    for (Impact impact : impacts) {
      String word = word(impact);
      marks.putIfAbsent(function(impact).key(), word);
      impact.path().forEach(id -> marks.putIfAbsent(keys.component(id).key(), "affected"));
    }
    return marks;
  }

  private String summary(List<Impact> impacts) {
    int all = analysis.functions().size();
    if (all == 0) {
      return "No entry point was found, so the effect on users is unknown.";
    }
    if (impacts.isEmpty()) {
      return "No function is known to be affected.";
    }
    List<String> parts = new ArrayList<>();
    for (List<Impact> same : groups(impacts, Scenarios::word)) {
      long count = same.stream().map(Impact::function).distinct().count();
      parts.add(
          count
              + (parts.isEmpty() ? " of " + ValueFormat.count(all, "function") + " " : " ")
              + ImpactWords.effect(same.get(0).effect(), same.get(0).certain(), count > 1));
    }
    return String.join(", ", parts) + ".";
  }

  /** Effects with the same path and reason are one statement. Past the limit, only names remain. */
  private List<Statement> statements(
      List<Impact> impacts, Function<Impact, Named> subject, int max) {
    List<List<Impact>> alike =
        groups(impacts, it -> List.of(word(it), it.path(), it.because(), it.recovery()));
    List<Statement> statements = new ArrayList<>();
    for (List<Impact> same : alike.subList(0, Math.min(max, alike.size()))) {
      Impact first = same.get(0);
      statements.add(
          new Statement(
              word(first),
              mood(first),
              names(same.stream().map(subject).toList()),
              path(first.path()),
              why(because(first), first.fault().isPresent() ? first.recovery() : Recovery.UNKNOWN),
              lines.cite(first.evidence())));
    }
    for (List<Impact> same :
        groups(alike.stream().skip(max).flatMap(List::stream).toList(), Scenarios::word)) {
      statements.add(
          named(word(same.get(0)), mood(same.get(0)), same.stream().map(subject).toList()));
    }
    return statements;
  }

  /** What an arrow says, for those who do not see it. */
  private Statement edge(Edge edge) {
    String need =
        switch (edge.type()) {
          case WAITS -> "waits for it";
          case UNKNOWN -> "may wait for it";
          case QUEUED -> "catches up later";
          case OPTIONAL -> "works without it";
          case STARTUP -> "needs it to start";
        };
    return new Statement(
        need,
        "none",
        List.of(keys.component(edge.source())),
        List.of(),
        why(edge.because(), Recovery.UNKNOWN),
        lines.cite(edge.evidence()));
  }

  private Statement outage(Named subject, Outage outage) {
    return new Statement(
        word(outage),
        switch (outage.likelihood()) {
          case CERTAIN -> "bad";
          case POSSIBLE -> "warning";
          case UNKNOWN -> "none";
        },
        List.of(subject),
        List.of(),
        why(outage.because(), outage.recovery()),
        lines.cite(outage.evidence()));
  }

  /** Statements that differ only in their subject become one. */
  private static List<Statement> merged(List<Statement> outages, int max) {
    List<String> order = List.of("bad", "warning", "none");
    List<List<Statement>> alike =
        groups(
            outages.stream().sorted(Comparator.comparing(it -> order.indexOf(it.mood()))).toList(),
            it -> List.of(it.effect(), it.why(), it.sources()));
    List<Statement> merged = new ArrayList<>();
    for (List<Statement> same : alike.subList(0, Math.min(max, alike.size()))) {
      Statement first = same.get(0);
      merged.add(
          new Statement(
              first.effect(),
              first.mood(),
              names(subjects(same)),
              List.of(),
              first.why(),
              first.sources()));
    }
    for (List<Statement> same :
        groups(alike.stream().skip(max).flatMap(List::stream).toList(), Statement::effect)) {
      merged.add(named(same.get(0).effect(), same.get(0).mood(), subjects(same)));
    }
    return merged;
  }

  private static List<Named> subjects(List<Statement> statements) {
    return statements.stream().flatMap(it -> it.subjects().stream()).toList();
  }

  private static Statement named(String effect, String mood, List<Named> subjects) {
    return new Statement(effect, mood, names(subjects), List.of(), "", List.of());
  }

  private Named function(Impact impact) {
    return keys.function(impact.function());
  }

  private static List<Named> names(List<Named> subjects) {
    List<Named> all = subjects.stream().distinct().toList();
    if (all.size() <= NAMES_MAX) {
      return all;
    }
    List<Named> cut = new ArrayList<>(all.subList(0, NAMES_MAX - 1));
    cut.add(Named.text("and " + (all.size() - cut.size()) + " more"));
    return cut;
  }

  /** A long path keeps both ends. */
  private List<Named> path(List<String> ids) {
    List<Named> path = new ArrayList<>(ids.stream().map(keys::component).toList());
    if (path.size() > PATH_MAX) {
      int kept = PATH_MAX / 2 - 1;
      path.subList(kept, path.size() - kept).clear();
      path.add(kept, Named.text((ids.size() - 2 * kept) + " more"));
    }
    return path;
  }

  /** Below the name of a function, "it" would seem to mean the function. */
  private static String because(Impact impact) {
    return impact.fault().isPresent() && impact.because().startsWith("it ")
        ? impact.component() + impact.because().substring("it".length())
        : impact.because();
  }

  private static String why(String because, Recovery recovery) {
    String duration = ImpactWords.duration(recovery);
    String lasts =
        Stream.of(duration.isEmpty() ? "" : "That lasts " + duration, recovery.detail())
            .filter(it -> !it.isEmpty())
            .collect(Collectors.joining(": "));
    return ((because.isEmpty() ? "" : "Why: " + because + ". ")
            + (lasts.isEmpty() ? "" : (duration.isEmpty() ? "Recovery: " : "") + lasts + "."))
        .strip();
  }

  private static String word(Impact impact) {
    return ImpactWords.label(impact.effect(), impact.certain());
  }

  private static String word(Outage outage) {
    return switch (outage.likelihood()) {
      case CERTAIN -> "down";
      case POSSIBLE -> "may be down";
      case UNKNOWN -> "unknown";
    };
  }

  private static String mood(Impact impact) {
    return switch (impact.effect()) {
      case STOPS -> impact.certain() ? "bad" : "warning";
      case LATE, DEGRADED -> "warning";
      case WORKS, UNKNOWN -> "none";
    };
  }

  private static <T> List<List<T>> groups(List<T> all, Function<T, ?> key) {
    Map<Object, List<T>> groups = new LinkedHashMap<>();
    all.forEach(it -> groups.computeIfAbsent(key.apply(it), unused -> new ArrayList<>()).add(it));
    return List.copyOf(groups.values());
  }
}
