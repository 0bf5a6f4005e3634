package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.server.role.ConfiguredDataDirectories;
import godmode.detectors.server.role.ContainerProduct;
import godmode.detectors.server.role.NatsJetStreamCheck;
import godmode.detectors.server.workload.StorageKindResolver;
import godmode.formats.ParsedRepository;
import godmode.formats.compose.ComposeMount;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects whether a store's data outlives its container. A named volume or host folder counts if it
 * is mounted at a data path; configuration, script and scratch folders do not. Anonymous volumes
 * and volumes of other containers are no evidence either way.
 */
@AutoService(Detector.class)
public final class ComposePersistenceDetector implements Detector {
  /** Folders for scratch files and configuration, which no server keeps its data in. */
  private static final List<String> NOT_DATA =
      List.of(
          "/tmp",
          "/var/tmp",
          "/run",
          "/var/run",
          "/var/log",
          "/logs",
          "/etc",
          "/dev",
          "/docker-entrypoint-initdb.d",
          "/usr/local/etc",
          "/scripts",
          "/config");

  private static final Pattern DATA =
      Pattern.compile(
          ".*/(data|db|datalog|mysql|mariadb|postgresql|mongodb|rabbitmq|kafka|cassandra|redis"
              + "|zookeeper|etcd|etcd-data|elasticsearch|opensearch|mnesia|bitnami|storage)(/.*)?");

  @Override
  public String id() {
    return "compose-storage";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      for (Container container : project.containers()) {
        ContainerProduct identity = project.identity(container);
        Optional<ObservedValue<Boolean>> observed =
            identity.isStateful()
                    && !StorageKindResolver.isInObjectStore(container.settings())
                    && NatsJetStreamCheck.storesMessages(identity.technology(), container::settings)
                ? storage(container, identity)
                : Optional.empty();
        if (observed.isPresent()) {
          project
              .evidenceSinks(id(), sink, container)
              .forEach(
                  out ->
                      out.stated(
                          new AttributeSeen(container.name(), observed.get()),
                          observed.get().at()));
        }
      }
    }
  }

  private static Optional<ObservedValue<Boolean>> storage(
      Container container, ContainerProduct identity) {
    boolean unclear = container.service().tree().at("volumes_from").isPresent();
    Optional<SourceLocation> scratch = Optional.empty();
    List<String> told = ConfiguredDataDirectories.in(container.settings());
    for (ComposeMount mount : container.service().volumes()) {
      boolean isTold =
          told.stream().anyMatch(folder -> (folder + "/").startsWith(mount.target() + "/"));
      if (!isTold && !mayHoldData(mount.target())) {
        continue;
      }
      boolean data = isTold || DATA.matcher(mount.target()).matches();
      switch (mount.type()) {
        case "tmpfs" -> scratch = data ? Optional.of(mount.place()) : scratch;
        case "bind" -> {
          if (data) {
            return Optional.of(ObservedValue.stated(Attributes.PERSISTENT, true, mount.place()));
          }
          unclear = true;
        }
        case "volume" -> {
          if (!mount.source().isEmpty()) {
            return Optional.of(ObservedValue.stated(Attributes.PERSISTENT, true, mount.place()));
          }
          unclear = true;
        }
        default -> unclear = true;
      }
    }
    if (unclear) {
      return Optional.empty();
    }
    SourceLocation at = scratch.or(() -> scratchFolder(container)).orElse(container.at());
    return Optional.of(
        identity.directness() == InferenceLevel.STATED
            ? ObservedValue.stated(Attributes.PERSISTENT, false, at)
            : ObservedValue.inferred(Attributes.PERSISTENT, false, at));
  }

  /** Where data is put into memory on purpose. */
  static Optional<SourceLocation> scratchFolder(Container container) {
    Optional<ConfigNode> tmpfs = container.service().tree().at("tmpfs");
    return tmpfs.stream()
        .flatMap(value -> value.isSequence() ? value.items().stream() : tmpfs.stream())
        .filter(value -> DATA.matcher(value.written().replaceFirst(":.*$", "")).matches())
        .map(ConfigNode::place)
        .findFirst();
  }

  static boolean isDataFolder(String target) {
    return DATA.matcher(target).matches();
  }

  static boolean mayHoldData(String target) {
    String last = target.substring(target.lastIndexOf('/') + 1);
    boolean file =
        last.matches(
            ".*\\.(conf|cfg|cnf|properties|ya?ml|json|ini|toml|sql|sh|js|lua|xml|pem|crt"
                + "|key|jks|acl|txt)");
    return !file
        && NOT_DATA.stream().noneMatch(no -> target.equals(no) || target.startsWith(no + "/"));
  }
}
