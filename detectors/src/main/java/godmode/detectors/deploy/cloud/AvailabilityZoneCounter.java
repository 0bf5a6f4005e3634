package godmode.detectors.deploy.cloud;

import godmode.formats.hcl.Span;
import godmode.formats.hcl.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the availability zones of subnets and of members. */
final class AvailabilityZoneCounter {
  private AvailabilityZoneCounter() {}

  /**
   * Returns the number of zones that the subnets span. Subnets whose zones are not configured are
   * assumed to be in different ones.
   */
  static Value of(Value subnets, ResourceGraph graph, Span at) {
    List<ManagedResource> referenced = graph.referencedBy(subnets);
    List<ManagedResource> declaredSubnets =
        referenced.stream().filter(resource -> resource.type().equals("aws_subnet")).toList();
    // Each listed subnet must be a resource of this repository that certainly exists, without a
    // count or condition that cannot be evaluated. Only then can their zones be compared.
    boolean areAllDeclared =
        !declaredSubnets.isEmpty()
            && declaredSubnets.size() >= subnets.items().size()
            && declaredSubnets.stream().allMatch(subnet -> subnet.resource.isCertain());
    if (areAllDeclared) {
      return Value.of(
          at,
          (double) declaredSubnets.stream().map(AvailabilityZoneCounter::zone).distinct().count());
    } else if (!subnets.items().isEmpty()) {
      return Value.of(at, subnets.items().size());
    }
    // The output of a VPC module has one subnet in each of its zones.
    return referenced.stream()
        .map(module -> module.argument("azs"))
        .filter(zones -> !zones.items().isEmpty())
        .findFirst()
        .map(zones -> Value.of(at, zones.items().size()))
        .orElseGet(
            () ->
                Value.unknown(
                    at, subnets.isKnown() ? "its subnets are unknown" : subnets.reason()));
  }

  /**
   * Summarizes a list of the members' zones; a member without a zone is left to the provider.
   *
   * @return how many {@code members} are pinned, to how many {@code zones}, and how many of them
   *     the {@code fullest} zone holds
   */
  static Value pinned(Value zonesOfMembers, Span at) {
    if (!zonesOfMembers.isKnown()) {
      return zonesOfMembers;
    }
    List<Value> pinnedZones =
        zonesOfMembers.items().stream().filter(zone -> !zone.partialText().isEmpty()).toList();
    Map<String, Long> membersPerZone =
        pinnedZones.stream()
            .collect(Collectors.groupingBy(Value::partialText, Collectors.counting()));
    // With several members, one zone that cannot be identified makes the counts unknown.
    Optional<Value> unidentifiedZone =
        pinnedZones.stream()
            .filter(zone -> pinnedZones.size() > 1 && !isIdentified(zone))
            .findFirst();
    long membersInFullestZone = membersPerZone.values().stream().max(Long::compare).orElse(0L);
    return Value.map(
        at,
        Map.of(
            "members", Value.of(at, pinnedZones.size()),
            "zones", unidentifiedZone.orElseGet(() -> Value.of(at, membersPerZone.size())),
            "fullest",
                unidentifiedZone.orElseGet(() -> Value.of(at, (double) membersInFullestZone))));
  }

  /** The end of its name tells a zone from the others of its region: {@code ${var.region}a}. */
  private static boolean isIdentified(Value zone) {
    // GAP stands for an unknown part of the text.
    return !zone.partialText().isEmpty() && !zone.partialText().endsWith(Value.GAP);
  }

  /**
   * Returns the zone of a subnet, or else its unique address, so that it counts as a zone of its
   * own.
   */
  private static String zone(ManagedResource subnet) {
    return Stream.of("availability_zone", "availability_zone_id")
        .map(subnet::argument)
        .filter(AvailabilityZoneCounter::isIdentified)
        .map(Value::partialText)
        .findFirst()
        .orElse(subnet.resource.address());
  }
}
