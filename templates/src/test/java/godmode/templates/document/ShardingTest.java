package godmode.templates.document;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.templates.Shop;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShardingTest {
  private static String document(String... declared) {
    return Document.Kind.SHARDING
        .render(
            Shop.declaring(declared),
            "docs",
            Set.of(Document.Kind.ARCHITECTURE),
            Set.of(),
            Optional.empty())
        .text();
  }

  @Test
  void an_unsharded_system_has_no_key_no_shards_and_no_strategies_to_compare() {
    assertThat(document())
        .contains("Not sharded. Reason: one node suffices until 2028", "12 partitions |")
        .doesNotContain("shard 0", "## Strategies", "## Shard key");
  }

  @Test
  void shards_are_a_table_and_the_moved_data_is_quantified() {
    String hash =
        document("sharding.strategy", "hash", "sharding.key", "customer", "sharding.shards", "4");

    assertThat(hash)
        .contains(
            "Hash by customer, 4 shards",
            "| shard 0 | hash(customer) mod 4 = 0 |",
            "| shard 3 | hash(customer) mod 4 = 3 |",
            "| 4 to 5 shards | 80 % of all values of customer",
            "| ✔ hash (shop) |")
        .doesNotContain("shard 4 |");
    assertThat(
            document(
                "sharding.strategy",
                "consistent-hashing",
                "sharding.key",
                "customer",
                "sharding.shards",
                "4"))
        .contains("about 25 %", "| 4 to 5 shards | 20 % of all values of customer |");
  }

  @Test
  void many_shards_are_not_listed_one_by_one() {
    assertThat(document("sharding.strategy", "hash", "sharding.shards", "100"))
        .contains("| shard 15 |", "| shards 16 to 99 | assigned in the same way |")
        .doesNotContain("| shard 16 |");
  }

  @Test
  void a_shard_key_is_judged_by_its_recorded_properties() {
    assertThat(
            document(
                "sharding.strategy", "range",
                "sharding.key", "day",
                "sharding.key-values", "few",
                "sharding.key-order", "monotonic",
                "load.largest-key-share", "30%"))
        .contains(
            " | few | at most as many shards as values of day |",
            " | 30% | one value of day fills a whole shard from 3 shards on |",
            " | monotonic | range sharding by day sends every insert to the last shard |",
            "| the last shard | new values of day are always the largest |");
  }
}
