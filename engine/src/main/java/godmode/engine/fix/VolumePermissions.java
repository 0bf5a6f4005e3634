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

/**
 * Lets a server that does not run as root write to a new Kubernetes volume, which belongs to root.
 */
final class VolumePermissions {
  private static final String POSTGRES_DATA_DIRECTORY = "/var/lib/postgresql/data";
  private static final List<String> FS_GROUP = path(POD, "securityContext", "fsGroup");

  /**
   * The user IDs of images, such as {@code bitnami/redis}, that do not start as root and so cannot
   * take ownership of a new volume.
   */
  private static final Map<Pattern, String> USER_IDS_BY_IMAGE =
      Map.of(
          Pattern.compile("(^|/)bitnami\\w*/"), "1001",
          Pattern.compile("(^|/)mssql/"), "10001",
          Pattern.compile("(^|/)(confluentinc/|apache/kafka|opensearchproject/|elasticsearch[:/])"),
              "1000");

  private VolumePermissions() {}

  /**
   * Sets fsGroup if the server does not start as root.
   *
   * @param container the YAML path of the server's container
   */
  static YamlSource writable(YamlSource yaml, List<String> container) {
    Optional<String> user =
        runAsUser(yaml, container)
            .or(
                () ->
                    USER_IDS_BY_IMAGE.entrySet().stream()
                        .filter(
                            userOfImage ->
                                userOfImage.getKey().matcher(image(yaml, container)).find())
                        .map(Map.Entry::getValue)
                        // Map.of has no fixed order, so this keeps the result stable if two
                        // patterns match.
                        .max(Comparator.naturalOrder()));
    return user.isEmpty() || yaml.has(FS_GROUP) ? yaml : yaml.set(FS_GROUP, user.get());
  }

  /** Where to mount the volume for a data directory: above a PGDATA that is a subdirectory. */
  static String mountPoint(YamlSource yaml, List<String> container, String directory) {
    String folder =
        directory.startsWith(POSTGRES_DATA_DIRECTORY + "/") ? POSTGRES_DATA_DIRECTORY : directory;
    // The data is at the top of the volume, so the server must be able to own that.
    if (folder.equals(directory)) {
      requireOwnable(yaml, container, folder);
    }
    return folder;
  }

  /** PostgreSQL must own its directory, and only root can take over the top of a volume. */
  static void requireOwnable(YamlSource yaml, List<String> container, String mount) {
    // Matches images such as postgres and postgis. Bitnami's keep their data in a subdirectory.
    // So does a server that mounts /var/lib/postgresql or names a path below the mount.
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
        // User 0 is root.
        .filter(userId -> !userId.equals("0"));
  }

  private static String image(YamlSource yaml, List<String> container) {
    return yaml.scalar(path(container, "image")).orElse("");
  }
}
