package godmode.engine.interview;

import godmode.core.dependency.Cover;
import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.SystemFunction;
import godmode.core.design.DeclaredFunction;
import godmode.core.design.DesignRecordKey;
import godmode.core.function.UserFunction;
import godmode.core.function.UserFunctions;
import godmode.engine.names.TypedComponentNames;
import godmode.engine.session.Session;
import godmode.engine.session.SessionAnswers;
import godmode.interview.MapQuestions;
import godmode.record.DesignRecordSchema;
import godmode.record.DesignRecordWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records which functions a person confirms, renames, drops, merges and adds. */
public final class FunctionEditor {
  private static final Pattern PARAMETER =
      Pattern.compile("(?<![^/]):\\w+|\\{[^/}]*}|<[^/>]*>|\\[[^/\\]]*]");

  private final Session session;
  private final Runnable kept;

  /**
   * @param kept runs after each change, so that an interrupted session keeps it
   */
  public FunctionEditor(Session session, Runnable kept) {
    this.session = session;
    this.kept = kept;
  }

  /** A function as it is to be recorded, with the name under which its decisions stand now. */
  private record Entry(String name, String formerName, List<String> covers) {}

  /** The functions on the map, in their order. */
  public List<UserFunction> functions() {
    return UserFunctions.of(session.review().shownDesign());
  }

  /** The entry points that no function covers. */
  public List<String> uncovered() {
    Set<SystemFunction> covered =
        functions().stream().flatMap(it -> it.members().stream()).collect(Collectors.toSet());
    return entryPoints().stream()
        .filter(it -> !covered.contains(it))
        .map(SystemFunction::name)
        .toList();
  }

  private List<SystemFunction> entryPoints() {
    return DependencyGraph.of(session.review().shownDesign()).functions().stream()
        .filter(it -> !it.name().contains(","))
        .toList();
  }

  /**
   * The entry point or component with this name; else all entry points whose names contain it; else
   * the only such component.
   */
  public List<String> matching(String text) {
    List<String> exact =
        Stream.concat(entryPoints().stream().map(SystemFunction::name), components(text).stream())
            .filter(it -> spelling(it).equals(spelling(text)))
            .limit(1)
            .toList();
    if (!exact.isEmpty() || text.isEmpty()) {
      return exact;
    }
    List<String> components = components(text);
    List<String> entries =
        entryPoints().stream()
            .filter(it -> contains(components.isEmpty() ? it.name() : Cover.entryOf(it), text))
            .map(SystemFunction::name)
            .toList();
    boolean namesComponents = components.containsAll(entries);
    return !namesComponents ? entries : components.size() == 1 ? components : List.of();
  }

  /** The components that a text can mean, whether or not an entry point leads to them. */
  public List<String> components(String text) {
    return new TypedComponentNames(session.review().shownDesign()).matching(text);
  }

  /** A part of a path must end where a segment ends, or it would name another route. */
  private static boolean contains(String name, String part) {
    String end = part.contains("/") && !part.endsWith("/") ? "(?![^/\\s])" : "";
    return Pattern.compile(Pattern.quote(spelling(part)) + end).matcher(spelling(name)).find();
  }

  /** Frameworks write a parameter of a path in different ways, and its name does not matter. */
  private static String spelling(String name) {
    return PARAMETER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("{}");
  }

  /** What is wrong with a new name; empty if it may be recorded. */
  public Optional<String> problem(String name) {
    return session.review().shownDesign().functions().stream()
                .anyMatch(it -> it.name().equals(name))
            || functions().stream().anyMatch(it -> it.name().equals(name))
        ? Optional.of("There is a function '" + name + "' already.")
        : DesignRecordSchema.check(covers(name), "any");
  }

  /** Records the proposed functions, unless the record names the functions already. */
  public void confirm() {
    if (session.answers().confirmFunctions()) {
      kept.run();
    }
  }

  /** Records the functions that were proposed before a correction, if it has replaced any. */
  public void retain(List<UserFunction> before) {
    Set<String> names = before.stream().map(UserFunction::name).collect(Collectors.toSet());
    if (!before.isEmpty()
        && !MapQuestions.proposedFunctions(session.review()).isEmpty()
        && !functions().stream()
            .map(UserFunction::name)
            .collect(Collectors.toSet())
            .equals(names)) {
      record(entries(before));
    }
  }

  /** Its decisions move to the new name. */
  public void rename(UserFunction function, String name) {
    record(
        entries().stream()
            .map(it -> is(it, function) ? new Entry(name, it.name(), it.covers()) : it)
            .toList());
  }

  public void drop(UserFunction function) {
    record(entries().stream().filter(it -> !is(it, function)).toList());
  }

  /** The function that stays keeps its name and its decisions. */
  public void merge(UserFunction function, UserFunction into) {
    List<String> both =
        Stream.of(into, function)
            .flatMap(it -> MapQuestions.listable(it).stream())
            .distinct()
            .toList();
    record(
        entries().stream()
            .filter(it -> !is(it, function))
            .map(it -> is(it, into) ? new Entry(it.name(), it.name(), both) : it)
            .toList());
  }

  /**
   * Its routes leave the other functions, unless these would have nothing left. Services are
   * shared.
   */
  public void add(String name, List<String> covers) {
    List<Entry> all = new ArrayList<>();
    for (Entry it : entries()) {
      List<String> rest =
          it.covers().stream()
              .filter(one -> !covers.contains(one) || components(one).contains(one))
              .toList();
      all.add(rest.isEmpty() ? it : new Entry(it.name(), it.name(), rest));
    }
    all.add(new Entry(name, name, covers));
    record(all);
  }

  private static boolean is(Entry entry, UserFunction function) {
    return entry.name().equals(function.name());
  }

  private List<Entry> entries() {
    return entries(functions());
  }

  private static List<Entry> entries(List<UserFunction> functions) {
    return functions.stream()
        .map(it -> new Entry(it.name(), it.name(), MapQuestions.listable(it)))
        .toList();
  }

  private static String covers(String name) {
    return DesignRecordKey.of(DeclaredFunction.COVERS, name);
  }

  private static String prefix(String name) {
    return DesignRecordKey.of("functions.*.", name);
  }

  /** The functions are answered anew, so that the record gets them in the order of the map. */
  private void record(List<Entry> entries) {
    SessionAnswers answers = session.answers();
    List<String> former = functions().stream().map(UserFunction::name).toList();
    Map<String, String> values = new LinkedHashMap<>();
    Map<String, DesignRecordWriter.Note> notes = new LinkedHashMap<>();
    Map<String, String> declared = DesignRecordWriter.values(answers.declared());
    for (Entry entry : entries) {
      if (!entry.covers().isEmpty()) {
        String old = prefix(entry.formerName());
        declared.forEach(
            (path, text) -> {
              if (path.startsWith(old)) {
                String moved = prefix(entry.name()) + path.substring(old.length());
                values.put(moved, text);
                Optional.ofNullable(answers.notes().get(path))
                    .ifPresent(it -> notes.put(moved, it));
              }
            });
        values.put(covers(entry.name()), String.join(", ", entry.covers()));
      }
    }
    answers.withdraw(path -> former.stream().anyMatch(it -> path.startsWith(prefix(it))));
    former.stream()
        .map(FunctionEditor::covers)
        .filter(path -> !values.containsKey(path) && answers.declared().has(path))
        .forEach(path -> values.put(path, DeclaredFunction.DROPPED));
    answers.answer(values, notes);
    kept.run();
  }
}
