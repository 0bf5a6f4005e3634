package godmode.engine.operation;

import godmode.engine.operation.SimulateResponse.Measure;
import godmode.engine.operation.SimulateResponse.Outcome;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;

/** Simulates sharding: distributes keys, adds a shard, and counts the keys that move. */
final class ShardSpread {
  private static final int KEY_COUNT = 100_000;

  /** The number of points that each shard has on the hash ring. */
  private static final int VIRTUAL_NODES = 150;

  private static final double PERCENT = 100;

  private ShardSpread() {}

  /**
   * Measures one way to place keys.
   *
   * @param strategy {@code hash}, {@code range}, {@code directory} or {@code consistent-hashing}
   * @param increasing whether new keys are always the largest
   */
  static SimulateResponse of(String strategy, int shards, boolean increasing) {
    LongToIntFunction before = placement(strategy, shards);
    LongToIntFunction after =
        switch (strategy) {
          case "range" -> placementAfterRangeSplit(shards);
          case "directory" -> placementAfterReassignment(shards);
          default -> placement(strategy, shards + 1);
        };
    int[] keysPerShard = new int[shards];
    int[] newKeysPerShard = new int[shards];
    int moved = 0;
    // The largest keys, as many as half a shard holds, stand for the most recent writes.
    int firstNewKey = KEY_COUNT - KEY_COUNT / shards / 2;
    for (long key = 0; key < KEY_COUNT; key++) {
      int shard = before.applyAsInt(key);
      keysPerShard[shard]++;
      newKeysPerShard[shard] += increasing && key >= firstNewKey ? 1 : 0;
      moved += shard == after.applyAsInt(key) ? 0 : 1;
    }
    return new SimulateResponse(
        "shards",
        "keys that are placed on shards, before and after one is added",
        Outcome.HOLDS,
        List.of("strategy=" + strategy, "shards=" + shards, "keys=" + KEY_COUNT),
        List.of("each key is on one shard"),
        /* runs= */ 1,
        /* violations= */ 0,
        /* violated= */ List.of(),
        /* steps= */ List.of(),
        List.of(
            measure(
                "keys on the fullest shard, compared to the mean",
                max(keysPerShard),
                KEY_COUNT / shards),
            measure(
                "new keys on the shard that gets most of them",
                // Unless keys increase, new keys are spread like the existing ones.
                increasing ? max(newKeysPerShard) : max(keysPerShard),
                increasing ? KEY_COUNT - firstNewKey : KEY_COUNT),
            measure("keys that move when a shard is added", moved, KEY_COUNT)),
        /* command= */ "");
  }

  private static int max(int... counts) {
    return java.util.Arrays.stream(counts).max().orElse(0);
  }

  private static Measure measure(String name, int part, int whole) {
    // Rounds to one decimal place.
    double percent = Math.round(PERCENT * 10 * part / whole) / 10.0;
    // With a single value, the median, the 99th percentile and the maximum are equal.
    return new Measure(name, "percent", percent, percent, percent);
  }

  private static LongToIntFunction placement(String strategy, int shards) {
    return switch (strategy) {
      case "hash" -> key -> (int) Long.remainderUnsigned(mixed(key), shards);
      case "range" -> key -> (int) (key * shards / KEY_COUNT);
      // A lookup table can put each key on the emptiest shard.
      case "directory" -> key -> (int) (key % shards);
      default -> ring(shards);
    };
  }

  /**
   * Range sharding adds a shard by a split: the upper half of the last range moves to the new
   * shard.
   */
  private static LongToIntFunction placementAfterRangeSplit(int shards) {
    int middle = KEY_COUNT - KEY_COUNT / shards / 2;
    return key -> key >= middle ? shards : (int) (key * shards / KEY_COUNT);
  }

  /** A lookup table moves only as many keys of each shard as give the new one its share. */
  private static LongToIntFunction placementAfterReassignment(int shards) {
    // key / shards is a key's position in its shard; one position in every (shards + 1) moves to
    // the new shard, whose index is "shards".
    return key -> (key / shards) % (shards + 1) == 0 ? shards : (int) (key % shards);
  }

  private static LongToIntFunction ring(int shards) {
    TreeMap<Long, Integer> ring = new TreeMap<>();
    for (int shard = 0; shard < shards; shard++) {
      for (int virtualNode = 0; virtualNode < VIRTUAL_NODES; virtualNode++) {
        // The negative inputs are distinct for each virtual node, and differ from all keys.
        ring.put(mixed(-1L - shard * 1_000L - virtualNode), shard);
      }
    }
    return key -> {
      var nextNode = ring.ceilingEntry(mixed(key));
      return nextNode == null ? ring.firstEntry().getValue() : nextNode.getValue();
    };
  }

  /** The finalizer of MurmurHash3: keys that are near each other end up far apart. */
  private static long mixed(long key) {
    long hash = (key ^ (key >>> 33)) * 0xff51afd7ed558ccdL;
    hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return hash ^ (hash >>> 33);
  }
}
