package godmode.simulate.timed.fault;

import godmode.simulate.timed.fault.Fault.Direction;
import godmode.simulate.timed.fault.Fault.Disk;
import godmode.simulate.timed.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Generates random faults of one kind.
 *
 * @param name on the command line: {@code halves:in}
 * @param kind what a protocol has to withstand
 * @param fromStart whether one hits every server at the start, instead of faults following each
 *     other
 */
public record RandomFaultGenerator(
    String name, FaultKind kind, boolean fromStart, Drawing drawing) {
  private static final int DRIFT_PPM_MAX = 200_000;

  private static final List<RandomFaultGenerator> ALL = all();

  /** Draws a fault with the given start and duration, in nanoseconds. */
  @FunctionalInterface
  interface Drawing {
    Fault draw(FaultTargets scene, int node, long at, long lasts, SplitMix64 chance);
  }

  /** How many nodes are on one side of a cut. */
  @FunctionalInterface
  private interface Side {
    int of(int nodes, SplitMix64 chance);
  }

  /** All sources. The general source of a kind has the kind's name. */
  public static List<RandomFaultGenerator> every() {
    return ALL;
  }

  /** The one of that name. */
  public static Optional<RandomFaultGenerator> named(String name) {
    return ALL.stream().filter(source -> source.name.equals(name)).findFirst();
  }

  /** The general one of a kind. */
  public static RandomFaultGenerator of(FaultKind kind) {
    String name = kind.name().toLowerCase(Locale.ROOT);
    return named(name).orElseThrow(() -> new IllegalStateException("no source of " + name));
  }

  /** Whether it has any target. */
  public boolean fits(FaultTargets scene) {
    return kind != FaultKind.SITE || scene.sites().size() > 1;
  }

  private static List<RandomFaultGenerator> all() {
    List<RandomFaultGenerator> all = new ArrayList<>();
    all.add(source("partition", FaultKind.PARTITION, RandomFaultGenerator::partition));
    cuts(all, "isolate", (nodes, chance) -> 1);
    cuts(all, "halves", (nodes, chance) -> Math.max(1, nodes / 2));
    cuts(all, "random", RandomFaultGenerator::anySide);
    all.add(
        source(
            "ring",
            FaultKind.RING,
            (scene, node, at, lasts, chance) ->
                new Fault.Ring(at, lasts, some(scene.servers(), scene.servers(), chance))));
    for (Directions ways : Directions.values()) {
      all.add(
          source(
              "site" + ways.suffix,
              FaultKind.SITE,
              (scene, node, at, lasts, chance) ->
                  site(scene, at, lasts, ways.draw(chance), chance)));
    }
    crashes(all, "crash", FaultKind.CRASH, Disk.KEPT);
    crashes(all, "power", FaultKind.POWER, Disk.UNSYNCED);
    crashes(all, "wipe", FaultKind.WIPE, Disk.LOST);
    all.add(
        source(
            "pause",
            FaultKind.PAUSE,
            (scene, node, at, lasts, chance) -> new Fault.Pause(at, lasts, node)));
    all.add(
        source(
            "clock",
            FaultKind.CLOCK,
            (scene, node, at, lasts, chance) ->
                chance.below(2) == 0 ? step(at, node, lasts, chance) : drift(at, node, chance)));
    all.add(
        source(
            "clock:step",
            FaultKind.CLOCK,
            (scene, node, at, lasts, chance) -> step(at, node, lasts, chance)));
    all.add(
        source(
            "clock:drift",
            FaultKind.CLOCK,
            (scene, node, at, lasts, chance) -> drift(at, node, chance)));
    all.add(
        new RandomFaultGenerator(
            "clock:offset",
            FaultKind.CLOCK,
            true,
            (scene, node, at, lasts, chance) -> step(at, node, lasts, chance)));
    all.add(
        source(
            "clog",
            FaultKind.CLOG,
            (scene, node, at, lasts, chance) -> {
              int nodes = scene.servers();
              int other = (node + 1 + chance.below(Math.max(1, nodes - 1))) % nodes;
              return new Fault.Congestion(at, lasts, node, other);
            }));
    return List.copyOf(all);
  }

  private static RandomFaultGenerator source(String name, FaultKind kind, Drawing drawing) {
    return new RandomFaultGenerator(name, kind, false, drawing);
  }

  private static void cuts(List<RandomFaultGenerator> all, String name, Side side) {
    for (Directions ways : Directions.values()) {
      all.add(
          source(
              name + ways.suffix,
              FaultKind.PARTITION,
              (scene, node, at, lasts, chance) -> {
                int count = side.of(scene.servers(), chance);
                Direction way = ways.draw(chance);
                return new Fault.Partition(at, lasts, some(count, scene.servers(), chance), way);
              }));
    }
  }

  private static void crashes(
      List<RandomFaultGenerator> all, String name, FaultKind kind, Disk disk) {
    Drawing drawing = (scene, node, at, lasts, chance) -> new Fault.Crash(at, lasts, node, disk);
    all.add(source(name, kind, drawing));
    all.add(source("crash:" + disk.name().toLowerCase(Locale.ROOT), kind, drawing));
  }

  private static Fault partition(
      FaultTargets scene, int node, long at, long lasts, SplitMix64 chance) {
    int nodes = scene.servers();
    int side =
        switch (chance.below(3)) {
          case 0 -> 1;
          case 1 -> Math.max(1, nodes / 2);
          default -> anySide(nodes, chance);
        };
    Direction way = chance.below(3) > 0 ? Direction.BOTH : Directions.ONE_WAY.draw(chance);
    return new Fault.Partition(at, lasts, some(side, nodes, chance), way);
  }

  private static int anySide(int nodes, SplitMix64 chance) {
    return 1 + chance.below(Math.max(1, nodes - 1));
  }

  private static Fault site(
      FaultTargets scene, long at, long lasts, Direction way, SplitMix64 chance) {
    int site = chance.below(scene.sites().size());
    return new Fault.Site(at, lasts, scene.sites().get(site), scene.at(site), way);
  }

  private static Fault step(long at, int node, long most, SplitMix64 chance) {
    return new Fault.Clock(at, node, chance.between(-most, most), 0);
  }

  private static Fault drift(long at, int node, SplitMix64 chance) {
    return new Fault.Clock(at, node, 0, (int) chance.between(-DRIFT_PPM_MAX, DRIFT_PPM_MAX));
  }

  private static List<Integer> some(int count, int nodes, SplitMix64 chance) {
    int[] all = new int[nodes];
    for (int i = 0; i < nodes; i++) {
      all[i] = i;
    }
    chance.shuffle(all);
    List<Integer> some = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      some.add(all[i]);
    }
    return count == nodes ? some : some.stream().sorted().toList();
  }

  /** Which way a cut can be asked to go. */
  private enum Directions {
    BOTH(""),
    IN(":in"),
    OUT(":out"),
    ONE_WAY(":one-way");

    final String suffix;

    Directions(String suffix) {
      this.suffix = suffix;
    }

    Direction draw(SplitMix64 chance) {
      return switch (this) {
        case BOTH -> Direction.BOTH;
        case IN -> Direction.IN;
        case OUT -> Direction.OUT;
        case ONE_WAY -> chance.below(2) == 0 ? Direction.IN : Direction.OUT;
      };
    }
  }
}
