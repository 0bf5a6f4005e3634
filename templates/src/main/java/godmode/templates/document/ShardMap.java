package godmode.templates.document;

import godmode.core.design.DeclaredValues;
import godmode.core.design.MessageChannel;
import godmode.core.fact.Attributes;
import godmode.core.review.Review;
import godmode.templates.ValueFormat;
import godmode.templates.document.Table.Cell;
import java.util.List;
import java.util.Optional;

/** Which share of the data is where, and what moves when the number of places changes. */
final class ShardMap {
  private static final int SHARDS_SHOWN = 16;

  private final Review review;
  private final DeclaredValues declared;
  private final String up;

  ShardMap(Review review, String up) {
    this.review = review;
    this.declared = review.declared();
    this.up = up;
  }

  Table shares() {
    Table table = Table.of("shard or topic", "content", "replicas");
    count().ifPresent(n -> shards(n, table));
    for (MessageChannel channel : review.design().channels()) {
      channel.fact(Attributes.PARTITIONS).value().ifPresent(n -> topic(channel, n, table));
    }
    return table;
  }

  private Optional<Integer> count() {
    return declared
        .text("sharding.shards")
        .filter(n -> n.matches("[1-9]\\d{0,5}"))
        .map(Integer::valueOf)
        .filter(n -> n > 1);
  }

  private void shards(int n, Table table) {
    String key = declared.text("sharding.key").orElse("the key");
    String strategy = declared.text("sharding.strategy").orElse("");
    for (int i = 0; i < Math.min(n, SHARDS_SHOWN); i++) {
      String share =
          switch (strategy) {
            case "hash" -> "hash(" + key + ") mod " + n + " = " + i;
            case "consistent-hashing" ->
                "its arcs of the ring of hash(" + key + "), about " + percent(100.0 / n);
            case "range" -> "range " + (i + 1) + " of " + key;
            case "geographic" -> key + " of its location";
            default -> key + " as the directory assigns it";
          };
      table.row(Cell.of("shard " + i), share, "");
    }
    if (n > SHARDS_SHOWN) {
      table.row(
          Cell.of("shards " + SHARDS_SHOWN + " to " + (n - 1)), "assigned in the same way", "");
    }
  }

  private void topic(MessageChannel channel, int partitions, Table table) {
    List<EvidenceLink> at = EvidenceLink.of(channel.fact(Attributes.PARTITIONS), up);
    Optional<Integer> brokers = channel.broker().facts().get(Attributes.MEMBERS).value();
    Optional<Integer> copies = channel.broker().facts().get(Attributes.REPLICATION_FACTOR).value();
    table.row(
        Cell.linked("topic " + channel.id(), at),
        ValueFormat.count(partitions, "partition"),
        copies.isPresent() && brokers.isPresent()
            ? partitions * copies.get()
                + " on "
                + ValueFormat.count(brokers.get(), "broker")
                + " of "
                + channel.broker().id()
            : "");
  }

  Table moves() {
    Table table = Table.of("change", "data moved");
    count()
        .ifPresent(
            n -> {
              String key = declared.text("sharding.key").orElse("the key");
              String more = n + " to " + (n + 1) + " shards";
              switch (declared.text("sharding.strategy").orElse("")) {
                case "hash" ->
                    table.row(
                        Cell.of(more),
                        percent(100.0 * n / (n + 1))
                            + " of all values of "
                            + key
                            + ", unless slots are fixed and move as a whole");
                case "consistent-hashing" ->
                    table.row(Cell.of(more), percent(100.0 / (n + 1)) + " of all values of " + key);
                case "range" ->
                    table.row(
                        Cell.of("a range of " + key + " is split"),
                        percent(50.0 / n) + " of the data, if all ranges are of the same size");
                default -> {}
              }
            });
    for (MessageChannel channel : review.design().channels()) {
      channel
          .fact(Attributes.PARTITIONS)
          .value()
          .ifPresent(
              n ->
                  table.row(
                      Cell.of(
                          "topic " + channel.id() + ": " + n + " to " + (n + 1) + " partitions"),
                      "none, but "
                          + percent(100.0 * n / (n + 1))
                          + " of the keys go to another partition from then on, which breaks their"
                          + " order once"));
    }
    return table;
  }

  private static String percent(double value) {
    return Math.round(value) + " %";
  }
}
