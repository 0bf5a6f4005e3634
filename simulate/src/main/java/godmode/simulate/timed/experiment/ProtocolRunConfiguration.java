package godmode.simulate.timed.experiment;

import godmode.simulate.timed.fault.FaultTargets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** An experiment plan as seen by one protocol. */
public record ProtocolRunConfiguration(ProtocolMetadata metadata, ExperimentPlan plan) {
  /** How many servers. */
  public int nodes() {
    return plan.nodes();
  }

  /** How many clients. */
  public int clients() {
    return plan.clients();
  }

  /** How long clients send requests and faults occur, in nanoseconds. */
  public long duration() {
    return plan.duration();
  }

  /** The names of all nodes, servers first. */
  public List<String> nodeNames() {
    List<String> all = new ArrayList<>(plan.names());
    all.addAll(metadata.others().named(plan.clients()));
    return all;
  }

  /** The name of a server, or of somebody else who takes part. */
  public String name(int node) {
    return nodeNames().get(node);
  }

  /** Where faults strike. */
  public FaultTargets faultTargets() {
    return new FaultTargets(
        nodes(), plan.place().sites().names(), plan.sitesOf(nodeNames().size()));
  }

  /** Whether the user set this parameter. */
  public boolean isSet(String number) {
    return plan.numbers().containsKey(number);
  }

  /** The value of a parameter; times are in nanoseconds. */
  public long number(String name) {
    return plan.number(name, metadata.parameter(name).defaultValue());
  }

  /** The same, but at least this many round trips unless the user set it. */
  public long number(String name, int roundTrips) {
    long number = number(name);
    return isSet(name) ? number : Math.max(number, roundTrips * plan.place().roundTrip());
  }

  /** A number that counts. */
  public int count(String name) {
    return (int) number(name);
  }

  /** Yes or no. */
  public boolean isOn(String name) {
    return number(name) == 1;
  }

  /** The word of a choice. */
  public String word(String name) {
    return metadata.parameter(name).choices().get(count(name));
  }

  /** Whether this mutant is selected. */
  public boolean lacks(String mutant) {
    return plan.mutant().filter(mutant::equals).isPresent();
  }

  /** The selected mutant as an enum constant: {@code no-flush} is {@code NO_FLUSH}. */
  public <E extends Enum<E>> Optional<E> lacking(Class<E> mutants) {
    return plan.mutant()
        .map(name -> Enum.valueOf(mutants, name.toUpperCase(Locale.ROOT).replace('-', '_')));
  }
}
