package godmode.core.function;

import godmode.core.design.FunctionPromise;
import godmode.core.design.Pacelc;
import java.util.List;
import java.util.Optional;

/**
 * The CAP and PACELC choice of a function, as its dependencies make it. Its own handlers, and what
 * a request passes on its way to them, are no part of this choice.
 *
 * @param awaited what it cannot do without, the nearest first
 * @param deferred what it catches up with later, or does without
 * @param divergent awaited stores that accept writes on both sides of a partition
 * @param lagging awaited stores that acknowledge a write before their replicas have it
 */
public record TradeOff(
    List<ComponentNeed> awaited,
    List<ComponentNeed> deferred,
    List<String> divergent,
    List<String> lagging) {
  public TradeOff {
    awaited = List.copyOf(awaited);
    deferred = List.copyOf(deferred);
    divergent = List.copyOf(divergent);
    lagging = List.copyOf(lagging);
  }

  /** Empty if nothing is known that it needs over a network. */
  public Optional<FunctionPromise.WhenUnreachable> choice() {
    if (!awaited.isEmpty()) {
      return Optional.of(FunctionPromise.WhenUnreachable.REFUSE);
    }
    return deferred.isEmpty()
        ? Optional.empty()
        : Optional.of(FunctionPromise.WhenUnreachable.CONTINUE);
  }

  /** False if the choice rests only on edges whose type is unknown. */
  public boolean isCertain() {
    return awaited.isEmpty() || awaited.stream().anyMatch(ComponentNeed::certain);
  }

  /** Empty if nothing is known that it needs over a network. */
  public Optional<Pacelc> pacelc() {
    return choice()
        .map(it -> it == FunctionPromise.WhenUnreachable.REFUSE)
        .map(refuses -> Pacelc.of(refuses && divergent.isEmpty(), refuses && lagging.isEmpty()));
  }
}
