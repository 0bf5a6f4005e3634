package godmode.detectors.deploy.compose;

import godmode.detectors.server.settings.ServerExecutables;
import godmode.formats.settings.RawSetting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Sentinels of a project, which watch Redis servers and hold no data themselves. */
final class ComposeSentinels {
  private static final Pattern MONITOR = Pattern.compile("monitor\\s+\\S+\\s+(\\S+)\\s+\\d+.*");

  private static final int REPLICAS_MAX = 1000;

  private ComposeSentinels() {}

  /** Whether Redis is started as a Sentinel. */
  static boolean isSentinel(Container container) {
    return ComposeImageReference.baseName(container.image()).contains("sentinel")
        || ServerExecutables.isSentinel(commands(container), container.name());
  }

  private static List<String> commands(Container container) {
    String text = container.commandText();
    return text.isEmpty() ? List.of() : List.of(text);
  }

  /** The Sentinels by the server that they watch, both in the order of the files. */
  static Map<Container, List<Container>> of(AnalyzedComposeProject project) {
    Map<Container, List<Container>> watching = new LinkedHashMap<>();
    for (Container container : project.containers()) {
      if (isSentinel(container) && !project.identity(container).isJob()) {
        watched(container, project)
            .ifPresent(
                primary ->
                    watching.computeIfAbsent(primary, unused -> new ArrayList<>()).add(container));
      }
    }
    return watching;
  }

  /** How many containers these services run; empty if the files do not fix that. */
  static Optional<Integer> count(List<Container> sentinels) {
    int count = 0;
    for (Container sentinel : sentinels) {
      Optional<Long> replicas =
          sentinel.service().replicas().stream()
              .findFirst()
              .map(written -> written.number())
              .orElse(Optional.of(1L))
              .filter(n -> n >= 0 && n <= REPLICAS_MAX);
      if (replicas.isEmpty() || sentinel.service().isGlobal()) {
        return Optional.empty();
      }
      count += replicas.get().intValue();
    }
    return Optional.of(count);
  }

  private static Optional<Container> watched(Container sentinel, AnalyzedComposeProject project) {
    for (RawSetting setting : sentinel.settings()) {
      Matcher monitor = MONITOR.matcher(setting.value());
      Optional<String> host =
          setting.key().equals("sentinel") && monitor.matches()
              ? Optional.of(monitor.group(1))
              : setting.key().matches("(REDIS|VALKEY)_(MASTER|PRIMARY)_HOST")
                  ? Optional.of(setting.value())
                  : Optional.empty();
      Optional<Container> primary = host.flatMap(project::named);
      if (primary.filter(found -> !isSentinel(found)).isPresent()) {
        return primary;
      }
    }
    return Optional.empty();
  }
}
