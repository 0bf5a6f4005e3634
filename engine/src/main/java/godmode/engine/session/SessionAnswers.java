package godmode.engine.session;

import godmode.core.design.DeclaredFunction;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.FactOrigin;
import godmode.core.review.ChosenDeployment;
import godmode.core.review.OpenDecision;
import godmode.core.review.Review;
import godmode.core.review.RunNotice;
import godmode.interview.ImpliedAnswers;
import godmode.interview.MapQuestions;
import godmode.interview.Questionnaire;
import godmode.interview.Reply;
import godmode.interview.Reply.Provenance;
import godmode.interview.advice.DecisionContext;
import godmode.record.DesignRecordSchema;
import godmode.record.DesignRecordWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What is declared and answered in a session, and the review that follows from it. */
public final class SessionAnswers {
  private static final String STORES = "data.*.stores";
  private static final DesignRecordWriter.Note ASSUMED =
      new DesignRecordWriter.Note(Provenance.ASSUMED.word(), "", "", "");

  private final NonInteractiveAnswers answers;
  private final BiFunction<DeclaredValues, List<RunNotice>, Review> reviewer;
  private final List<RunNotice> remarks = new ArrayList<>();
  private final Map<String, String> answered = new LinkedHashMap<>();
  private final Map<String, DesignRecordWriter.Note> notes = new LinkedHashMap<>();
  private final DeclaredValues beforeQuestions;
  private DeclaredValues declared;
  private Review review;

  /** Reviews the design record together with the supplied answers. */
  SessionAnswers(
      NonInteractiveAnswers answers,
      DeclaredValues record,
      BiFunction<DeclaredValues, List<RunNotice>, Review> reviewer) {
    this.answers = answers;
    this.reviewer = reviewer;
    answered.putAll(answers.settings());
    DeclaredValues values = supplied(answers);
    this.declared = record.overriddenBy(values).overriddenBy(stores(record, values));
    this.beforeQuestions = declared;
    this.review = reviewed(declared);
    complete(record, values);
  }

  /** What the answers file and the options declare. */
  static DeclaredValues supplied(NonInteractiveAnswers answers) {
    Map<String, DeclaredValues.Declared> given = new LinkedHashMap<>();
    answers.settings().forEach((path, text) -> given.putAll(expanded(path, text)));
    return answers.fromFile().overriddenBy(DeclaredValues.of(given));
  }

  /** Adds the answers that the supplied ones imply, and safe values for those marked as unknown. */
  private void complete(DeclaredValues record, DeclaredValues values) {
    if (lacksCovers()) {
      confirmFunctions();
    }
    Map<String, String> further = new LinkedHashMap<>();
    values.all().forEach((path, value) -> further.putAll(ImpliedAnswers.of(path, value.text())));
    further.keySet().removeIf(path -> declared.text(path).isPresent());
    if (!further.isEmpty()) {
      answer(further, Map.of());
    }
    assume();
    Map<String, String> drafts =
        Questionnaire.accepted(
            review, path -> values.text(path).isPresent() && record.text(path).isEmpty());
    if (!drafts.isEmpty()) {
      answer(drafts, Map.of());
    }
  }

  private void assume() {
    if (answers.notKnown().isEmpty() || review.open().stream().anyMatch(OpenDecision::isGate)) {
      return;
    }
    boolean more = true;
    while (more) {
      Map<String, String> safe = FallbackAnswers.of(review, answers.notKnown());
      Map<String, DesignRecordWriter.Note> how = new LinkedHashMap<>();
      safe.keySet().forEach(path -> how.put(path, ASSUMED));
      if (!safe.isEmpty()) {
        answer(safe, how);
      }
      more = !safe.isEmpty();
    }
    List<RunNotice> rest = FallbackAnswers.rest(review, answers.notKnown());
    if (!rest.isEmpty()) {
      remarks.addAll(rest);
      review = reviewed(declared);
    }
  }

  /** The review of these declarations, with the remarks on the answers. */
  Review reviewed(DeclaredValues values) {
    return reviewer.apply(values, remarks);
  }

  private Map<String, DeclaredValues.Declared> answer(String path, String text) {
    answered.put(path, text);
    return expanded(path, text);
  }

  private static Map<String, DeclaredValues.Declared> expanded(String path, String text) {
    Map<String, DeclaredValues.Declared> given = new LinkedHashMap<>();
    DesignRecordSchema.expand(path, text)
        .forEach(
            (field, value) ->
                given.put(
                    field, new DeclaredValues.Declared(value, new FactOrigin.Answered(path))));
    return given;
  }

  /** A snapshot of the answers, so that the user can go back. */
  public record State(
      DeclaredValues declared,
      Review review,
      Map<String, String> answered,
      Map<String, DesignRecordWriter.Note> notes) {}

  public State state() {
    return new State(declared, review, new LinkedHashMap<>(answered), new LinkedHashMap<>(notes));
  }

  /** Goes back to where the session was. */
  public void restore(State before) {
    declared = before.declared();
    review = before.review();
    answered.clear();
    answered.putAll(before.answered());
    notes.clear();
    notes.putAll(before.notes());
  }

  /**
   * Takes checked answers and reviews again.
   *
   * @param given by their paths
   * @param how how each of them came about; what is not in it is said on the way
   */
  public void answer(Map<String, String> given, Map<String, DesignRecordWriter.Note> how) {
    Map<String, DeclaredValues.Declared> scalars = new LinkedHashMap<>();
    given.forEach(
        (path, text) -> {
          scalars.putAll(answer(path, text));
          dataClass(path).ifPresent(data -> scalars.putAll(stores(data, storesOf(data), declared)));
        });
    notes.putAll(how);
    declared = declared.overriddenBy(DeclaredValues.of(scalars));
    if (!lacksCovers() || !confirmFunctions()) {
      review = reviewed(declared);
    }
  }

  /** Whether an answer of this session is about a function that covers nothing yet. */
  private boolean lacksCovers() {
    return declared.keys("functions").stream()
        .filter(name -> !declared.has(DesignRecordKey.of(DeclaredFunction.COVERS, name)))
        .map(name -> DesignRecordKey.of("functions.*.", name))
        .anyMatch(
            prefix ->
                Stream.of(answered, answers.fromFile().all())
                    .flatMap(it -> it.keySet().stream())
                    .anyMatch(path -> path.startsWith(prefix)));
  }

  /** Records the proposed functions unless the record names some; says whether it did. */
  public boolean confirmFunctions() {
    Map<String, DeclaredValues.Declared> scalars = new LinkedHashMap<>();
    MapQuestions.proposedFunctions(review)
        .forEach(
            (path, covers) -> {
              if (!declared.has(path) && DesignRecordSchema.check(path, covers).isEmpty()) {
                scalars.putAll(answer(path, covers));
              }
            });
    if (scalars.isEmpty()) {
      return false;
    }
    declared = declared.overriddenBy(DeclaredValues.of(scalars));
    review = reviewed(declared);
    return true;
  }

  /**
   * Takes back the answers that a person gave at these paths. What the record says there counts
   * again.
   */
  public void withdraw(Predicate<String> paths) {
    List<String> taken = answered.keySet().stream().filter(paths).toList();
    if (taken.isEmpty()) {
      return;
    }
    Predicate<String> isBelow =
        known ->
            taken.stream().anyMatch(path -> known.equals(path) || known.startsWith(path + "."));
    Map<String, DeclaredValues.Declared> rest = new LinkedHashMap<>(declared.all());
    rest.keySet().removeIf(isBelow);
    beforeQuestions
        .all()
        .forEach(
            (path, value) -> {
              if (isBelow.test(path)) {
                rest.put(path, value);
              }
            });
    taken.forEach(answered::remove);
    taken.forEach(notes::remove);
    answers.settings().forEach(answered::putIfAbsent);
    declared = DeclaredValues.of(rest);
    review = reviewed(declared);
  }

  /** Records that the values at these paths are accepted proposals, which nobody chose. */
  public void markAsProposals(Set<String> paths) {
    paths.forEach(
        path ->
            notes.put(
                path, new DesignRecordWriter.Note(Reply.Provenance.CONFIRMED.word(), "", "", "")));
  }

  /** Keeps answers of a screen that is not finished, without a review. */
  public void remember(Map<String, String> given, Map<String, DesignRecordWriter.Note> how) {
    answered.putAll(given);
    notes.putAll(how);
  }

  private static Optional<String> dataClass(String path) {
    List<String> names = DesignRecordKey.split(path);
    return names.size() > 1 && names.get(0).equals("data")
        ? Optional.of(names.get(1))
        : Optional.empty();
  }

  private List<String> storesOf(String dataClass) {
    return new DecisionContext(ChosenDeployment.orAll(review.designs()), review.declared())
        .storesOf(dataClass).stream().map(store -> store.id()).toList();
  }

  /** Adds a proposed data class to the record, with its stores. */
  private Map<String, DeclaredValues.Declared> stores(
      String dataClass, List<String> holders, DeclaredValues values) {
    String path = DesignRecordKey.of(STORES, dataClass);
    List<String> stores = new ArrayList<>(values.list(path));
    holders.stream()
        .filter(store -> !stores.contains(store) && isListed(path, store))
        .forEach(stores::add);
    return stores.isEmpty() || stores.equals(values.list(path))
        ? Map.of()
        : answer(path, String.join(", ", stores));
  }

  /** Whether a list of the record can hold a name: no control characters, and no comma. */
  private static boolean isListed(String path, String name) {
    return !name.contains(",") && DesignRecordSchema.check(path, name).isEmpty();
  }

  /** Does the same for data classes that options or the answers file give without stores. */
  private DeclaredValues stores(DeclaredValues record, DeclaredValues values) {
    List<String> without =
        values.keys("data").stream()
            .filter(
                name ->
                    record.overriddenBy(values).list(DesignRecordKey.of(STORES, name)).isEmpty())
            .toList();
    DeclaredValues stores = DeclaredValues.NONE;
    if (!without.isEmpty()) {
      Review before = reviewed(record.overriddenBy(values));
      DecisionContext context = new DecisionContext(before.designs(), before.declared());
      for (String name : without) {
        List<String> holders = context.storesOf(name).stream().map(store -> store.id()).toList();
        stores = stores.overriddenBy(DeclaredValues.of(stores(name, holders, stores)));
      }
    }
    return stores;
  }

  /** What the answers file says. */
  public DeclaredValues fromFile() {
    return answers.fromFile();
  }

  /** What a person said in this session, by its path in the record. */
  public Map<String, String> answered() {
    return answered;
  }

  /** The paths at which a person said something in this session, or on the command line. */
  public Set<String> answeredPaths() {
    return Collections.unmodifiableSet(answered.keySet());
  }

  /** The origin of each answer, by its path in the record. */
  public Map<String, DesignRecordWriter.Note> notes() {
    return notes;
  }

  /** What is declared so far. */
  public DeclaredValues declared() {
    return declared;
  }

  /** The review with everything that is declared so far. */
  Review review() {
    return review;
  }

  /** What there is to say about answers that were marked as unknown. */
  List<RunNotice> remarks() {
    return remarks;
  }
}
