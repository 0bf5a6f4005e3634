package godmode.templates.page;

import godmode.core.analysis.delivery.FailedWork;
import godmode.core.analysis.dependency.SystemFunction;
import godmode.core.analysis.function.ComponentNeed;
import godmode.core.analysis.function.FunctionBehavior;
import godmode.core.analysis.function.TradeOff;
import godmode.core.facts.vocabulary.ComponentType;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.facts.vocabulary.SharedPhrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes the CAP choice of each function, with one statement for the functions that choose alike. A
 * statement names the dependencies that prove the choice.
 */
final class TradeOffs {
  /** The table of outages has all dependencies, so the choice needs only its best examples. */
  private static final int DEPENDENCIES_SHOWN = 2;

  /**
   * Stores that only hold copies of data or messages in transit, so waiting for them gains no
   * consistency.
   */
  private static final Set<ComponentType> COPIES_AND_QUEUES =
      EnumSet.of(ComponentType.BROKER, ComponentType.CACHE, ComponentType.SEARCH);

  private final PageContext page;

  /** What a function does if it cannot reach what it needs. */
  private enum Choice {

    /** Requests fail without a store of data (CP). */
    REFUSES,

    /** Requests fail without a dependency that gains them no consistency, such as a cache. */
    STOPS,

    /** Requests are still answered (AP). */
    GOES_ON,

    /** Queued work is retried until it succeeds. */
    CATCHES_UP,

    /** Queued work that keeps failing moves to an error queue. */
    SETS_ASIDE,

    /** Queued work can be lost. */
    LOSES,

    /** No caller waits, and the fate of failed work is unknown. */
    IN_BACKGROUND,

    /** The function has no dependencies. */
    ALONE,
    UNKNOWN
  }

  TradeOffs(PageContext page) {
    this.page = page;
  }

  List<Statement> statements() {
    if (page.functions().stream().noneMatch(it -> it.tradeOff().hasDependencies())) {
      return List.of();
    }
    Map<Choice, List<FunctionBehavior>> functionsByChoice = new EnumMap<>(Choice.class);
    page.functions()
        .forEach(
            it ->
                functionsByChoice.computeIfAbsent(choice(it), unused -> new ArrayList<>()).add(it));
    return Stream.of(
            functionsByChoice.entrySet().stream().map(it -> statement(it.getKey(), it.getValue())),
            new StaleAnswers(page).statement().stream(),
            duplicatesStatement().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** Functions in a sentence, all of them by name. */
  static String names(List<FunctionBehavior> functions, String conjunction) {
    return SharedPhrases.joined(
        functions.stream().map(it -> '"' + it.function().label() + '"').toList(),
        " " + conjunction + " ");
  }

  private Choice choice(FunctionBehavior function) {
    TradeOff tradeOff = function.tradeOff();
    if (tradeOff.caller() == TradeOff.Caller.NONE) {
      if (!function.function().isQueued()
          && function.function().starts().stream().anyMatch(SystemFunction.Start::isCauseGuessed)) {
        return Choice.UNKNOWN;
      }
      return tradeOff.awaited().isEmpty() ? choiceOfQueuedWork(function) : Choice.IN_BACKGROUND;
    }
    if (!tradeOff.hasDependencies()) {
      return tradeOff.isComplete() ? Choice.ALONE : Choice.UNKNOWN;
    }
    if (provingNeeds(function).isEmpty()) {
      return Choice.UNKNOWN;
    }
    if (tradeOff.awaited().isEmpty()) {
      return tradeOff.isComplete() ? Choice.GOES_ON : Choice.UNKNOWN;
    }
    return refusesForData(page, function) ? Choice.REFUSES : Choice.STOPS;
  }

  /**
   * Whether a function's requests wait for a store of data. A function that only needs a broker, a
   * cache or its own back end also fails without them, but gains no consistency from that.
   */
  static boolean refusesForData(PageContext page, FunctionBehavior function) {
    return function.tradeOff().caller() == TradeOff.Caller.WAITS
        && function.tradeOff().awaited().stream()
            .filter(it -> it.certain() && !it.isForTokens())
            .flatMap(it -> page.design().cluster(it.component()).stream())
            .anyMatch(store -> !COPIES_AND_QUEUES.contains(store.type()));
  }

  private static Choice choiceOfQueuedWork(FunctionBehavior function) {
    return function.tradeOff().deferred().stream()
        .filter(ComponentNeed::certain)
        .map(ComponentNeed::effect)
        .max(Comparator.naturalOrder())
        .map(
            worst ->
                switch (worst) {
                  case LOST -> Choice.LOSES;
                  case SET_ASIDE -> Choice.SETS_ASIDE;
                  default -> catchesUp(function) ? Choice.CATCHES_UP : Choice.IN_BACKGROUND;
                })
        .orElse(Choice.IN_BACKGROUND);
  }

  private static boolean catchesUp(FunctionBehavior function) {
    return !function.deliveries().isEmpty()
        && function.deliveries().stream()
            .allMatch(it -> FailedWork.of(it.path()) == FailedWork.RETRIED)
        && function.tradeOff().deferred().stream()
            .allMatch(it -> it.effect().compareTo(ComponentNeed.Effect.LATE) <= 0);
  }

  /**
   * Returns the certain needs that best prove the choice: first those that affect the whole
   * function, then databases.
   */
  private List<ComponentNeed> provingNeeds(FunctionBehavior function) {
    TradeOff tradeOff = function.tradeOff();
    List<ComponentNeed> certainNeeds =
        (tradeOff.awaited().isEmpty() ? tradeOff.deferred() : tradeOff.awaited())
            .stream().filter(it -> it.certain() && !it.isForTokens()).toList();
    Comparator<ComponentNeed> strongestFirst =
        Comparator.comparing((ComponentNeed it) -> it.extent() != ComponentNeed.Extent.ALL)
            .thenComparing(it -> !isDatabase(it.component()))
            .thenComparing(ComponentNeed::extent);
    return certainNeeds.stream()
        .min(strongestFirst)
        .map(best -> certainNeeds.stream().filter(it -> strongestFirst.compare(it, best) == 0))
        .orElse(Stream.empty())
        .limit(DEPENDENCIES_SHOWN)
        .sorted(Comparator.comparing(ComponentNeed::component))
        .toList();
  }

  private boolean isDatabase(String component) {
    return page.design()
        .cluster(component)
        .filter(store -> store.type() == ComponentType.DATABASE)
        .isPresent();
  }

  private Statement statement(Choice choice, List<FunctionBehavior> functions) {
    FunctionBehavior first = functions.get(0);
    Sentence sentence =
        provingNeeds(first).stream()
            .findFirst()
            .map(it -> page.about(first.tradeOff(), it.step().evidence(), it.component()))
            .orElseGet(() -> page.about(first.tradeOff(), page.definition(first.function())));
    String names = ": " + names(functions, "and") + ". ";
    return (switch (choice) {
          case REFUSES ->
              appendDivergenceCaveat(
                  appendFunctionsAndProof(
                      sentence.bold("Requests fail if cut off (CP)"), functions),
                  functions);
          case STOPS -> appendFunctionsAndProof(sentence.bold("Stops if cut off"), functions);
          case GOES_ON ->
              appendFunctionsAndProof(
                  sentence.bold("Requests are answered if cut off (AP)"), functions);
          case CATCHES_UP ->
              sentence
                  .bold("Catches up (AP/EL)")
                  .text(names + "No caller waits, and a message whose work fails is retried");
          case SETS_ASIDE ->
              sentence
                  .bold("Queued, with an error queue (AP/EL)")
                  .text(names + "Work that keeps failing in an outage needs a replay");
          case LOSES ->
              sentence
                  .bold("Queued, with losses (AP/EL)")
                  .text(names + "No caller waits, and an outage can lose work");
          case IN_BACKGROUND ->
              sentence
                  .bold("In the background")
                  .text(names + "An outage shows as late or missing results");
          case ALONE ->
              sentence
                  .bold("No choice")
                  .text(names + "Nothing is needed behind the service that answers");
          case UNKNOWN -> sentence.bold("Not determined").text(": " + names(functions, "and"));
        })
        .end();
  }

  private Sentence appendFunctionsAndProof(Sentence sentence, List<FunctionBehavior> functions) {
    Function<FunctionBehavior, Object> byProof =
        it -> List.of(components(provingNeeds(it)), provingNeeds(it).get(0).extent());
    String separator = ": ";
    for (List<FunctionBehavior> group : Grouping.by(functions.stream(), byProof).toList()) {
      List<ComponentNeed> proof = provingNeeds(group.get(0));
      sentence.text(separator + names(group, "and") + " without ").names(components(proof), "or");
      // The extent says how many requests fail, so it applies only if they wait.
      if (!group.get(0).tradeOff().awaited().isEmpty()) {
        sentence.text(
            switch (proof.get(0).extent()) {
              case ALL -> "";
              case SOME -> ", in part";
              case SOME_OR_ALL -> ", at least in part";
            });
      }
      separator = "; ";
    }
    return sentence;
  }

  private static List<String> components(List<ComponentNeed> needs) {
    return needs.stream().map(ComponentNeed::component).toList();
  }

  /** Qualifies a CP statement if a needed store can itself accept conflicting writes. */
  private static Sentence appendDivergenceCaveat(
      Sentence sentence, List<FunctionBehavior> functions) {
    List<String> stores =
        functions.stream()
            .flatMap(
                function ->
                    function.tradeOff().divergent().stream()
                        .filter(
                            store ->
                                function.need(store).filter(ComponentNeed::certain).isPresent()))
            .distinct()
            .toList();
    return stores.isEmpty()
        ? sentence
        : sentence.text(". But ").names(stores).text(" can accept conflicting writes (AP)");
  }

  /**
   * Names the functions whose messages can arrive twice at a consumer that is not known to notice
   * it.
   */
  private Optional<Statement> duplicatesStatement() {
    List<FunctionBehavior> functions =
        page.functions().stream().filter(it -> !it.repeats().isEmpty()).toList();
    return functions.stream()
        .findFirst()
        .map(it -> it.repeats().get(0))
        .map(
            firstCause ->
                page.about(firstCause, firstCause.evidence(), firstCause.component())
                    .bold("A message can arrive twice")
                    .text(" for " + names(functions, "and"))
                    .cited()
                    .end());
  }
}
