package godmode.detectors.server.workload;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares where an image stores data with the folders at which its volumes are mounted. */
public final class DataDirectoryMountCheck {
  /** A word in the path of a folder that is mounted in order to keep data. */
  private static final Pattern KEEPS =
      Pattern.compile(
          "(?i)\\w*(data|db|storage)\\d*|data(base|dir|store)s?|store"
              + "|(mysql|maria|postgres|pg|mongo|redis|valkey|kafka|rabbit|elastic|opensearch"
              + "|cassandra|influx|neo4j|clickhouse|couch|mssql|bitnami)[a-z0-9]*");

  private static final Pattern KEEPS_OTHER =
      Pattern.compile(
          "(?i).*(backup|dump|/logs?(/|$)|init|script|conf|cert|ssl|tls|secret|import|export|plugin"
              + "|snapshot|migration|seed|fixture|/sql(/|$)|archive|extension|/etc|/tmp|/run).*");

  /** What servers identify themselves with, and whom they trust. */
  private static final Pattern KEYS =
      Pattern.compile(
          "(?i).*(key-?(store|tab|ring|file)|trust-?store|cert|secret|credential|passw|licen[sc]e"
              + "|(^|[^a-z])(keys?|jks|pki|ssl|tls|jaas|kerberos|krb5?|sasl|wallet)([^a-z]|$)).*");

  private static final Pattern FILE = Pattern.compile("(.*/)?[^/.$}][^/$}]*\\.[A-Za-z]\\w*");

  private DataDirectoryMountCheck() {}

  /**
   * A folder of a container with a volume that outlives it.
   *
   * @param path inside the container
   * @param source the volume's name or the host's path; empty if neither is known
   */
  public record Folder(String path, String source, SourceLocation at) {
    /**
     * Whether its name says that it is for data, and nothing says that it is for something else.
     */
    public boolean isForData() {
      return Arrays.stream(path.split("[^A-Za-z0-9]+", -1)).anyMatch(KEEPS.asMatchPredicate())
          && !KEEPS_OTHER.matcher(path).matches()
          && Stream.of(path, source)
              .noneMatch(one -> KEYS.matcher(one).matches() || FILE.matcher(one).matches());
    }
  }

  /**
   * What is said of the data directory: where it is, if no volume is there though one is meant for
   * it, or if it is named after the container.
   *
   * @param folders with a volume each
   * @param stable whether a replaced container keeps its name
   * @param at where the container is written
   */
  public static List<ObservedValue<?>> compare(
      DataDirectory directory, List<Folder> folders, boolean stable, SourceLocation at) {
    List<ObservedValue<?>> observed = new ArrayList<>();
    Optional<Folder> holding =
        folders.stream().filter(folder -> directory.isIn(folder.path())).findFirst();
    if (holding.isPresent() && directory.isNamedAfterContainer()) {
      observed.add(
          ObservedValue.byDefault(Attributes.DATA_DIRECTORY, directory.path(), holding.get().at()));
      observed.add(ObservedValue.byDefault(Attributes.STABLE_HOSTNAME, stable, at));
    }
    if (holding.isEmpty()) {
      folders.stream()
          .filter(Folder::isForData)
          .findFirst()
          .ifPresent(
              folder -> {
                observed.add(
                    ObservedValue.byDefault(Attributes.DATA_DIRECTORY, directory.path(), at));
                observed.add(
                    ObservedValue.stated(Attributes.MISPLACED_VOLUME, folder.path(), folder.at()));
              });
    }
    return observed;
  }
}
