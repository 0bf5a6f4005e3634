package godmode.flows.coordination;

import godmode.code.program.JavaType;
import godmode.code.program.JavaType.Method;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.LeadershipLossReaction;
import godmode.flows.CodeFlowMatch;
import godmode.flows.SwallowedExceptions;
import godmode.flows.trace.AstNodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the work that a process starts when it becomes leader, and whether it stops on losing
 * leadership.
 */
record LeaderCallbacks(JavaType type, String name) {
  /** The callbacks of Curator and Spring Integration for gaining and losing leadership. */
  private static final List<List<String>> PAIRS =
      List.of(List.of("isLeader", "notLeader"), List.of("onGranted", "onRevoked"));

  private static final Pattern BEGINNING =
      Pattern.compile("(start|schedule|resume|run|begin|launch|enable|activate)([A-Z].*)?");
  private static final Set<String> WAITING =
      Set.of("await", "sleep", "join", "wait", "take", "park");
  private static final Pattern ENDING =
      Pattern.compile("(stop|close|shutdown|cancel|pause|disable|deactivate|end|exit)([A-Z].*)?");
  private static final Pattern RESIGNING =
      Pattern.compile(
          "(?i).*(interrupt|cancel|stop|shutdown|close|relinquish|release|exit|abdicate).*");

  /** What a type, or a listener that it makes, does when leadership is lost. */
  static Stream<CodeFlowMatch> in(JavaType type) {
    if (Stream.concat(type.imports().values().stream(), type.wildcards().stream())
        .noneMatch(imported -> imported.contains("leader") || imported.contains("Leader"))) {
      return Stream.empty();
    }
    List<CodeFlowMatch> found = new ArrayList<>();
    LeaderCallbacks own = new LeaderCallbacks(type, type.name());
    if (type.supertypes().contains("LeaderSelectorListener")) {
      type.methods("stateChanged").stream()
          .filter(Method::hasBody)
          .forEach(changed -> found.add(own.suspension(changed)));
    }
    // Code that checks leadership at each step stops on its own.
    if (!type.any(code -> code.calls("hasLeadership"))) {
      own.listener(callback -> type.methods(callback).stream().map(Method::body))
          .forEach(found::add);
      for (AstNodeContext site :
          AstNodeContext.in(type, code -> code.is(Kind.NEW) || code.calls("run"))) {
        new LeaderCallbacks(type, site.name()).given(site.code()).forEach(found::add);
      }
    }
    return found.stream();
  }

  private CodeFlowMatch suspension(Method changed) {
    boolean resigns = changed.body().any(code -> code.is(Kind.THROW) || code.calls(RESIGNING));
    return new CodeFlowMatch(type, name, CodeFlowKind.LEADERSHIP_LOSS)
        .step("{} is notified of a connection change", changed.at())
        .fact(
            Attributes.ON_LEADERSHIP_LOSS,
            resigns ? LeadershipLossReaction.RESIGNS : LeadershipLossReaction.NOTHING);
  }

  /** An anonymous listener, or the two functions that the elector of Kubernetes is given. */
  private Stream<CodeFlowMatch> given(AstNode code) {
    List<AstNode> functions = code.parts(Kind.LAMBDA);
    return functions.size() > 1 && (code.is(Kind.CALL) || code.type().startsWith("Leader"))
        ? pair(functions.get(0).last(), functions.get(1).last())
        : listener(
            callback ->
                code.parts(Kind.METHOD).stream()
                    .filter(method -> method.text().equals(callback))
                    .map(AstNode::last));
  }

  private Stream<CodeFlowMatch> listener(Function<String, Stream<AstNode>> bodies) {
    List<CodeFlowMatch> found = new ArrayList<>();
    bodies.apply("takeLeadership").flatMap(this::interrupted).forEach(found::add);
    for (List<String> names : PAIRS) {
      bodies
          .apply(names.get(0))
          .flatMap(gained -> bodies.apply(names.get(1)).flatMap(lost -> pair(gained, lost)))
          .forEach(found::add);
    }
    return found.stream();
  }

  /** Work that one function begins, while the other one only logs. */
  private Stream<CodeFlowMatch> pair(AstNode gained, AstNode lost) {
    boolean idle =
        lost.is(Kind.BLOCK)
            ? lost.parts().stream().allMatch(SwallowedExceptions::logs)
            : SwallowedExceptions.logs(lost);
    return gained
        .first(code -> idle && code.calls(BEGINNING))
        .map(begun -> continued(begun, lost))
        .stream();
  }

  /**
   * Work that is stopped after a wait, but not if the wait is interrupted, which is how leadership
   * is lost.
   */
  private Stream<CodeFlowMatch> interrupted(AstNode body) {
    Predicate<AstNode> ends = code -> code.calls(ENDING);
    Optional<AstNode> begun = body.first(code -> code.calls(BEGINNING));
    return begun
        .filter(any -> !body.any(code -> handlesInterrupt(code) && code.any(ends)))
        .flatMap(start -> body.first(code -> code.calls(WAITING) && start.isBefore(code)))
        .flatMap(wait -> body.first(ends.and(wait::isBefore)))
        .map(end -> continued(begun.orElseThrow(), end))
        .stream();
  }

  private static boolean handlesInterrupt(AstNode code) {
    return code.is(Kind.FINALLY)
        || (code.is(Kind.CATCH) && code.type().matches(".*(Interrupted|\\bException|Throwable).*"));
  }

  private CodeFlowMatch continued(AstNode begun, AstNode passed) {
    return new CodeFlowMatch(type, name, CodeFlowKind.LEADERSHIP_LOSS)
        .step("{} starts leader tasks", begun)
        .step("{} does not stop them when leadership is lost", passed)
        .fact(Attributes.ON_LEADERSHIP_LOSS, LeadershipLossReaction.KEEPS_WORKING);
  }
}
