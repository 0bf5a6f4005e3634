package godmode.interview;

import godmode.core.design.CodeFlow;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.fact.Attributes;
import godmode.core.fact.FactOrigin;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.core.review.SupportingFact;
import godmode.interview.advice.DecisionContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The business operations in the code: the writes of requests, messages and scheduled jobs. Those
 * that look costly come first, and each service has its turn.
 */
final class OperationsFoundInCode {
  /** Verbs that say nothing without their object. */
  private static final Pattern GENERAL =
      Pattern.compile(
          "create|add|save|update|delete|remove|post|put|patch|handle|process|execute|run|receive"
              + "|consume|on|listen|insert|edit|modify|change|store|do|invoke|call|accept|apply"
              + "|trigger|start|perform|submit|register|(on|handle|receive)-(message|event)");

  private static final Pattern SUFFIX =
      Pattern.compile(
          "(?i)(?<=.)(rest)?(controller|resource|endpoint|api|listener|consumer|handler|receiver"
              + "|subscriber|scheduler|job|task|service|facade|impl|web|rest|config(uration)?)+(impl)?$");

  /** What costs money or safety, as far as names tell: only the order rests on it. */
  private static final Pattern COSTLY =
      Pattern.compile(
          "(?i).*(pay|order|transfer|reserv|book|charg|refund|withdraw|deposit|stock|checkout|ship"
              + "|purchas|bill|invoice|ticket|cancel|credit|balance|transaction|account|send).*");

  private static final Pattern WORKER =
      Pattern.compile("(?i)(^|[-_.])(workers?|beat|consumers?|schedulers?|cron)($|[-_.])");

  private static final String MESSAGE = "a message of ";

  private OperationsFoundInCode() {}

  /**
   * An operation that the code shows.
   *
   * @param name as it is proposed: {@code place-order}
   * @param dataClass what it changes, where its service has one class of data; else empty
   */
  record Found(String name, String dataClass, CodeFlow flow) {
    String trigger() {
      return flow.facts().get(Attributes.TRIGGER).value().orElse("");
    }

    /** As an item of the field {@code operations}. */
    String item() {
      return dataClass.isEmpty() ? name : name + " on " + dataClass;
    }

    /** Whether its name or its path speaks of money, stock or the like. */
    boolean isCostly() {
      return OperationsFoundInCode.isCostly(flow.id() + " " + trigger() + " " + own(flow));
    }

    boolean isMessage() {
      return trigger().startsWith("a message");
    }

    boolean isScheduled() {
      return trigger().startsWith("a clock");
    }

    /** What starts it, and where: {@code POST /orders, OrderController.java:31}. */
    String label() {
      SourceLocation at = flow.steps().get(0).at();
      String file = at.file().substring(at.file().lastIndexOf('/') + 1);
      String starts =
          trigger()
              .replaceFirst("^a clock$", "schedule")
              .replaceFirst("^" + MESSAGE, "message from ");
      return starts + ", " + file + ":" + at.line();
    }

    /** Where it begins and what it changes. */
    SupportingFact ground() {
      CodeFlowStep first = flow.steps().get(0);
      String who = flow.owner().isEmpty() ? flow.id() : flow.owner();
      String effect = flow.facts().get(Attributes.EFFECT).value().map(it -> ", " + it).orElse("");
      return new SupportingFact(
          who + ": " + trigger() + effect,
          new FactOrigin.Detected(first.at(), "java-operations", InferenceLevel.INFERRED));
    }
  }

  /** Whether a name or a path speaks of money, stock or the like. */
  static boolean isCostly(String text) {
    return COSTLY.matcher(text).matches();
  }

  private record Ranked(CodeFlow flow, int rank) {}

  /** Every operation of the code, what looks costly first, its name once. */
  static List<Found> of(DecisionContext it) {
    Map<String, List<CodeFlow>> byOwner = new LinkedHashMap<>();
    Set<SourceLocation> places = new HashSet<>();
    it.flows(CodeFlowKind.OPERATION).stream()
        .map(flow -> new Ranked(flow, rank(flow)))
        .sorted(Comparator.comparingInt(Ranked::rank))
        .map(Ranked::flow)
        .filter(flow -> places.add(flow.steps().get(0).at()))
        .forEach(flow -> byOwner.computeIfAbsent(flow.owner(), o -> new ArrayList<>()).add(flow));
    List<Found> found = new ArrayList<>();
    Set<String> names = new LinkedHashSet<>();
    boolean more = true;
    for (int turn = 0; more; turn++) {
      more = false;
      for (List<CodeFlow> flows : byOwner.values()) {
        if (turn < flows.size()) {
          more = true;
          named(it, flows.get(turn), names).ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private static Optional<Found> named(DecisionContext it, CodeFlow flow, Set<String> names) {
    String name = own(flow);
    String longer = OperationQuestions.noun(flow.owner()) + "-" + name;
    String free = names.contains(name) && !flow.owner().isEmpty() ? longer : name;
    if (!OperationQuestions.isName(free) || !names.add(free)) {
      return Optional.empty();
    }
    return Optional.of(new Found(free, dataClass(it, flow), flow));
  }

  /** Two writes in two places before one, requests before messages and clocks. */
  private static int rank(CodeFlow flow) {
    String trigger = flow.facts().get(Attributes.TRIGGER).value().orElse("");
    String effect = flow.facts().get(Attributes.EFFECT).value().orElse("");
    int rank = COSTLY.matcher(flow.id() + trigger + own(flow)).matches() ? 0 : 8;
    rank += trigger.startsWith("POST") ? 0 : 2;
    rank += trigger.startsWith("a clock") ? 2 : 0;
    // Workers that are built from the sources of a service do not answer its requests.
    rank += !trigger.startsWith("a ") && WORKER.matcher(flow.owner()).find() ? 1 : 0;
    return rank + (effect.contains(" and ") ? 0 : 1);
  }

  private static String dataClass(DecisionContext it, CodeFlow flow) {
    List<String> classes =
        it.storesOfService(flow.owner()).stream()
            .flatMap(store -> it.cluster(store).stream())
            .map(store -> store.dataClass())
            .distinct()
            .toList();
    return classes.size() == 1 ? classes.get(0) : "";
  }

  /** A verb alone gets its service as its object: {@code POST /} of order-service is post-order. */
  private static String own(CodeFlow flow) {
    String name = name(flow);
    return GENERAL.matcher(name).matches() && !flow.owner().isEmpty()
        ? name + "-" + OperationQuestions.noun(flow.owner())
        : name;
  }

  /** What handles messages without a name of its own is called by their topic. */
  private static String name(CodeFlow flow) {
    String trigger = flow.facts().get(Attributes.TRIGGER).value().orElse("");
    String topic = trigger.startsWith(MESSAGE) ? kebab(trigger.substring(MESSAGE.length())) : "";
    String verb = kebab(flow.id().substring(flow.id().lastIndexOf('.') + 1));
    return GENERAL.matcher(verb).matches() && OperationQuestions.isName(topic)
        ? "process-" + topic
        : name(flow.id());
  }

  /** {@code OrderController.placeOrder} is place-order, and {@code OrderController.create} too. */
  static String name(String method) {
    int dot = method.lastIndexOf('.');
    String verb = kebab(method.substring(dot + 1));
    String noun = kebab(SUFFIX.matcher(method.substring(0, Math.max(0, dot))).replaceFirst(""));
    if (noun.equals("controller")) {
      return verb;
    }
    boolean bare = verb.indexOf('-') < 0 || GENERAL.matcher(verb).matches();
    return bare && !noun.isEmpty() && !verb.contains(noun) ? verb + "-" + noun : verb;
  }

  private static String kebab(String camel) {
    return camel
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-")
        .replace('_', '-')
        .toLowerCase(Locale.ROOT);
  }
}
