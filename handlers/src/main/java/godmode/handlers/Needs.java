package godmode.handlers;

import godmode.core.evidence.Handler;
import godmode.core.evidence.Handler.Effect;
import godmode.core.evidence.Handler.EffectKind;
import godmode.core.evidence.Handler.OnError;
import godmode.core.evidence.Handler.Trigger;
import godmode.core.evidence.Handler.TriggerKind;
import godmode.core.evidence.HandlerOption;
import godmode.core.evidence.Wiring;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.EdgeType;
import godmode.handlers.describe.DescribedHandler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what each handler of a component needs, from what becomes of the errors of its effects. */
final class Needs {
  /** Of two uses of one target, the earlier type here decides. */
  private static final List<EdgeType> STRENGTH =
      List.of(EdgeType.WAITS, EdgeType.UNKNOWN, EdgeType.QUEUED, EdgeType.OPTIONAL);

  private static final String ANY_SERVICE = "technology:service";

  private final List<String> allTargets;
  private final KnownRoutes routes;

  /** A need, and the line that shows it. */
  record Found(Wiring.Need need, SourceLocation at) {}

  Needs(List<DescribedHandler> handlers, KnownRoutes routes) {
    this.allTargets = handlers.stream().flatMap(it -> it.targets().stream()).distinct().toList();
    this.routes = routes;
  }

  List<Found> of(DescribedHandler described) {
    Handler handler = described.handler();
    Trigger trigger = handler.trigger();
    Map<List<String>, Found> needs = new LinkedHashMap<>();
    List<Found> possible = new ArrayList<>();
    for (int i = 0; i < handler.effects().size(); i++) {
      Effect effect = handler.effects().get(i);
      String target = described.targets().get(i);
      Optional<String> results = effect.options().text(HandlerOption.RESULT_STORE);
      results.ifPresent(it -> possible.add(ofResults(handler, effect, it)));
      boolean usesOnlyResults = results.isPresent() && effect.kind() == EffectKind.READ;
      if (!target.isEmpty() && effect.kind() != EffectKind.ACKNOWLEDGE && !usesOnlyResults) {
        EdgeType type =
            described.isMiddleware() || target.equals(ANY_SERVICE)
                ? EdgeType.UNKNOWN
                : type(handler, effect);
        String route = routes.called(target, effect.route());
        Wiring.Need need =
            new Wiring.Need(
                handler.owner(),
                described.isMiddleware() ? "" : trigger.function(),
                target,
                route,
                type,
                because(handler, effect, type));
        needs.merge(
            List.of(target, route),
            new Found(need, effect.at()),
            (old, other) ->
                STRENGTH.indexOf(other.need().type()) < STRENGTH.indexOf(old.need().type())
                    ? other
                    : old);
      }
    }
    if (trigger.kind() == TriggerKind.MESSAGE) {
      Wiring.Need need =
          new Wiring.Need(
              handler.owner(),
              trigger.function(),
              trigger.broker(),
              "",
              EdgeType.QUEUED,
              handler.name() + " gets its messages from it");
      needs.put(List.of(trigger.broker(), ""), new Found(need, trigger.at()));
    }
    if (described.mayUseAnything() && !described.isMiddleware()) {
      String because = handler.name() + " calls code that was not followed, and that may use it";
      allTargets.stream()
          .filter(target -> !target.isEmpty() && !described.targets().contains(target))
          .forEach(
              target ->
                  needs.putIfAbsent(
                      List.of(target, ""),
                      new Found(
                          new Wiring.Need(
                              handler.owner(),
                              trigger.function(),
                              target,
                              "",
                              EdgeType.UNKNOWN,
                              because),
                          trigger.at())));
    }
    if (trigger.kind() != TriggerKind.PROGRAM) {
      possible.forEach(it -> needs.putIfAbsent(List.of(it.need().target(), "results"), it));
    }
    return List.copyOf(needs.values());
  }

  /** Whether a client asks the store of results depends on more than the call shows. */
  private static Found ofResults(Handler handler, Effect effect, String store) {
    return new Found(
        new Wiring.Need(
            handler.owner(),
            handler.trigger().function(),
            "technology:" + store,
            "",
            EdgeType.UNKNOWN,
            handler.name() + " uses a task whose result may be kept there",
            Wiring.Basis.CONNECTION),
        effect.at());
  }

  private static EdgeType type(Handler handler, Effect effect) {
    if (effect.onError() == OnError.PASSED) {
      return EdgeType.WAITS;
    }
    // A job that drops the errors of all its work does not succeed without it.
    boolean hasOtherPurpose =
        handler.trigger().kind() == TriggerKind.ROUTE
            || handler.effects().stream()
                .anyMatch(
                    it ->
                        it.onError() == OnError.PASSED
                            && it.kind() != EffectKind.ACKNOWLEDGE
                            && it.kind() != EffectKind.WORK);
    // A client that only buffers a message can still block while it has no connection.
    boolean mayBlock = effect.kind() == EffectKind.SEND && !effect.awaited();
    return effect.onError() == OnError.DROPPED && hasOtherPurpose && !mayBlock
        ? EdgeType.OPTIONAL
        : EdgeType.UNKNOWN;
  }

  private static String because(Handler handler, Effect effect, EdgeType type) {
    String user = effect.function().isEmpty() ? handler.name() : effect.function();
    String verb =
        switch (effect.kind()) {
          case CALL -> " calls it";
          case READ -> " reads from it";
          case SEND, FLUSH -> " sends a message to it";
          default -> " writes to it";
        };
    return user
        + verb
        + (type == EdgeType.OPTIONAL
            ? ", and the error is ignored"
            : type == EdgeType.WAITS ? ", and the error is passed on" : "");
  }
}
