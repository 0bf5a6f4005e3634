package godmode.detectors.deploy.compose;

import godmode.core.catalog.Technology;
import godmode.core.fact.SourceLocation;
import godmode.formats.settings.RawSetting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Members that another Compose file adds to a cluster: their settings name peers that only one
 * other project of the repository has.
 *
 * @param names the member that is added, and those that it joins
 */
record MembersFromOtherComposeFiles(String technology, List<String> names, SourceLocation at) {
  private static final List<String> KAFKA =
      List.of("CONTROLLER_QUORUM_VOTERS", "ZOOKEEPER_CONNECT");

  MembersFromOtherComposeFiles {
    names = List.copyOf(names);
  }

  static Optional<MembersFromOtherComposeFiles> joined(
      Container container, AnalyzedComposeProject project, List<AnalyzedComposeProject> all) {
    Optional<Technology> technology =
        project.technology(container).filter(ComposeMembership::isClustered);
    if (technology.isEmpty()) {
      return Optional.empty();
    }
    for (RawSetting setting : peers(container, technology.get())) {
      List<String> unknown =
          ComposeMembership.words(setting.value()).stream()
              .filter(word -> project.named(word).isEmpty())
              .toList();
      List<AnalyzedComposeProject> having =
          all.stream()
              .filter(other -> unknown.stream().anyMatch(word -> other.named(word).isPresent()))
              .toList();
      boolean isAlone = unknown.size() == ComposeMembership.words(setting.value()).size();
      if (isAlone && having.size() == 1) {
        Set<String> names = new LinkedHashSet<>(List.of(container.name()));
        names.addAll(members(setting, unknown, technology.get(), having.get(0)));
        if (names.size() > 1) {
          return Optional.of(
              new MembersFromOtherComposeFiles(
                  technology.get().id(), List.copyOf(names), setting.at()));
        }
      }
    }
    return Optional.empty();
  }

  private static List<RawSetting> peers(Container container, Technology technology) {
    if (technology.id().equals("kafka")) {
      return ComposeMembership.isBroker(container)
          ? KAFKA.stream().flatMap(key -> ComposeMembership.kafka(container, key).stream()).toList()
          : List.of();
    }
    return container.settings().stream()
        .filter(setting -> ComposeMembership.NAMES_PEERS.matcher(setting.key()).matches())
        .filter(setting -> !setting.key().toLowerCase(Locale.ROOT).endsWith("name"))
        .toList();
  }

  /** Those that the setting names; of Kafka, the brokers that have the same setting. */
  private static List<String> members(
      RawSetting setting, List<String> hosts, Technology technology, AnalyzedComposeProject there) {
    if (!technology.id().equals("kafka")) {
      return hosts.stream()
          .flatMap(host -> there.named(host).stream())
          .filter(member -> there.identity(member).runs(technology.id()))
          .map(Container::name)
          .toList();
    }
    return there.containers().stream()
        .filter(
            member -> there.identity(member).runs("kafka") && ComposeMembership.isBroker(member))
        .filter(
            member ->
                KAFKA.stream()
                    .flatMap(key -> ComposeMembership.kafka(member, key).stream())
                    .anyMatch(same -> same.value().equals(setting.value())))
        .map(Container::name)
        .toList();
  }
}
