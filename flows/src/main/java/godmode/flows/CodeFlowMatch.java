package godmode.flows;

import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode;
import godmode.core.evidence.Claim;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFileKind;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.OnlyUser;
import godmode.detectors.app.modules.Module;
import godmode.flows.trace.AstNodeContext;
import godmode.flows.trace.ModuleTypes;
import godmode.flows.trace.UnusedClasses;
import godmode.formats.ParsedRepository;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of a query: a path through the code, and the facts for rules to evaluate. */
public final class CodeFlowMatch {
  /** Above this number, flows with a common fix are merged into one finding. */
  private static final int APART_MAX = 3;

  /** Further steps are omitted for readability. */
  private static final int STEPS_MAX = 20;

  private final String folder;

  /** Empty for a flow that comes from a module's configuration. */
  private Optional<JavaType> type = Optional.empty();

  private final String name;
  private final CodeFlowKind kind;
  private final List<CodeFlowStep> steps = new ArrayList<>();
  private final List<ObservedValue<?>> facts = new ArrayList<>();
  private Optional<GroupKey> likeness = Optional.empty();

  private record GroupKey(List<?> cause, CodeFlowStep inShort) {}

  /** Creates a flow that is named after a member of a type. */
  public CodeFlowMatch(JavaType type, String name, CodeFlowKind kind) {
    this(type.folder(), name, kind);
    this.type = Optional.of(type);
  }

  /** Creates a flow for the whole module in a folder. */
  public CodeFlowMatch(String folder, String name, CodeFlowKind kind) {
    this.folder = folder;
    this.name = name;
    this.kind = kind;
  }

  /** Creates a flow at a code site, named after the enclosing member. */
  public static CodeFlowMatch at(AstNodeContext site, CodeFlowKind kind, String step) {
    return new CodeFlowMatch(site.type(), site.name(), kind).step(step, site.code());
  }

  /** Adds a step; {@code {}} in its text stands for the name of the flow. */
  public CodeFlowMatch step(String text, SourceLocation at) {
    return step(new CodeFlowStep(text.replace("{}", name), at));
  }

  public CodeFlowMatch step(CodeFlowStep step) {
    steps.add(step);
    return this;
  }

  public CodeFlowMatch step(String text, AstNode at) {
    return step(text, at.at());
  }

  public CodeFlowMatch steps(List<CodeFlowStep> more) {
    steps.addAll(more);
    return this;
  }

  /** Adds a fact that the last step shows. */
  public <T> CodeFlowMatch fact(Attribute<T> attribute, T value) {
    return fact(attribute, value, steps.get(steps.size() - 1).at());
  }

  public <T> CodeFlowMatch fact(Attribute<T> attribute, T value, SourceLocation at) {
    return fact(ObservedValue.inferred(attribute, value, at));
  }

  public CodeFlowMatch fact(ObservedValue<?> observed) {
    facts.add(observed);
    return this;
  }

  /** Lets many flows with one cause be reported as the first, with one step for each other. */
  public CodeFlowMatch groupedBy(List<?> cause, CodeFlowStep inShort) {
    likeness = Optional.of(new GroupKey(cause, inShort));
    return this;
  }

  /** Drops flows that serve no request, message or schedule, and merges those with one cause. */
  static List<CodeFlowMatch> folded(List<CodeFlowMatch> flows, ParsedRepository repository) {
    List<CodeFlowMatch> found = new ArrayList<>();
    Map<List<?>, List<CodeFlowMatch>> alike = new LinkedHashMap<>();
    for (CodeFlowMatch flow : flows) {
      if (flow.type.isEmpty() || flow.mayServe(flow.type.get(), repository)) {
        Optional<OnlyUser> user = flow.type.flatMap(UnusedClasses.of(repository)::onlyUser);
        user.ifPresent(by -> flow.fact(Attributes.ONLY_USED_BY, by, flow.type.orElseThrow().at()));
        flow.likeness
            .filter(any -> user.isEmpty())
            .map(like -> alike.computeIfAbsent(like.cause(), any -> new ArrayList<>()))
            .orElse(found)
            .add(flow);
      }
    }
    for (List<CodeFlowMatch> group : alike.values()) {
      CodeFlowMatch first = group.get(0);
      if (group.size() > APART_MAX) {
        group.stream().skip(1).forEach(other -> first.steps.add(other.likeness.get().inShort()));
        found.add(first.fact(Attributes.SIMILAR_CLIENTS, group.size(), first.steps.get(0).at()));
      } else {
        found.addAll(group);
      }
    }
    return found;
  }

  /** A flow that starts in a field or a constructor depends on the methods of its type. */
  private boolean mayServe(JavaType own, ParsedRepository repository) {
    if (ServiceModuleClassifier.of(repository).isTool(folder)) {
      return false;
    }
    List<TracedMethod> methods =
        TracedMethod.in(repository, own).filter(it -> !it.method().name().equals("new")).toList();
    List<TracedMethod> named = methods.stream().filter(it -> it.name().equals(name)).toList();
    List<TracedMethod> starts = named.isEmpty() ? methods : named;
    return starts.isEmpty() || starts.stream().anyMatch(EntryPointFinder::mayServe);
  }

  /**
   * Reports the flow with its owner. A library that several services share belongs to none of them.
   */
  void report(ParsedRepository repository, EvidenceSink sink, String detector) {
    String owner = Module.id(ModuleTypes.of(repository).owner(folder));
    List<CodeFlowStep> shown = steps.stream().distinct().limit(STEPS_MAX).toList();
    sink.of(detector, new Evidence.Source(owner, SourceFileKind.APPLICATION, Environment.DEFAULT))
        .inferred(new Claim.FlowSeen(name, kind, owner, shown, facts), shown.get(0).at());
  }
}
