package godmode.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import godmode.engine.simulation.SimulationRequest.Placement;
import godmode.record.LocatedYamlTree;
import godmode.simulate.timed.experiment.ExperimentPlan;
import godmode.simulate.timed.experiment.Experiments;
import godmode.simulate.timed.fault.RandomFaultGenerator;
import godmode.simulate.timed.network.FaultRates;
import godmode.simulate.timed.network.Latency;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SimulationPlanBuilderTest {
  private static final long MILLI = 1_000_000;

  private static ExperimentPlan plan(
      String protocol, Placement placement, List<String> faults, Map<String, String> with)
      throws IOException {
    SimulationRequest request =
        new SimulationRequest(protocol, placement, 1, 1, faults, Optional.empty(), with);
    return new SimulationPlanBuilder(Experiments.named(protocol).orElseThrow().metadata(), request)
        .read()
        .plan();
  }

  private static Placement at(String sites, String matrix) {
    return new Placement(
        Optional.empty(),
        List.of(),
        Optional.of(sites),
        Optional.of(matrix).filter(name -> !name.isEmpty()),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void sites_get_their_servers_and_the_published_latencies() throws IOException {
    ExperimentPlan plan = plan("raft", at("eu=2,us-east-1=1", "aws-2017"), List.of(), Map.of());

    assertThat(plan.names()).containsExactly("eu-1", "eu-2", "us-east-1-1");
    assertThat(plan.place().siteOf()).containsExactly(0, 0, 1);
    assertThat(plan.place().sites().latency())
        .isEqualTo(
            List.of(
                List.of(ExperimentPlan.NEAR, new Latency.Uniform(38_261_250, 42_288_750)),
                List.of(new Latency.Uniform(38_261_250, 42_288_750), ExperimentPlan.NEAR)));
    assertThat(plan.place().roundTrip()).isEqualTo(80_550_000);
  }

  @Test
  void published_round_trip_times_are_symmetric() throws IOException {
    int pairs = 0;
    for (String name : RoundTripTimes.PUBLISHED) {
      RoundTripTimes roundTrips = RoundTripTimes.named(name, Optional.empty());
      for (String from : roundTrips.places()) {
        for (String to : roundTrips.places()) {
          if (!from.equals(to) && roundTrips.between(from, to).isPresent()) {
            assertThat(roundTrips.between(to, from)).isEqualTo(roundTrips.between(from, to));
            pairs++;
          }
        }
      }
    }
    assertThat(pairs).isEqualTo(990);
  }

  @Test
  void one_way_times_and_distributions_in_a_file_are_used_as_written() {
    RoundTripTimes roundTrips =
        RoundTripTimes.of(
            "m.yaml",
            LocatedYamlTree.read(
                    "m.yaml",
                    """
                    jitter: 0%
                    round-trips: {eu: {us: 90ms, eu: 2ms}}
                    one-way: {us: {eu: "lognormal:50ms:0.5"}}
                    """)
                .tree()
                .orElseThrow(),
            Optional.empty());

    assertThat(roundTrips.between("eu", "us")).contains(new Latency.Constant(45 * MILLI));
    assertThat(roundTrips.between("us", "eu")).contains(new Latency.LogNormal(50 * MILLI, 0.5));
    assertThat(roundTrips.between("eu", "eu")).contains(new Latency.Constant(MILLI));
    assertThat(roundTrips.between("us", "us")).isEmpty();
  }

  @Test
  void the_plan_has_the_requested_rates_and_faults() throws IOException {
    ExperimentPlan plan =
        plan(
            "raft",
            Placement.here(3),
            List.of("halves:in", "clock:drift"),
            Map.of(
                "loss",
                "1%",
                "duplication",
                "2%",
                "reordering",
                "0.5%",
                "in-order",
                "true",
                "fault-every",
                "3s",
                "latency",
                "5ms"));

    assertThat(plan.rates()).isEqualTo(new FaultRates(10_000, 20_000, 5_000, true));
    assertThat(plan.faults().sources())
        .extracting(RandomFaultGenerator::name)
        .containsExactly("halves:in", "clock:drift");
    assertThat(plan.faults().every()).isEqualTo(3_000 * MILLI);
    assertThat(plan.place().sites().latency())
        .isEqualTo(List.of(List.of(new Latency.Constant(5 * MILLI))));
  }

  @Test
  void invalid_options_are_rejected_with_the_valid_values() {
    refuses("list each site once with its number of servers: eu=2,us=2,ap=1", at("eu=2,eu=1", ""));
    refuses("--sites eu is 'x'; use a whole number from 1 to 63", at("eu=x", ""));
    refuses("has no round-trip time from eu to mars; it contains ap, ", at("eu,mars", ""));
    refuses(
        "file not found; use an existing file or a published matrix: aws-2022", at("eu", "gone"));
    refuses(
        "--sites eu=2 has 2 servers, and --nodes is 3; remove one of them",
        new Placement(
            Optional.of(3),
            List.of(),
            Optional.of("eu=2"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    refuses(
        "--matrix needs several sites",
        new Placement(
            Optional.of(3),
            List.of(),
            Optional.empty(),
            Optional.of("aws-2017"),
            Optional.empty(),
            Optional.empty()));
    assertThatThrownBy(() -> plan("raft", Placement.here(3), List.of("site"), Map.of()))
        .hasMessageContaining("--faults site: there is only one site; set several with --sites");
    assertThatThrownBy(() -> plan("raft", Placement.here(3), List.of("halves:up"), Map.of()))
        .hasMessageContaining("halves[:in|out|one-way]", "clock[:step|drift|offset]");
    assertThatThrownBy(() -> plan("crdt", Placement.here(3), List.of(), Map.of("clients", "2")))
        .hasMessage("--clients is '2'; crdt has no clients");
    assertThatThrownBy(
            () ->
                RoundTripTimes.of(
                    "m.yaml",
                    LocatedYamlTree.read("m.yaml", "between: {}").tree().orElseThrow(),
                    Optional.empty()))
        .hasMessageContaining("a matrix has no 'between'; use one of source, also, jitter,");
  }

  private static void refuses(String message, Placement placement) {
    assertThatThrownBy(() -> plan("raft", placement, List.of(), Map.of()))
        .hasMessageContaining(message);
  }
}
