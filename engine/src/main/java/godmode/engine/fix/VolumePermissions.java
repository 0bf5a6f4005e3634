package godmode.engine.fix;

import static godmode.engine.fix.WorkloadEdits.POD;
import static godmode.formats.edit.YamlSource.path;

import godmode.formats.edit.EditRefused;
import godmode.formats.edit.YamlSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A new Kubernetes volume belongs to root. This lets a server with another user start on it. */
final class VolumePermissions {
  private static final String POSTGRES = "/var/lib/postgresql/data";
  private static final List<String> GROUP = path(POD, "securityContext", "fsGroup");

  /** Images that do not start as root, and so cannot take ownership of a new volume. */
  private static final Map<Pattern, String> USERS =
      Map.of(
          Pattern.compile("(^|/)bitnami\\w*/"), "1001",
          Pattern.compile("(^|/)mssql/"), "10001",
          Pattern.compile("(^|/)(confluentinc/|apache/kafka|opensearchproject/|elasticsearch[:/])"),
              "1000");

  private VolumePermissions() {}

  /** Sets fsGroup if the server does not start as root. */
  static YamlSource writable(YamlSource yaml, List<String> container) {
    Optional<String> user =
        runAsUser(yaml, container)
            .or(
                () ->
                    USERS.entrySet().stream()
                        .filter(it -> it.getKey().matcher(image(yaml, container)).find())
                        .map(Map.Entry::getValue)
                        .max(Comparator.naturalOrder()));
    return user.isEmpty() || yaml.has(GROUP) ? yaml : yaml.set(GROUP, user.get());
  }

  /** Where to mount the volume for a data directory: above a PGDATA that is a subdirectory. */
  static String mountPoint(YamlSource yaml, List<String> container, String directory) {
    String folder = directory.startsWith(POSTGRES + "/") ? POSTGRES : directory;
    if (folder.equals(directory)) {
      requireOwnable(yaml, container, folder);
    }
    return folder;
  }

  /** PostgreSQL must own its directory, and only root can take over the top of a volume. */
  static void requireOwnable(YamlSource yaml, List<String> container, String mount) {
    if (image(yaml, container).matches("(?!.*bitnami).*(postg|timescale|pgvector).*")
        && runAsUser(yaml, container).isPresent()
        && !mount.equals("/var/lib/postgresql")
        && !yaml.document().contains(mount + "/")) {
      throw new EditRefused("PostgreSQL cannot own the volume; set PGDATA to a subdirectory first");
    }
  }

  private static Optional<String> runAsUser(YamlSource yaml, List<String> container) {
    return yaml.scalar(path(container, "securityContext", "runAsUser"))
        .or(() -> yaml.scalar(path(POD, "securityContext", "runAsUser")))
        .filter(it -> !it.equals("0"));
  }

  private static String image(YamlSource yaml, List<String> container) {
    return yaml.scalar(path(container, "image")).orElse("");
  }
}
