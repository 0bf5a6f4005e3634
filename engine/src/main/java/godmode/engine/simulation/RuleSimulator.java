package godmode.engine.simulation;

import godmode.core.design.Cluster;
import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.design.MessageChannel;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.design.RuleSubject;
import godmode.core.evidence.Environment;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.FactOrigin;
import godmode.core.fact.Facts;
import godmode.core.review.Counterexample;
import godmode.core.review.CounterexampleFinder;
import godmode.core.review.CounterexampleFinder.Budget;
import godmode.core.review.CounterexampleSearchResult;
import godmode.core.review.ModelCheckRun;
import godmode.core.review.Review;
import godmode.core.review.Rules;
import godmode.engine.Engine;
import godmode.engine.UserError;
import godmode.record.ValidationMessages;
import godmode.simulate.check.standalone.NamedModel;
import godmode.simulate.check.standalone.NamedModelRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the model of one rule on one part of a design, with the requested limits. */
public final class RuleSimulator {
  private static final int NUMBER_MAX = 1_000_000;

  private final CounterexampleFinder finder;
  private final Review review;
  private final String rule;
  private final Design design;
  private final RuleSubject subject;

  private RuleSimulator(
      CounterexampleFinder finder, Review review, String rule, Design design, RuleSubject subject) {
    this.finder = finder;
    this.review = review;
    this.rule = rule;
    this.design = design;
    this.subject = subject;
  }

  /** Every model that has a name of its own, and what it is, sorted by name. */
  public static Map<String, String> named() {
    Map<String, String> all = new LinkedHashMap<>();
    NamedModelRegistry.onClassPath().forEach(model -> all.put(model.name(), model.about()));
    return all;
  }

  /**
   * Runs a named model with user-supplied parameters.
   *
   * @param name one of {@link #named}
   * @param replay the token of an execution to replay instead of searching
   * @throws UserError if the parameters or the token are invalid
   */
  public static ModelCheckRun named(
      String name, Map<String, String> numbers, Optional<String> replay, Budget budget) {
    NamedModel model = NamedModelRegistry.named(name).orElseThrow();
    try {
      CounterexampleSearchResult result =
          replay.isPresent()
              ? NamedModelRegistry.replay(model, numbers, replay.get())
                  .<CounterexampleSearchResult>map(CounterexampleSearchResult.Found::new)
                  .orElseThrow(() -> noSchedule(replay.get(), name))
              : NamedModelRegistry.search(model, numbers, budget);
      return new ModelCheckRun("", name, "", Environment.DEFAULT, result);
    } catch (IllegalArgumentException impossible) {
      throw new UserError(name + ": " + impossible.getMessage());
    }
  }

  private static UserError noSchedule(String token, String where) {
    return new UserError(
        "--replay "
            + token
            + " is not an execution of "
            + where
            + ": it was created with other values or another version; remove --replay to search"
            + " again");
  }

  /**
   * The name of a rule that has a model.
   *
   * @throws UserError if there is no such rule, or it has none
   */
  public static String rule(Engine engine, String asked) {
    List<String> modelled = engine.models().rules();
    String name =
        engine
            .rules()
            .find(asked)
            .map(Rules::name)
            .orElseThrow(
                () ->
                    new UserError(
                        "unknown rule or model "
                            + ValidationMessages.quote(asked)
                            + "; "
                            + nearest(asked, modelled)
                            + "run 'godmode simulate --list' to see all"));
    if (!modelled.contains(name)) {
      throw new UserError(
          name
              + " has no model; run 'godmode explain "
              + name
              + "' for the reason, or 'godmode simulate --list' to see rules with a model");
    }
    return name;
  }

  private static String nearest(String asked, List<String> modelled) {
    List<String> names = new ArrayList<>(modelled);
    names.addAll(named().keySet());
    return ValidationMessages.nearest(asked, names)
        .map(near -> "did you mean " + near + "? ")
        .orElse("");
  }

  /**
   * The model of a rule for one part of a reviewed system.
   *
   * @param rule a name of {@link #rule}
   * @param on a component, lock, topic or other subject; empty where only one can be meant
   * @param changed values that override the design
   * @throws UserError if no subject or several match, or the values are invalid
   */
  public static RuleSimulator of(
      Engine engine, Review review, String rule, Optional<String> on, Map<String, String> changed) {
    CounterexampleFinder finder = engine.models();
    List<RuleSimulator> fitting = new ArrayList<>();
    List<String> refused = new ArrayList<>();
    for (Design design : review.designs()) {
      for (RuleSubject found : design.subjects()) {
        if (on.isPresent() && !on.get().equals(found.id()) && !on.get().equals(found.component())) {
          continue;
        }
        RuleSubject subject = with(found, changed);
        impossible(subject).ifPresent(refused::add);
        if (finder.models(rule, subject, design)) {
          fitting.add(new RuleSimulator(finder, review, rule, design, subject));
        }
      }
    }
    if (!refused.isEmpty() && (on.isPresent() || fitting.isEmpty())) {
      throw new UserError(refused.get(0));
    }
    return only(fitting, review, rule, on);
  }

  private static RuleSimulator only(
      List<RuleSimulator> fitting, Review review, String rule, Optional<String> on) {
    if (fitting.isEmpty()) {
      boolean known =
          review.designs().stream()
              .flatMap(design -> design.subjects().stream())
              .anyMatch(s -> on.isEmpty() || on.get().equals(s.id()) || isOf(s, on.get()));
      throw new UserError(
          known
              ? "the model of "
                  + rule
                  + on.map(name -> " cannot be checked on " + name).orElse(" cannot be checked")
                  + ": a value is unknown, or the rule does not apply; set the value with --with"
                  + " NAME=VALUE, or run 'godmode explain "
                  + rule
                  + "'"
              : "nothing is called '"
                  + on.orElse("")
                  + "' in "
                  + review.system()
                  + "; run 'godmode distributed --topology' to see all components");
    }
    List<String> names = fitting.stream().map(fit -> fit.subject.id()).distinct().toList();
    if (names.size() > 1) {
      throw new UserError(
          "the model of "
              + rule
              + " fits several components; select one with --on: "
              + names.stream().sorted().collect(Collectors.joining(", ")));
    }
    return fitting.get(0);
  }

  private static boolean isOf(RuleSubject subject, String name) {
    return subject.component().equals(name);
  }

  private static RuleSubject with(RuleSubject subject, Map<String, String> changed) {
    if (changed.isEmpty()) {
      return subject;
    }
    Facts.Collector collector = Facts.about(subject.id());
    changed.forEach((name, text) -> given(collector, name, text));
    Facts facts = collector.facts().over(subject.facts());
    if (subject instanceof Cluster store) {
      return new Cluster(
          store.id(),
          store.type(),
          store.technology(),
          store.members(),
          store.dataClass(),
          store.onOneHost(),
          store.declared(),
          store.detected(),
          facts);
    }
    if (subject instanceof MessageChannel it) {
      return new MessageChannel(it.id(), it.broker(), facts);
    }
    if (subject instanceof MutualExclusionGuard it) {
      return new MutualExclusionGuard(it.id(), it.kind(), it.owner(), it.technology(), facts);
    }
    if (subject instanceof DependencyLink it) {
      return new DependencyLink(
          it.source(), it.target(), it.kind(), it.protocol(), facts, it.isNamed());
    }
    return subject;
  }

  private static void given(Facts.Collector collector, String name, String text) {
    Attribute<?> attribute =
        Attributes.named(name)
            .orElseThrow(
                () ->
                    new UserError(
                        "--with "
                            + name
                            + ": unknown name; use one of "
                            + Attributes.all().stream()
                                .map(Attribute::name)
                                .collect(Collectors.joining(", "))));
    FactOrigin origin = new FactOrigin.Answered("--with " + name);
    if (attribute.type() == Integer.class) {
      add(collector, attribute, number(name, text), origin);
    } else if (attribute.type() == Boolean.class) {
      if (!text.equals("true") && !text.equals("false")) {
        throw new UserError("--with " + name + "=" + text + ": use true or false");
      }
      add(collector, attribute, Boolean.valueOf(text), origin);
    } else if (attribute.type() == String.class) {
      add(collector, attribute, text, origin);
    } else if (attribute.type().isEnum()) {
      add(collector, attribute, constant(attribute, name, text), origin);
    } else {
      throw new UserError("--with " + name + ": no model uses it");
    }
  }

  private static Object constant(Attribute<?> attribute, String name, String text) {
    Optional<?> constant = attribute.constant(text);
    if (constant.isEmpty()) {
      String allowed =
          Stream.of(attribute.type().getEnumConstants())
              .map(Object::toString)
              .collect(Collectors.joining(", "));
      throw new UserError("--with " + name + "=" + text + ": use one of " + allowed);
    }
    return constant.get();
  }

  private static int number(String name, String text) {
    if (!text.matches("\\d{1,6}") || Integer.parseInt(text) > NUMBER_MAX) {
      throw new UserError(
          "--with " + name + "=" + text + ": use a whole number of at most " + NUMBER_MAX);
    }
    return Integer.parseInt(text);
  }

  @SuppressWarnings("unchecked") // the caller has looked at the type
  private static <T> void add(
      Facts.Collector collector, Attribute<T> attribute, Object value, FactOrigin origin) {
    collector.add(attribute, (T) value, origin);
  }

  /** Finds invalid parameters: no nodes, or a quorum larger than the number of replicas. */
  private static Optional<String> impossible(RuleSubject subject) {
    for (Attribute<Integer> count :
        List.of(
            Attributes.MEMBERS,
            Attributes.VOTERS,
            Attributes.REPLICATION_FACTOR,
            Attributes.MIN_INSYNC_REPLICAS,
            Attributes.READ_QUORUM,
            Attributes.WRITE_QUORUM,
            Attributes.SENTINELS,
            Attributes.SENTINEL_QUORUM)) {
      if (subject.fact(count).value().filter(n -> n < 1).isPresent()) {
        return Optional.of(
            subject.id()
                + " has "
                + count.name()
                + " = "
                + subject.fact(count).value().get()
                + "; a model needs at least 1");
      }
    }
    Optional<Integer> copies = subject.fact(Attributes.REPLICATION_FACTOR).value();
    for (Attribute<Integer> quorum : List.of(Attributes.READ_QUORUM, Attributes.WRITE_QUORUM)) {
      Optional<Integer> asked = subject.fact(quorum).value();
      if (copies.isPresent() && asked.isPresent() && asked.get() > copies.get()) {
        return Optional.of(
            subject.id()
                + " waits for "
                + asked.get()
                + " responses ("
                + quorum.name()
                + ") of "
                + copies.get()
                + " replicas, which is impossible; raise replication-factor or lower "
                + quorum.name());
      }
    }
    return Optional.empty();
  }

  /** Searches. */
  public ModelCheckRun search(Budget budget) {
    return ended(finder.find(rule, subject, design, budget));
  }

  /**
   * Replays one execution.
   *
   * @throws UserError if the token does not match this model and its parameters
   */
  public Counterexample replay(String token) {
    return finder
        .replay(rule, subject, design, token)
        .orElseThrow(() -> noSchedule(token, rule + " on " + subject.id()));
  }

  private ModelCheckRun ended(CounterexampleSearchResult result) {
    return new ModelCheckRun(review.system(), rule, subject.id(), design.environment(), result);
  }

  /** The result of a replayed execution. */
  public ModelCheckRun ofReplay(Counterexample again) {
    return ended(new CounterexampleSearchResult.Found(again));
  }
}
