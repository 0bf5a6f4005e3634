package godmode.detectors.deploy.cloud;

import godmode.core.assembly.evidence.Wiring;
import godmode.core.facts.fact.SourceLocation;
import godmode.detectors.deploy.unit.FunctionNames;
import godmode.formats.hcl.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Follows listeners, API routes, DNS records and schedules to the services and machines behind
 * them.
 *
 * <p>An entry is a way in which users or a schedule start work. The catalog describes the entries
 * of each resource type. Virtual machines are no components, so they are reported as a "part":
 * infrastructure that requests pass.
 */
final class CloudEntries {

  /** The block of a catalog description that marks a resource as a virtual machine. */
  private static final String MACHINE = "machine";

  private final CloudWiring wiring;

  /** Which resources pass traffic on to which, as a listener does to a target group. */
  private final TrafficLinks links;

  private final Map<List<ManagedResource>, String> partNamesByMachines = new LinkedHashMap<>();

  CloudEntries(CloudWiring wiring) {
    this.wiring = wiring;
    this.links = new TrafficLinks(wiring.all(), "forwards", wiring.graph);
  }

  /**
   * Reports the entries, and returns the groups of machines behind them with the names of their
   * parts.
   */
  Map<List<ManagedResource>, String> state() {
    for (WiredResource resource : wiring.all()) {
      resource.value("entries").items().forEach(entry -> state(resource, entry));
    }
    // A machine that no entry leads to is itself taken as an entry.
    for (ManagedResource machine : LoneMachines.in(wiring)) {
      if (partNamesByMachines.keySet().stream().noneMatch(it -> it.contains(machine))) {
        String part = partNamesByMachines.computeIfAbsent(List.of(machine), this::reportPart);
        wiring.state(
            new Wiring.Entry(part, Wiring.EntryKind.PUBLIC, /* handler= */ "", List.of(part)),
            machine.resource.at());
      }
    }
    return partNamesByMachines;
  }

  private void state(WiredResource resource, Value entry) {
    SourceLocation at = resource.managed().resource.at();
    // The paths / and /* say nothing about the function, so its handler names it.
    Optional<String> name = text(entry, "name").filter(it -> !it.isBlank() && !it.matches("/\\*?"));
    // A design record that covers the shared name also covers "NAME of TARGET".
    boolean needsTarget =
        text(entry, "unique").equals(Optional.of("true"))
            && name.filter(this::isShared).isPresent();
    UnaryOperator<String> nameFor =
        target -> name.map(it -> needsTarget ? it + " of " + target : it).orElse(target);
    // Health checks, metrics and administration are nothing that users do.
    if (name.filter(FunctionNames::isOperational).isPresent()) {
      return;
    }
    List<ManagedResource> targets =
        links.follow(
            resource.ends(entry, "to"),
            it -> isService(it) || wiring.block(it, MACHINE).isPresent());
    boolean isSchedule = text(entry, "kind").equals(Optional.of("schedule"));
    Wiring.EntryKind kind = isSchedule ? Wiring.EntryKind.SCHEDULE : Wiring.EntryKind.PUBLIC;
    for (ManagedResource target : targets) {
      String handler = wiring.names.of(target);
      // The catalog sets machines_only for DNS records, which count as entries only to machines.
      if (isService(target) && text(entry, "machines_only").isEmpty()) {
        wiring.state(
            new Wiring.Entry(nameFor.apply(handler), kind, handler, /* through= */ List.of()), at);
      }
    }
    List<ManagedResource> machines = targets.stream().filter(it -> !isService(it)).toList();
    // The machines behind a container service are only where its tasks run, so all targets must be
    // machines. The catalog sets services_only for SSH and remote desktop, which do not show that a
    // machine serves users. The resource itself must certainly exist.
    if (!isSchedule
        && !text(entry, "services_only").equals(Optional.of("true"))
        && !machines.isEmpty()
        && machines.size() == targets.size()
        && resource.managed().resource.isCertain()
        && !isRepeated(resource)) {
      String part = partNamesByMachines.computeIfAbsent(machines, this::reportPart);
      wiring.state(
          new Wiring.Entry(nameFor.apply(part), kind, /* handler= */ "", List.of(part)), at);
    }
  }

  /**
   * Whether several entries have a name, as the listeners of two load balancers with unknown names
   * do. Entries of one name become one function.
   */
  private boolean isShared(String name) {
    return wiring.all().stream()
            .flatMap(it -> it.value("entries").items().stream())
            .filter(it -> text(it, "name").equals(Optional.of(name)))
            .count()
        > 1;
  }

  /**
   * Whether the resource is one of several instances of a block, such as {@code record[1]}. One
   * record for each machine of a group only names its members, or shares the requests among them.
   */
  private static boolean isRepeated(WiredResource resource) {
    // It has an index above 0, or it has the index 0 and a sibling with the index 1.
    return resource.managed().resource.address().matches(".*\\[[1-9]\\d*]")
        || resource
            .graph()
            .at(resource.managed().resource.address().replaceFirst("\\[0]$", "[1]"))
            .filter(it -> !it.equals(resource.managed()))
            .isPresent();
  }

  /**
   * Reports the machines that share the requests of an entry as the members of one part, and
   * returns its name.
   */
  private String reportPart(List<ManagedResource> resources) {
    List<WiredResource> machines =
        resources.stream().flatMap(it -> wiring.block(it, MACHINE).stream()).toList();
    SourceLocation at = resources.get(0).resource.at();
    Optional<Integer> members =
        PartZones.sum(machines.stream().map(it -> it.value("members")).toList())
            // The sum is unknown if an unknown count or condition decides whether a machine exists.
            .filter(unused -> resources.stream().allMatch(it -> it.resource.isCertain()));
    PartZones zones =
        new PartZones(machines.stream().map(it -> it.value("zones")).toList(), wiring.graph);
    String name = wiring.newName(wiring.label(resources.get(0), "vm"));
    String noun = members.equals(Optional.of(1)) ? "virtual machine" : "group of virtual machines";
    wiring.state(
        new Wiring.Part(
            name,
            noun,
            zones.factsOfMachines(
                members, machines.stream().map(it -> it.value("spot")).toList(), at),
            /* purpose= */ "",
            machines.get(0).value("fix").partialText()),
        at);
    return name;
  }

  private static boolean isService(ManagedResource resource) {
    return resource.is(ManagedServiceCatalog.Role.SERVICE);
  }

  private static Optional<String> text(Value object, String field) {
    return Optional.ofNullable(object.entries().get(field)).flatMap(Value::text);
  }
}
