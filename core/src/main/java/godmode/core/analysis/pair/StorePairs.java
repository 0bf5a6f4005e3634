package godmode.core.analysis.pair;

import godmode.core.analysis.failure.FailureModel;
import godmode.core.analysis.role.StoreRole;
import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.DetectedWiring;
import godmode.core.assembly.evidence.Handler;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.vocabulary.ComponentType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Proposes the stores that one handler writes, and each database with the cache, index or queue
 * beside it.
 */
final class StorePairs {

  private final Design design;

  StorePairs(Design design) {
    this.design = design;
  }

  Stream<Proposal> inCode() {
    return design.wiring().stream()
        .map(DetectedWiring::wiring)
        .filter(Handler.class::isInstance)
        .map(Handler.class::cast)
        .filter(
            it ->
                it.trigger().kind() != Handler.TriggerKind.PROGRAM
                    && design.service(it.owner()).isPresent())
        .flatMap(this::in);
  }

  private Stream<Proposal> in(Handler handler) {
    List<StoreUse> reads = StoreUse.in(design, handler, Handler.EffectKind.READ);
    // The order of the types puts a database first, which is usually the original.
    List<StoreUse> writes =
        StoreUse.in(design, handler, Handler.EffectKind.WRITE).stream()
            .sorted(Comparator.comparing(it -> it.store().type()))
            .toList();
    List<StoreUse> kept = writes.stream().filter(StoreUse::keepsFacts).toList();
    return Stream.concat(
        kept.stream().skip(1).map(it -> writtenTwice(handler, kept.get(0), it)),
        writes.stream()
            .filter(
                it ->
                    it.store().type() == ComponentType.CACHE
                        && StoreRole.isDisposable(design, it.store()))
            .flatMap(it -> cached(handler, reads, it).stream()));
  }

  /**
   * The writes may be in different branches, or be repaired later, so a lasting difference stays a
   * guess.
   */
  private static Proposal writtenTwice(Handler handler, StoreUse first, StoreUse second) {
    Pair.Kind kind =
        second.store().type() == ComponentType.SEARCH ? Pair.Kind.INDEX : Pair.Kind.TWO_WRITES;
    Proposal proposal = traced(kind, handler, first, second, " writes both");
    return kind == Pair.Kind.TWO_WRITES && first.effect().awaited() && second.effect().awaited()
        ? proposal.with(
            PairAnswer.found(
                Pair.Normally.WAITS,
                proposal.exists().certainty(),
                "waits for each write",
                proposal.exists().evidence()))
        : proposal;
  }

  /** Recognizes code that reads the cache, then a database, and then fills the cache. */
  private static Optional<Proposal> cached(Handler handler, List<StoreUse> reads, StoreUse fill) {
    return reads.stream()
        .dropWhile(it -> !it.id().equals(fill.id()))
        .filter(
            it ->
                it.store().type() == ComponentType.DATABASE
                    && handler.effects().indexOf(it.effect())
                        < handler.effects().indexOf(fill.effect()))
        .findFirst()
        .map(it -> traced(Pair.Kind.CACHE, handler, it, fill, " fills the cache"))
        .map(
            it ->
                it.with(
                    PairAnswer.found(
                        Pair.Normally.LAGS,
                        it.exists().certainty(),
                        "reads " + fill.id() + " first",
                        it.exists().evidence())));
  }

  private static Proposal traced(
      Pair.Kind kind, Handler handler, StoreUse first, StoreUse second, String predicate) {
    return Proposal.usual(
        new Pair.Copies(kind, List.of(first.id(), second.id()), Optional.empty()),
        PairAnswer.found(
            true,
            Certainty.TRACED.guessedUnless(first.isTraced() && second.isTraced()),
            handler.trigger().function() + predicate,
            List.of(second.effect().at(), first.effect().at())),
        List.of(handler));
  }

  /** Addresses do not show what is kept where, so all of these are guesses. */
  Stream<Proposal> byConnections() {
    return design.services().stream()
        .filter(
            it ->
                !it.type().observes()
                    && it.type() != ComponentType.ADMIN
                    && it.type() != ComponentType.JOB)
        .flatMap(it -> beside(it.id()));
  }

  private Stream<Proposal> beside(String service) {
    return StoreUse.databasesOf(design, service).stream()
        .limit(1)
        .flatMap(
            database ->
                StoreUse.connectedTo(design, service).stream()
                    .filter(it -> !it.id().equals(database.id()))
                    .map(
                        other ->
                            Proposal.usual(
                                new Pair.Copies(
                                    kindOf(other),
                                    List.of(database.id(), other.id()),
                                    Optional.empty()),
                                PairAnswer.guess(true, service + " uses both"),
                                List.of())));
  }

  /** A cache, an index or a queue usually repeats something, even if the files do not show what. */
  Stream<Proposal> withUnknownOriginal(Set<String> pairedStores) {
    List<Cluster> stores = StoreUse.stores(design, design.clusters().stream().map(Cluster::id));
    List<String> databases =
        stores.stream()
            .filter(it -> it.type() == ComponentType.DATABASE && kindOf(it) == Pair.Kind.TWO_WRITES)
            .map(Cluster::id)
            .toList();
    return stores.stream()
        .filter(
            it ->
                !pairedStores.contains(it.id())
                    && kindOf(it) != Pair.Kind.TWO_WRITES
                    && !FailureModel.of(design, it).isAlarmTopic())
        .map(
            copy ->
                Proposal.usual(
                    new Pair.Copies(
                        kindOf(copy),
                        List.of(
                            databases.size() == 1 ? databases.get(0) : Pair.Copies.UNKNOWN_ORIGINAL,
                            copy.id()),
                        Optional.empty()),
                    PairAnswer.guess(
                        true, "a store like " + copy.id() + " usually repeats other data"),
                    List.of()));
  }

  private Pair.Kind kindOf(Cluster copy) {
    return switch (StoreRole.of(design, copy).orElseThrow()) {
      case QUEUE -> Pair.Kind.QUEUED_WORK;
      case CACHE -> copy.type() == ComponentType.SEARCH ? Pair.Kind.INDEX : Pair.Kind.CACHE;
      case RECORD, COORDINATION -> Pair.Kind.TWO_WRITES;
    };
  }
}
