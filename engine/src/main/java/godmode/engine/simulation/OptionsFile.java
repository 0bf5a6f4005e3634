package godmode.engine.simulation;

import godmode.engine.UserError;
import godmode.record.LocatedYamlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads options from a file: {@code {"consensus": {"algorithm": "raft", "nodes": 5}}}. The outer
 * key is arbitrary, and any key that is not an option is a protocol parameter.
 */
public final class OptionsFile {
  private static final List<String> OPTIONS =
      List.of(
          "algorithm",
          "nodes",
          "runs",
          "seed",
          "mutant",
          "faults",
          "sites",
          "matrix",
          "round-trip");
  private static final int RUNS_MAX = 10_000_000;

  private final LocatedYamlTree options;

  private OptionsFile(LocatedYamlTree options) {
    this.options = options;
  }

  /**
   * Reads one.
   *
   * @throws UserError with file, line and what to write instead
   */
  public static OptionsFile read(Path path) throws IOException {
    LocatedYamlTree tree = SimulationRunner.tree(path);
    LocatedYamlTree options = tree;
    // The outer key may be left out; a lone "algorithm" is an option and not such a key.
    if (tree.fields().size() == 1 && !tree.fields().containsKey("algorithm")) {
      options = tree.fields().values().iterator().next();
    }
    if (options.fields().isEmpty()) {
      throw new UserError(
          tree.at()
              + ": use a name with options below it: {consensus: {algorithm: raft, nodes: 5}}");
    }
    return new OptionsFile(options);
  }

  private Optional<LocatedYamlTree> field(String name) {
    return Optional.ofNullable(options.fields().get(name));
  }

  private Optional<String> word(String name) {
    return field(name).map(LocatedYamlTree::text);
  }

  /** The protocol, if specified. */
  public Optional<String> protocol() {
    return word("algorithm");
  }

  /** The number of servers, if specified. */
  public Optional<Integer> nodes() {
    return number("nodes", SimulationPlanBuilder.NODES_MAX);
  }

  /** The number of runs, if specified. */
  public Optional<Integer> runs() {
    return number("runs", RUNS_MAX);
  }

  /** The seed, if specified. */
  public Optional<Long> seed() {
    return number("seed", Integer.MAX_VALUE).map(Integer::longValue);
  }

  private Optional<Integer> number(String name, int max) {
    // A seed may be 0, but there must be at least one node and one run.
    return field(name)
        .map(
            value ->
                QuantityParser.number(
                    value.at() + ": " + name, value.text(), name.equals("seed") ? 0 : 1, max));
  }

  /** The mutant, if specified. */
  public Optional<String> mutant() {
    return word("mutant");
  }

  /** Kinds of faults. */
  public List<String> faults() {
    List<String> faultNames = new ArrayList<>();
    field("faults")
        .ifPresent(
            value -> {
              // The value is a scalar such as "crash,pause", or a YAML list.
              if (value.isWord()) {
                faultNames.addAll(List.of(value.text().split(",", -1)));
              } else {
                value.items().forEach(item -> faultNames.add(item.text()));
              }
            });
    return faultNames;
  }

  /** Sites and how many servers are at each, as on the command line. */
  public Optional<String> sites() {
    // The value is a scalar such as "eu=2,us=1" already, or a mapping that is converted to one.
    return field("sites")
        .map(
            value ->
                value.isWord()
                    ? value.text()
                    : value.fields().entrySet().stream()
                        .map(site -> site.getKey() + "=" + site.getValue().text())
                        .collect(Collectors.joining(",")));
  }

  /** The latency matrix, if specified. */
  public Optional<String> matrix() {
    return word("matrix");
  }

  /** The round-trip time between any two sites, if specified. */
  public Optional<String> roundTrip() {
    return word("round-trip");
  }

  /** All other keys, which are protocol parameters. */
  public Map<String, String> with() {
    Map<String, String> parameters = new LinkedHashMap<>();
    options
        .fields()
        .forEach(
            (name, value) -> {
              if (!OPTIONS.contains(name)) {
                // A parameter must be a scalar, not a list or a mapping.
                if (!value.isWord()) {
                  throw new UserError(value.at() + ": " + name + " is one word or number");
                }
                parameters.put(name, value.text());
              }
            });
    return parameters;
  }
}
