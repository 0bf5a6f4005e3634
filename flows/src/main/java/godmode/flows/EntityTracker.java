package godmode.flows;

import godmode.code.libraries.LibraryNames;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.SideEffect;
import godmode.flows.trace.TypeReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Tracks where the objects in a method's variables are loaded from and saved to. */
public final class EntityTracker {
  private static final Pattern FRESH = LibraryNames.of("updates.yaml").pattern("fresh");
  private static final int ORIGINS_MAX = 12;

  /** The maximum number of callers through which a row is traced. */
  private static final int CALLS_MAX = 2;

  private EntityTracker() {}

  /** An object under its name in a called method; {@code this} for the receiver. */
  public record PassedObject(TracedMethod to, String as) {}

  /**
   * The values assigned to a variable, and the collections that they come from: {@code for (Item
   * item : items)}.
   */
  public static List<AstNode> origins(TracedMethod method, String variable) {
    List<AstNode> found = new ArrayList<>(given(method, variable));
    for (int i = 0; i < found.size() && found.size() < ORIGINS_MAX; i++) {
      String holder = found.get(i).variable(Kind.CALL, Kind.UNARY).orElse("");
      given(method, holder).stream().filter(value -> !found.contains(value)).forEach(found::add);
    }
    return found;
  }

  /** A lambda's parameter gets the value that the lambda is applied to. */
  private static List<AstNode> given(TracedMethod method, String variable) {
    List<AstNode> found = new ArrayList<>(method.values().of(variable));
    if (found.isEmpty() && !variable.isEmpty()) {
      method.body().all(Kind.CALL).stream()
          .filter(call -> call.arguments().stream().anyMatch(one -> one.is(Kind.LAMBDA, variable)))
          .forEach(call -> found.add(call.receiver()));
    }
    return found;
  }

  /** Whether a variable can hold a database result, here or in every caller. */
  public static boolean isRead(TracedMethod method, String variable) {
    return isRead(method, variable, CALLS_MAX);
  }

  private static boolean isRead(TracedMethod method, String variable, int calls) {
    List<AstNode> origins = origins(method, variable);
    Predicate<CallSite> gives =
        callSite -> origins.stream().anyMatch(value -> value.has(callSite.call()));
    if (method.anyCallSite(gives.and(callSite -> method.leadsTo(callSite, EntityTracker::reads)))) {
      return true;
    }
    int position = method.parameter(variable);
    List<TracedMethod> callers = position < 0 || calls == 0 ? List.of() : method.callers();
    for (TracedMethod caller : callers) {
      for (CallSite callSite : caller.callsOf(method)) {
        if (!isRead(
            caller, callSite.call().argument(position).map(AstNode::name).orElse(""), calls - 1)) {
          return false;
        }
      }
    }
    return !callers.isEmpty();
  }

  /** Whether it always holds an existing row, never one created because the row was missing. */
  public static boolean isFound(TracedMethod method, String variable) {
    return origins(method, variable).stream()
            .noneMatch(value -> isConstructed(value) || value.any(EntityTracker::hasDefault))
        && isRead(method, variable);
  }

  private static boolean hasDefault(AstNode code) {
    return (code.calls("orElse", 1) || code.calls("orElseGet", 1)) && !code.last().is(Kind.LITERAL);
  }

  /**
   * The single value of a variable, ignoring self-derived values; otherwise the expression itself.
   */
  public static AstNode value(TracedMethod method, AstNode expression) {
    List<AstNode> given =
        method.values().of(expression.name()).stream()
            .filter(value -> !value.mentions(expression.name()))
            .toList();
    return given.size() == 1 ? given.get(0) : expression;
  }

  /** Whether an expression makes an object, by a constructor or a builder. */
  public static boolean isConstructed(AstNode value) {
    return value.root(Kind.CALL).is(Kind.NEW)
        || (value.calls("build") && PropertyAccess.isBuilder(value));
  }

  /** Whether an ID is new each time, so that a lookup by it never finds earlier work. */
  public static boolean isFreshId(AstNode value) {
    return value.any(
        code ->
            code.calls(FRESH)
                && code.arguments().stream().allMatch(given -> given.is(Kind.LITERAL, Kind.TEXT)));
  }

  /** Whether an effect reads a database. */
  public static boolean reads(SideEffect effect) {
    return effect.is(SideEffect.Kind.DATABASE) && !effect.writes();
  }

  /** The names through which an object can be passed: its own and those of its containers. */
  public static Set<String> holders(TracedMethod method, String variable) {
    Set<String> found = new HashSet<>(Set.of(variable));
    origins(method, variable)
        .forEach(value -> value.variable(Kind.CALL, Kind.UNARY).ifPresent(found::add));
    for (AstNode add : method.all(code -> code.calls("add", 1))) {
      if (add.last().is(Kind.NAME, variable)) {
        found.add(add.receiver().text());
      }
    }
    return found;
  }

  /** Whether the transaction's commit writes the changes to a loaded entity. */
  public static boolean isManaged(TracedMethod method, TypeReference entity) {
    return method.program().resolve(entity).filter(own -> own.has("Entity")).isPresent()
        && !method.method().isPrivate()
        && method.inTransaction();
  }

  /** The methods to which a call hands the object in a variable. */
  public static List<PassedObject> passedTo(
      TracedMethod method, CallSite callSite, String variable) {
    AstNode call = callSite.call();
    int position = call.arguments().stream().map(AstNode::name).toList().indexOf(variable);
    List<PassedObject> found = new ArrayList<>();
    for (TracedMethod target : method.targets(callSite).toList()) {
      if (call.is(Kind.CALL) && call.receiver().is(Kind.NAME, variable)) {
        found.add(new PassedObject(target, "this"));
      } else if (position >= 0 && position < target.method().parameters().size()) {
        found.add(new PassedObject(target, target.method().parameters().get(position).name()));
      }
    }
    return found;
  }
}
