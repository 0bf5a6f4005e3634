package godmode.cli;

import godmode.engine.simulation.DesignParameters;
import godmode.engine.simulation.OptionsFile;
import godmode.engine.simulation.SimulationRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the sites, latencies and message faults of a simulation. */
@SuppressWarnings("NullAway.Init") // picocli fills the fields
final class SimulatedNetworkOptions {
  @Option(
      names = "--sites",
      paramLabel = "NAME=N,...",
      description = "Number of servers at each site, such as eu=2,us=2,ap=1, instead of --nodes.")
  private Optional<String> sites = Optional.empty();

  @Option(
      names = "--matrix",
      paramLabel = "NAME|FILE",
      description = "Round-trip times between sites: aws-2022 (default), aws-2017 or a file.")
  private Optional<String> matrix = Optional.empty();

  @Option(
      names = "--round-trip",
      paramLabel = "TIME",
      description = "One round-trip time for all sites instead of a matrix.")
  private Optional<String> roundTrip = Optional.empty();

  @Option(
      names = "--latency",
      paramLabel = "TIME",
      description =
          "One-way latency within a site: 5ms, 30ms..40ms, exp:MINIMUM:MEAN or"
              + " lognormal:MEDIAN:SIGMA (default: 500us..1500us).")
  private Optional<String> latency = Optional.empty();

  @Option(
      names = "--jitter",
      paramLabel = "SHARE",
      description = "Maximum deviation from half the round-trip time (default: 5%%).")
  private Optional<String> jitter = Optional.empty();

  @Option(
      names = "--loss",
      paramLabel = "SHARE",
      description = "Share of messages that are lost, such as 2%%.")
  private Optional<String> loss = Optional.empty();

  @Option(
      names = {"--duplication", "--duplicate"},
      paramLabel = "SHARE",
      description = "Share of messages that are delivered twice.")
  private Optional<String> duplication = Optional.empty();

  @Option(
      names = {"--reordering", "--reorder"},
      paramLabel = "SHARE",
      description = "Share of messages that are delayed up to tenfold.")
  private Optional<String> reordering = Optional.empty();

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Number of clients, for protocols with clients (default: 3).")
  private Optional<String> clients = Optional.empty();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "Time per run in which clients send requests and faults occur (default: 10s).")
  private Optional<String> duration = Optional.empty();

  @Option(
      names = "--fault-every",
      paramLabel = "TIME",
      description = "Mean time between two faults (default: 1s).")
  private Optional<String> faultEvery = Optional.empty();

  @Option(
      names = "--fault-lasts",
      paramLabel = "TIME",
      description = "Mean duration of a fault (default: 1s).")
  private Optional<String> faultLasts = Optional.empty();

  /** Whether any of them was given. */
  boolean isAsked() {
    return sites.isPresent() || matrix.isPresent() || roundTrip.isPresent() || !numbers().isEmpty();
  }

  /** The parameters of the simulation that these options set, by name. */
  Map<String, String> numbers() {
    Map<String, String> numbers = new LinkedHashMap<>();
    latency.ifPresent(text -> numbers.put("latency", text));
    jitter.ifPresent(text -> numbers.put("jitter", text));
    loss.ifPresent(text -> numbers.put("loss", text));
    duplication.ifPresent(text -> numbers.put("duplication", text));
    reordering.ifPresent(text -> numbers.put("reordering", text));
    clients.ifPresent(text -> numbers.put("clients", text));
    duration.ifPresent(text -> numbers.put("duration", text));
    faultEvery.ifPresent(text -> numbers.put("fault-every", text));
    faultLasts.ifPresent(text -> numbers.put("fault-lasts", text));
    return numbers;
  }

  /**
   * Decides how many servers there are and where: by the command line, else the options file, else
   * the design.
   *
   * @param nodes the value of {@code --nodes}
   * @param ofDesign the values taken from the repository; present only with {@code --design}
   */
  SimulationRequest.Placement where(
      Optional<Integer> nodes,
      Optional<OptionsFile> optionsFile,
      Optional<DesignParameters> ofDesign) {
    // Sites and a number of nodes exclude each other, so either one on the command line hides the
    // other in the file.
    Optional<String> requestedSites =
        sites.or(
            () -> nodes.isPresent() ? Optional.empty() : optionsFile.flatMap(OptionsFile::sites));
    Optional<Integer> nodeCount =
        nodes.or(
            () ->
                requestedSites.isPresent()
                    ? Optional.empty()
                    : optionsFile.flatMap(OptionsFile::nodes));
    // The design's placement applies only if nothing else asks for a different one.
    Optional<DesignParameters> design =
        ofDesign.filter(
            parameters ->
                requestedSites.isEmpty()
                    && (nodeCount.isEmpty() || nodeCount.equals(parameters.nodes())));
    return new SimulationRequest.Placement(
        nodeCount.or(() -> design.flatMap(DesignParameters::nodes)),
        design.map(DesignParameters::names).orElse(List.of()),
        requestedSites.or(() -> design.flatMap(DesignParameters::sites)),
        matrix.or(() -> optionsFile.flatMap(OptionsFile::matrix)),
        roundTrip
            .or(() -> optionsFile.flatMap(OptionsFile::roundTrip))
            .or(() -> design.flatMap(DesignParameters::roundTrip)),
        // "of" is the name of the component that the design's values describe, such as "etcd".
        ofDesign.map(DesignParameters::of));
  }

  /** Whether the command line or a file says how many servers there are. */
  boolean isCounted(Optional<Integer> nodes, Optional<OptionsFile> optionsFile) {
    return nodes.isPresent()
        || sites.isPresent()
        || optionsFile.flatMap(OptionsFile::nodes).isPresent()
        || optionsFile.flatMap(OptionsFile::sites).isPresent();
  }
}
