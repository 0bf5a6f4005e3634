package godmode.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import godmode.record.LocatedYamlTree;
import godmode.simulate.timed.fault.Fault;
import godmode.simulate.timed.fault.FaultSchedule;
import godmode.simulate.timed.fault.FaultScheduleFormatter;
import godmode.simulate.timed.fault.FaultTargets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FaultScheduleFileTest {
  private static final List<String> NAMES = List.of("n1", "n2", "n3");
  private static final FaultTargets SCENE =
      new FaultTargets(3, List.of("eu", "us"), List.of(0, 0, 1, 0, 0, 1));
  private static final String EVERY_KIND =
      """
      faults:
        - {at: 10ms, partition: [n1], way: in, for: 2s}
        - {at: 20ms, ring: [n3, n1, n2], for: 1ns}
        - {at: 30ms, crash: n2, disk: unsynced, for: 300ms}
        - {at: 40ms, crash: n3, disk: lost}
        - {at: 50ms, pause: n1, for: 5ms}
        - {at: 60ms, clock: n2, step: -40ms, drift: 200ppm}
        - {at: 70ms, clog: [n1, n3], for: 1500000ns}
        - {at: 80ms, site: us, way: out, for: 1s}
      """;

  private static FaultSchedule read(String text) {
    return FaultScheduleFile.read(
        LocatedYamlTree.read("s.yaml", text).tree().orElseThrow(), NAMES, SCENE);
  }

  @Test
  void a_printed_schedule_can_be_read_back() {
    FaultSchedule schedule = read(EVERY_KIND);
    String printed =
        schedule.faults().stream()
            .map(fault -> "  - " + FaultScheduleFormatter.of(fault, NAMES))
            .collect(Collectors.joining("\n", "faults:\n", "\n"));

    assertThat(schedule.faults()).hasSize(8);
    assertThat(read(printed)).isEqualTo(schedule);
  }

  @Test
  void a_single_node_needs_no_brackets_and_omitted_options_have_defaults() {
    assertThat(read("faults: [{at: 1ms, partition: n2, for: 1ms}]").faults())
        .containsExactly(
            new Fault.Partition(1_000_000, 1_000_000, List.of(1), Fault.Direction.BOTH));
    assertThat(read("faults: [{at: 1ms, crash: n2}]").faults())
        .containsExactly(new Fault.Crash(1_000_000, 0, 1, Fault.Disk.KEPT));
  }

  @Test
  void a_site_fault_cuts_off_all_nodes_of_the_site() {
    assertThat(read("faults: [{at: 1ms, site: us, for: 1ms}]").faults())
        .containsExactly(
            new Fault.Site(1_000_000, 1_000_000, "us", List.of(2, 5), Fault.Direction.BOTH));
  }

  @Test
  void invalid_input_is_rejected_with_location_and_remedy() {
    refuses("faults: [{at: 1ms, crash: n7}]", "s.yaml:1: unknown node 'n7'; use one of n1, n2");
    refuses("faults: [{at: 1ms, flood: n1}]", "a fault is one of clock, clog, crash, partition");
    refuses(
        "faults: [{at: 1ms, crash: n1, disc: kept}]", "a crash has no 'disc'; use one of at, cr");
    refuses("faults: [{at: 1ms, crash: n1, disk: wet}]", "'wet'; use kept, unsynced, lost");
    refuses("faults: [{at: soon, crash: n1}]", "at is 'soon'; use a time such as 300ms");
    refuses("faults: [{at: -5ms, crash: n1}]", "at is negative; use 0ms or more");
    refuses("faults: [{crash: n1}]", "'at' is missing");
    refuses("faults: [{at: 1ms, pause: n1}]", "'for' is missing");
    refuses("faults: [{at: 1ms, clog: [n1], for: 1ms}]", "this fault needs at least 2 nodes");
    refuses("faults: [{at: 1ms, clog: [n1, n1], for: 1ms}]", "n1 is listed twice");
    refuses("faults: [{at: 1ms, clock: n1, drift: 5}]", "drift is '5'; use 200ppm or -200ppm");
    refuses("faults: [{at: 1ms, site: ap, for: 1ms}]", "unknown site 'ap'; use one of eu, us");
    refuses("crashes: []", "a schedule consists of 'faults:' and a list below it");
  }

  private static void refuses(String text, String message) {
    assertThatThrownBy(() -> read(text)).hasMessageContaining(message);
  }
}
