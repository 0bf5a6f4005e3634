package godmode.engine.operation;

import godmode.engine.operation.SimulateResponse.Measure;
import godmode.engine.operation.SimulateResponse.Outcome;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;

/** Simulates sharding: distributes keys, adds a shard, and counts the keys that move. */
final class ShardSpread {
  private static final int KEYS = 100_000;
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
        strategy.equals("range") ? split(shards) : placement(strategy, shards + 1);
    int[] load = new int[shards];
    int[] fresh = new int[shards];
    int moved = 0;
    int latest = KEYS - KEYS / shards / 2;
    for (long key = 0; key < KEYS; key++) {
      int shard = before.applyAsInt(key);
      load[shard]++;
      fresh[shard] += increasing && key >= latest ? 1 : 0;
      moved += shard == after.applyAsInt(key) ? 0 : 1;
    }
    return new SimulateResponse(
        "shards",
        "keys that are placed on shards, before and after one is added",
        Outcome.HOLDS,
        List.of("strategy=" + strategy, "shards=" + shards, "keys=" + KEYS),
        List.of("each key is on one shard"),
        1,
        0,
        List.of(),
        List.of(),
        List.of(
            measure("keys on the fullest shard, compared to the mean", most(load), KEYS / shards),
            measure(
                "new keys on the shard that gets most of them",
                increasing ? most(fresh) : most(load),
                increasing ? KEYS - latest : KEYS),
            measure("keys that move when a shard is added", moved, KEYS)),
        "");
  }

  private static int most(int... counts) {
    return java.util.Arrays.stream(counts).max().orElse(0);
  }

  private static Measure measure(String name, int part, int whole) {
    double percent = Math.round(PERCENT * 10 * part / whole) / 10.0;
    return new Measure(name, "percent", percent, percent, percent);
  }

  private static LongToIntFunction placement(String strategy, int shards) {
    return switch (strategy) {
      case "hash" -> key -> (int) Long.remainderUnsigned(mixed(key), shards);
      case "range" -> key -> (int) (key * shards / KEYS);
      default -> ring(shards);
    };
  }

  /** A range grows by a split: half of the last one moves. */
  private static LongToIntFunction split(int shards) {
    int middle = KEYS - KEYS / shards / 2;
    return key -> key >= middle ? shards : (int) (key * shards / KEYS);
  }

  private static LongToIntFunction ring(int shards) {
    TreeMap<Long, Integer> ring = new TreeMap<>();
    for (int shard = 0; shard < shards; shard++) {
      for (int n = 0; n < VIRTUAL_NODES; n++) {
        ring.put(mixed(-1L - shard * 1_000L - n), shard);
      }
    }
    return key -> {
      var next = ring.ceilingEntry(mixed(key));
      return next == null ? ring.firstEntry().getValue() : next.getValue();
    };
  }

  /** The finalizer of MurmurHash3: keys that are near each other end up far apart. */
  private static long mixed(long key) {
    long hash = (key ^ (key >>> 33)) * 0xff51afd7ed558ccdL;
    hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return hash ^ (hash >>> 33);
  }
}
