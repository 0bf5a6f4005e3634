package godmode.templates.document;

import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.SourceLocation;
import godmode.core.review.Review;
import godmode.templates.document.Table.Cell;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The key by which data is sharded, judged by four criteria, and where load gathers. */
final class ShardKeyAssessment {
  private final Review review;
  private final DeclaredValues declared;
  private final String up;

  ShardKeyAssessment(Review review, String up) {
    this.review = review;
    this.declared = review.declared();
    this.up = up;
  }

  /** A row for each criterion that people answered; none without a key. */
  Table criteria() {
    Table table = Table.of("criterion", "value", "consequence");
    Optional<String> key = declared.text("sharding.key");
    if (key.isEmpty()) {
      return table;
    }
    criterion(table, "distinct values", "sharding.key-values", cardinality(key.get()));
    criterion(table, "load of the largest value", "load.largest-key-share", share(key.get()));
    criterion(table, "new values", "sharding.key-order", order(key.get()));
    if (!review.design().operations().isEmpty()) {
      table.row(
          Cell.of("queries"),
          TableCells.some(review.design().operations().stream().map(o -> o.id()).toList()),
          "a query without " + key.get() + " reads every shard");
    }
    return table;
  }

  private boolean isSharded() {
    return declared.text("sharding.strategy").filter(how -> !how.equals("none")).isPresent();
  }

  private void criterion(Table table, String name, String path, String consequence) {
    declared
        .at(path)
        .ifPresent(
            said -> {
              List<SourceLocation> places = said.origin().place().stream().toList();
              table.row(
                  Cell.linked(name, EvidenceLink.first(places, up)), said.text(), consequence);
            });
  }

  private String cardinality(String key) {
    return switch (declared.text("sharding.key-values").orElse("")) {
      case "few" -> "at most as many shards as values of " + key;
      case "many" -> key + " can be distributed over any number of shards";
      default -> "";
    };
  }

  private String share(String key) {
    Optional<Integer> most =
        declared
            .text("load.largest-key-share")
            .map(share -> share.replace("%", "").strip())
            .filter(share -> share.matches("\\d{1,3}(\\.\\d{1,9})?"))
            .map(Double::parseDouble)
            .filter(percent -> percent > 0)
            .map(percent -> (int) Math.max(1, Math.floor(100 / percent)));
    return most.map(n -> "one value of " + key + " fills a whole shard from " + n + " shards on")
        .orElse("");
  }

  private String order(String key) {
    return switch (declared.text("sharding.key-order").orElse("")) {
      case "monotonic" -> "range sharding by " + key + " sends every insert to the last shard";
      case "random" -> "inserts are distributed evenly over the shards";
      default -> "";
    };
  }

  /** Keys that grow or dominate; of a sharded system also what its products are known for. */
  Table hotSpots() {
    Table table = Table.of("hot spot", "cause", "remedy");
    String key = declared.text("sharding.key").orElse("the key");
    declared
        .text("sharding.key-order")
        .filter("monotonic"::equals)
        .ifPresent(
            order ->
                table.row(
                    Cell.of("the last shard"),
                    "new values of " + key + " are always the largest",
                    "hash sharding, or a salt in front of the key"));
    declared
        .text("load.largest-key-share")
        .ifPresent(
            share ->
                table.row(
                    Cell.of("the largest value of " + key),
                    share + " of the load is one key",
                    "split it by a second attribute; cache its reads"));
    for (String broker : declared.keys("messages")) {
      declared
          .text("messages." + DesignRecordKey.key(broker) + ".key")
          .ifPresent(
              of ->
                  table.row(
                      Cell.of("the busiest " + of + " in " + broker),
                      "messages with the same " + of + " must stay in order",
                      "a finer key where the order allows it"));
    }
    if (!isSharded()) {
      return table;
    }
    review.design().clusters().stream()
        .filter(cluster -> cluster.technology().flatMap(Technology::sharding).isPresent())
        .collect(Collectors.groupingBy(Cluster::product, TreeMap::new, Collectors.toList()))
        .forEach((product, stores) -> product(stores, table));
    return table;
  }

  private static void product(List<Cluster> stores, Table table) {
    stores
        .get(0)
        .technology()
        .flatMap(Technology::sharding)
        .ifPresent(
            sharding ->
                sharding
                    .hotSpot()
                    .ifPresent(
                        spot ->
                            table.row(
                                Cell.of(TableCells.some(stores.stream().map(Cluster::id).toList())),
                                spot,
                                "shard key: " + sharding.key())));
  }
}
