package godmode.engine.simulation;

import godmode.engine.UserError;
import godmode.record.LocatedYamlTree;
import godmode.simulate.timed.fault.Fault;
import godmode.simulate.timed.fault.Fault.Direction;
import godmode.simulate.timed.fault.Fault.Disk;
import godmode.simulate.timed.fault.FaultSchedule;
import godmode.simulate.timed.fault.FaultTargets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads a user-written fault schedule: a list under {@code faults:}. */
final class FaultScheduleFile {

  /**
   * The fields that each kind of fault may have. The field named like the kind holds the affected
   * nodes or site, "at" the start, "for" the duration, and "way" the blocked direction. In a
   * "ring", nodes reach only their neighbors; a "clog" delays the messages of one link.
   */
  private static final Map<String, Set<String>> FIELDS_BY_KIND =
      Map.of(
          "partition", Set.of("at", "for", "partition", "way"),
          "ring", Set.of("at", "for", "ring"),
          "crash", Set.of("at", "for", "crash", "disk"),
          "pause", Set.of("at", "for", "pause"),
          "clock", Set.of("at", "clock", "step", "drift"),
          "clog", Set.of("at", "for", "clog"),
          "site", Set.of("at", "for", "site", "way"));

  /** The largest clock drift, in parts per million: half the speed of real time. */
  private static final int DRIFT_PPM_MAX = 500_000;

  private final List<String> nodeNames;

  /** The simulated sites, and which nodes are at each. */
  private final FaultTargets targets;

  private FaultScheduleFile(List<String> nodeNames, FaultTargets targets) {
    this.nodeNames = nodeNames;
    this.targets = targets;
  }

  /**
   * Parses the schedule in a file.
   *
   * @param nodeNames the nodes that a fault can affect
   * @throws UserError with file, line and what to write instead
   */
  static FaultSchedule read(LocatedYamlTree tree, List<String> nodeNames, FaultTargets targets) {
    LocatedYamlTree faultList = tree.fields().get("faults");
    if (faultList == null || tree.fields().size() != 1) {
      throw errorAt(tree, "a schedule consists of 'faults:' and a list below it");
    }
    List<Fault> faults = new ArrayList<>();
    for (LocatedYamlTree item : faultList.items()) {
      faults.add(new FaultScheduleFile(nodeNames, targets).fault(item));
    }
    return new FaultSchedule(faults);
  }

  private static UserError errorAt(LocatedYamlTree element, String message) {
    return new UserError(element.at() + ": " + message);
  }

  private Fault fault(LocatedYamlTree item) {
    String kind =
        FIELDS_BY_KIND.keySet().stream()
            .filter(item.fields()::containsKey)
            .findFirst()
            .orElseThrow(
                () ->
                    errorAt(
                        item,
                        "a fault is one of "
                            + String.join(", ", new TreeSet<>(FIELDS_BY_KIND.keySet()))));
    Set<String> allowedFields = FIELDS_BY_KIND.getOrDefault(kind, Set.of());
    for (Map.Entry<String, LocatedYamlTree> field : item.fields().entrySet()) {
      if (!allowedFields.contains(field.getKey())) {
        throw errorAt(
            field.getValue(),
            "a "
                + kind
                + " has no '"
                + field.getKey()
                + "'; use one of "
                + String.join(", ", new TreeSet<>(allowedFields)));
      }
    }
    long startTime = time(item, "at");
    LocatedYamlTree target = field(item, kind);
    return switch (kind) {
      case "partition" ->
          new Fault.Partition(
              startTime,
              duration(item),
              nodes(target, /* minCount= */ 1),
              enumField(item, "way", Direction.values()));
      case "ring" -> new Fault.Ring(startTime, duration(item), nodes(target, /* minCount= */ 3));
      // Without "for" the node never comes back, which the duration 0 expresses.
      case "crash" ->
          new Fault.Crash(
              startTime,
              item.fields().containsKey("for") ? duration(item) : 0,
              node(target),
              enumField(item, "disk", Disk.values()));
      case "pause" -> new Fault.Pause(startTime, duration(item), node(target));
      case "clock" -> clock(item, startTime, node(target));
      case "site" -> site(item, startTime, target);
      default -> clog(item, startTime, target);
    };
  }

  private Fault clock(LocatedYamlTree item, long startTime, int node) {
    // The step is a jump of the clock in nanoseconds, which may go backward.
    long step =
        item.fields().containsKey("step") ? time(item, "step", /* mayBeNegative= */ true) : 0;
    int driftPpm = 0;
    LocatedYamlTree driftField = item.fields().get("drift");
    if (driftField != null) {
      if (!driftField.text().matches("-?\\d{1,6}ppm")) {
        throw errorAt(driftField, "drift is '" + driftField.text() + "'; use 200ppm or -200ppm");
      }
      driftPpm =
          Integer.parseInt(
              driftField.text().substring(0, driftField.text().length() - "ppm".length()));
      if (Math.abs(driftPpm) > DRIFT_PPM_MAX) {
        throw errorAt(driftField, "the clock drift must be at most " + DRIFT_PPM_MAX + "ppm");
      }
    }
    return new Fault.Clock(startTime, node, step, driftPpm);
  }

  private Fault site(LocatedYamlTree item, long startTime, LocatedYamlTree target) {
    int site = targets.sites().indexOf(target.text());
    // This fault cuts a site off from the others, so there must be another one.
    if (targets.sites().size() < 2 || site < 0) {
      throw errorAt(
          target,
          targets.sites().size() < 2
              ? "there is only one site; set several with --sites"
              : "unknown site '"
                  + target.text()
                  + "'; use one of "
                  + String.join(", ", targets.sites()));
    }
    return new Fault.Site(
        startTime,
        duration(item),
        target.text(),
        targets.at(site),
        enumField(item, "way", Direction.values()));
  }

  private Fault clog(LocatedYamlTree item, long startTime, LocatedYamlTree target) {
    List<Integer> ends = nodes(target, /* minCount= */ 2);
    if (ends.size() != 2) {
      throw errorAt(target, "a clog needs two nodes: [from, to]");
    }
    return new Fault.Congestion(startTime, duration(item), ends.get(0), ends.get(1));
  }

  private static LocatedYamlTree field(LocatedYamlTree item, String name) {
    LocatedYamlTree field = item.fields().get(name);
    if (field == null) {
      throw errorAt(item, "'" + name + "' is missing");
    }
    return field;
  }

  private static long time(LocatedYamlTree item, String name) {
    return time(item, name, false);
  }

  private static long time(LocatedYamlTree item, String name, boolean mayBeNegative) {
    LocatedYamlTree field = field(item, name);
    long time = QuantityParser.time(field.at() + ": " + name, field.text());
    if (time < 0 && !mayBeNegative) {
      throw errorAt(field, name + " is negative; use 0ms or more");
    }
    return time;
  }

  private static long duration(LocatedYamlTree item) {
    LocatedYamlTree field = field(item, "for");
    return QuantityParser.positive(field.at() + ": for", field.text());
  }

  /** The constant that a field names; the first constant if the field is absent. */
  private static <E extends Enum<E>> E enumField(LocatedYamlTree item, String name, E[] constants) {
    LocatedYamlTree field = item.fields().get(name);
    if (field == null) {
      return constants[0];
    }
    return Arrays.stream(constants)
        .filter(constant -> constant.name().toLowerCase(Locale.ROOT).equals(field.text()))
        .findFirst()
        .orElseThrow(
            () ->
                errorAt(
                    field,
                    name
                        + " is '"
                        + field.text()
                        + "'; use "
                        + String.join(
                            ", ",
                            Arrays.stream(constants)
                                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                                .toList())));
  }

  private List<Integer> nodes(LocatedYamlTree target, int minCount) {
    List<Integer> nodes = new ArrayList<>();
    // A single node may be written as a scalar instead of a list.
    for (LocatedYamlTree element : target.isWord() ? List.of(target) : target.items()) {
      int node = node(element);
      if (nodes.contains(node)) {
        throw errorAt(element, element.text() + " is listed twice");
      }
      nodes.add(node);
    }
    if (nodes.size() < minCount) {
      throw errorAt(target, "this fault needs at least " + minCount + " nodes");
    }
    return nodes;
  }

  private int node(LocatedYamlTree target) {
    int node = nodeNames.indexOf(target.text());
    if (node < 0) {
      throw errorAt(
          target,
          "unknown node '" + target.text() + "'; use one of " + String.join(", ", nodeNames));
    }
    return node;
  }
}
