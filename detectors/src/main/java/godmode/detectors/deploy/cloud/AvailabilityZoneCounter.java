package godmode.detectors.deploy.cloud;

import godmode.formats.hcl.Span;
import godmode.formats.hcl.Value;
import java.util.List;

/** Counts the availability zones of a list of subnets. */
final class AvailabilityZoneCounter {
  private AvailabilityZoneCounter() {}

  /** Subnets whose zones are not written are taken to be in different ones. */
  static Value of(Value subnets, ResourceGraph graph, Span at) {
    List<ManagedResource> referenced = graph.referencedBy(subnets);
    List<ManagedResource> declared =
        referenced.stream().filter(one -> one.type().equals("aws_subnet")).toList();
    boolean areAllDeclared =
        !declared.isEmpty()
            && declared.size() >= subnets.items().size()
            && declared.stream().allMatch(one -> one.resource.isCertain());
    if (areAllDeclared) {
      return Value.of(
          at, (double) declared.stream().map(AvailabilityZoneCounter::zone).distinct().count());
    } else if (!subnets.items().isEmpty()) {
      return Value.of(at, subnets.items().size());
    }
    // The output of a VPC module has one subnet in each of its zones.
    return referenced.stream()
        .map(one -> one.argument("azs"))
        .filter(zones -> !zones.items().isEmpty())
        .findFirst()
        .map(zones -> Value.of(at, zones.items().size()))
        .orElseGet(
            () ->
                Value.unknown(
                    at, subnets.isKnown() ? "its subnets are unknown" : subnets.reason()));
  }

  private static String zone(ManagedResource subnet) {
    String zone = subnet.argument("availability_zone").partialText();
    return zone.isEmpty() || zone.equals(Value.GAP) ? subnet.resource.address() : zone;
  }
}
