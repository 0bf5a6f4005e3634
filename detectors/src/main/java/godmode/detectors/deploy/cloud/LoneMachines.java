package godmode.detectors.deploy.cloud;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the virtual machines that run a product alone, whether or not an entry, such as a load
 * balancer or DNS record, leads to them.
 */
final class LoneMachines {

  /**
   * Finds a word that marks a machine as a tool, as in {@code bastion}, {@code jumphost} or {@code
   * ci_runner}.
   */
  private static final Pattern TOOL_NAME =
      Pattern.compile(
          "(?i)(?<![a-z])(bastion|jump|(open)?vpn|wireguard|tailscale|ssh|ssm|nat|runners?|jenkins|ci|build(er)?|agents?|monitoring|prometheus|grafana)(host|box)?(?![a-z])");

  private LoneMachines() {}

  /**
   * The machines that certainly exist, have no sibling to stand in for them, are marked by the
   * catalog as serving, and consist of one instance.
   */
  static List<ManagedResource> in(CloudWiring wiring) {
    List<WiredResource> machines =
        wiring.all().stream().flatMap(it -> it.block("machine").stream()).toList();
    Map<String, Long> machineCountByFamily =
        machines.stream()
            .collect(Collectors.groupingBy(LoneMachines::family, Collectors.counting()));
    return withPrograms(wiring).stream()
        .filter(
            it ->
                it.managed().resource.isCertain()
                    && machineCountByFamily.getOrDefault(family(it), 0L) == 1)
        .filter(it -> it.value("serves").flag().orElse(false))
        .filter(it -> PartZones.sum(List.of(it.value("members"))).equals(Optional.of(1)))
        .map(WiredResource::managed)
        .toList();
  }

  /** The machines that are neither tools nor the hosts of a container platform. */
  static List<WiredResource> withPrograms(CloudWiring wiring) {
    boolean hasContainers =
        wiring.all().stream()
            .anyMatch(
                it ->
                    it.block("cluster").isPresent()
                        || it.managed().type().equals("aws_ecs_service"));
    return wiring.all().stream()
        .flatMap(it -> it.block("machine").stream())
        // In a stack with a container platform, a machine that can be one of its hosts is taken for
        // one.
        .filter(it -> !(hasContainers && it.value("may_host_containers").flag().orElse(false)))
        .filter(it -> !isTool(it))
        .toList();
  }

  /** Machines whose addresses differ only in a number or a key may stand in for each other. */
  private static String family(WiredResource machine) {
    // Removes a final index or key, and all digits: web1 and web["a"] both give web.
    return machine.managed().resource.address().replaceAll("\\[[^\\]]*]$|\\d+", "");
  }

  private static boolean isTool(WiredResource machine) {
    String names = machine.managed().resource.address() + " " + machine.value("role").partialText();
    return TOOL_NAME.matcher(names).find();
  }
}
