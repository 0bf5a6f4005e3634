package godmode.engine.simulation;

import godmode.engine.UserError;
import godmode.record.ValidationMessages;
import godmode.simulate.timed.experiment.ExperimentPlan;
import godmode.simulate.timed.experiment.ProtocolMetadata;
import godmode.simulate.timed.experiment.ProtocolParameter;
import godmode.simulate.timed.experiment.ServerPlacement;
import godmode.simulate.timed.fault.FaultMix;
import godmode.simulate.timed.network.FaultRates;
import godmode.simulate.timed.network.Latency;
import godmode.simulate.timed.network.Sites;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates a simulation request and turns it into a plan. */
final class SimulationPlanBuilder {
  static final int NODES_MAX = 63;

  private static final int CLIENTS_MAX = 100;

  /**
   * The options that every protocol has. Any other key is a parameter of the protocol. "in-order"
   * keeps the messages of a link in order, "fault-every" is the mean time between faults, and
   * "fault-lasts" their mean duration.
   */
  private static final List<String> RUN_OPTIONS =
      List.of(
          "clients",
          "duration",
          "latency",
          "jitter",
          "loss",
          "duplication",
          "reordering",
          "in-order",
          "fault-every",
          "fault-lasts");

  private final ProtocolMetadata metadata;
  private final SimulationRequest request;

  SimulationPlanBuilder(ProtocolMetadata metadata, SimulationRequest request) {
    this.metadata = metadata;
    this.request = request;
  }

  /**
   * A plan, with notes for the report.
   *
   * @param network notes about the simulated network, such as {@code round-trips=aws-2022}
   */
  record Read(ExperimentPlan plan, List<String> network) {}

  Read read() throws IOException {
    // The single node is a placeholder until the placement below replaces it.
    ExperimentPlan plan = ExperimentPlan.of(1);
    for (Map.Entry<String, String> option : request.with().entrySet()) {
      plan = applyOption(plan, option.getKey(), option.getValue());
    }
    List<String> networkNotes = new ArrayList<>();
    plan = plan.at(place(networkNotes));
    FaultMix mix =
        new FaultMix(
            FaultParser.sources(request.faults(), metadata, plan.place().sites().names().size()),
            plan.faults().every(),
            plan.faults().lasts());
    plan = plan.under(mix);
    // A mutant is a variant of the protocol that lacks one safety mechanism.
    return new Read(mutant().map(plan::lacking).orElse(plan), networkNotes);
  }

  private Optional<String> option(String key) {
    return Optional.ofNullable(request.with().get(key));
  }

  private ServerPlacement place(List<String> networkNotes) throws IOException {
    SimulationRequest.Placement placement = request.where();
    Latency latencyWithinSite =
        option("latency")
            .map(text -> QuantityParser.latency("--latency", text))
            .orElse(ExperimentPlan.NEAR);
    Optional<Integer> jitter = option("jitter").map(text -> QuantityParser.share("--jitter", text));
    if (placement.sites().isEmpty()) {
      // Both options describe the times between sites, and without --sites there is only one.
      if (placement.matrix().isPresent() || jitter.isPresent()) {
        throw new UserError(
            (jitter.isPresent() ? "--jitter" : "--matrix")
                + " needs several sites; set them with --sites eu=2,us=2,ap=1");
      }
      int nodes = placement.nodes().orElse(SimulationRequest.NODES);
      // Every node is at the only site, which has the index 0.
      return new ServerPlacement(
          names(nodes), Collections.nCopies(nodes, 0), Sites.one(latencyWithinSite));
    }
    Map<String, Integer> serversBySite = SiteListParser.read(placement.sites().get(), NODES_MAX);
    int servers = serversBySite.values().stream().mapToInt(Integer::intValue).sum();
    if (placement.nodes().filter(nodes -> nodes != servers).isPresent() || servers > NODES_MAX) {
      throw new UserError(
          "--sites "
              + placement.sites().get()
              + " has "
              + servers
              + " servers, "
              + placement
                  .nodes()
                  .map(nodes -> "and --nodes is " + nodes + "; remove one of them")
                  .orElse("")
              + (servers > NODES_MAX ? "and there can be " + NODES_MAX : ""));
    }
    RoundTripTimes roundTrips = matrix(placement, serversBySite, jitter);
    networkNotes.add("round-trips=" + roundTrips.name());
    return SiteListParser.place(serversBySite, placement.names(), roundTrips, latencyWithinSite);
  }

  private static RoundTripTimes matrix(
      SimulationRequest.Placement placement, Map<String, Integer> sites, Optional<Integer> jitter)
      throws IOException {
    // A matrix takes precedence over one time for all sites; with neither, the default matrix
    // applies.
    if (placement.roundTrip().isPresent() && placement.matrix().isEmpty()) {
      return RoundTripTimes.equal(sites.keySet(), placement.roundTrip().get(), jitter);
    }
    return RoundTripTimes.named(placement.matrix().orElse(RoundTripTimes.PUBLISHED.get(0)), jitter);
  }

  private List<String> names(int nodes) {
    if (nodes < 1 || nodes > NODES_MAX) {
      throw new UserError(
          "--nodes " + nodes + " is out of range; use a whole number from 1 to " + NODES_MAX);
    }
    // A design supplies the names of its members; otherwise they are n1, n2 and so on.
    return request.where().names().isEmpty()
        ? ExperimentPlan.of(nodes).names()
        : request.where().names();
  }

  private ExperimentPlan applyOption(ExperimentPlan plan, String key, String text) {
    String optionName = "--" + (RUN_OPTIONS.contains(key) ? "" : "with ") + key;
    // The plan is immutable, so each option copies the current values of its neighbors. The lists
    // of fault generators stay empty until read() fills them.
    FaultRates rates = plan.rates();
    FaultMix faults = plan.faults();
    return switch (key) {
      case "clients" -> plan.lasting(clients(optionName, text), plan.duration());
      case "duration" -> plan.lasting(plan.clients(), QuantityParser.positive(optionName, text));
      // These two are read with the placement.
      case "latency", "jitter" -> plan;
      case "loss" ->
          plan.losing(
              QuantityParser.share(optionName, text), rates.duplication(), rates.reordering());
      case "duplication" ->
          plan.losing(rates.loss(), QuantityParser.share(optionName, text), rates.reordering());
      case "reordering" ->
          plan.losing(rates.loss(), rates.duplication(), QuantityParser.share(optionName, text));
      case "in-order" ->
          plan.over(
              new FaultRates(
                  rates.loss(),
                  rates.duplication(),
                  rates.reordering(),
                  QuantityParser.flag(optionName, text)));
      case "fault-every" ->
          plan.under(
              new FaultMix(List.of(), QuantityParser.positive(optionName, text), faults.lasts()));
      case "fault-lasts" ->
          plan.under(
              new FaultMix(List.of(), faults.every(), QuantityParser.positive(optionName, text)));
      default -> plan.with(key, parameterValue(optionName, key, text));
    };
  }

  private int clients(String optionName, String text) {
    // Besides its servers, a protocol may simulate other nodes, but not every protocol has clients.
    if (!metadata.others().clients()) {
      throw new UserError(
          optionName + " is '" + text + "'; " + metadata.name() + " has no clients");
    }
    return QuantityParser.number(optionName, text, 1, CLIENTS_MAX);
  }

  private long parameterValue(String optionName, String key, String text) {
    ProtocolParameter parameter =
        metadata.parameters().stream()
            .filter(candidate -> candidate.name().equals(key))
            .findFirst()
            .orElseThrow(
                () -> {
                  List<String> optionNames = new ArrayList<>(RUN_OPTIONS);
                  if (!metadata.others().clients()) {
                    optionNames.remove("clients");
                  }
                  metadata.parameters().forEach(candidate -> optionNames.add(candidate.name()));
                  return new UserError(
                      metadata.name()
                          + " has no option "
                          + ValidationMessages.quote(key)
                          + "; use one of "
                          + String.join(", ", optionNames));
                });
    // The plan stores every value as a number: nanoseconds, a count, 1 or 0, or the index of a
    // choice.
    return switch (parameter.kind()) {
      case TIME -> QuantityParser.time(optionName, text);
      case COUNT -> QuantityParser.number(optionName, text, 0, 100_000_000);
      case FLAG -> QuantityParser.flag(optionName, text) ? 1 : 0;
      case CHOICE -> {
        if (!parameter.choices().contains(text)) {
          throw new UserError(
              optionName
                  + " is '"
                  + text
                  + "'; use one of "
                  + String.join(", ", parameter.choices()));
        }
        yield parameter.choices().indexOf(text);
      }
    };
  }

  private Optional<String> mutant() {
    Optional<String> requestedMutant = request.mutant();
    if (requestedMutant.isPresent() && !metadata.mutants().containsKey(requestedMutant.get())) {
      throw new UserError(
          metadata.name()
              + " has no mutant "
              + ValidationMessages.quote(requestedMutant.get())
              + "; use one of "
              + String.join(", ", metadata.mutants().keySet()));
    }
    return requestedMutant;
  }
}
