package godmode.detectors.deploy.lifecycle;

import godmode.core.evidence.ComponentType;
import godmode.core.resource.Precaution.Backup;
import godmode.core.resource.Precaution.Mode;
import godmode.core.resource.Precaution.Separation;
import godmode.core.vocabulary.Orchestrator;
import godmode.core.vocabulary.Storage;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.detectors.deploy.unit.Mount;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A container that runs a backup program of {@code backups.yaml}. */
final class BackupContainer {

  /**
   * One entry of the table.
   *
   * @param technologies matches the products that it backs up; empty if it copies files
   * @param programs finds one of its programs in a script, such as {@code pg_dump}
   * @param images matches the images that exist to make this backup
   */
  private record Kind(Optional<Pattern> technologies, Optional<Pattern> programs, Pattern images) {
    static Kind of(ConfigNode entry) {
      return new Kind(
          entry.text("of").map(Pattern::compile),
          entry.text("programs").map(it -> Pattern.compile("(?<![\\w-])(" + it + ")\\s")),
          Pattern.compile(entry.text("images").orElseThrow()));
    }
  }

  private static final List<Kind> KINDS =
      BackupTable.section("containers").items().stream().map(Kind::of).toList();

  /**
   * A container that is named as a backup, and runs an unknown program; "(?!)" matches no image.
   */
  private static final Kind ONLY_NAMED =
      new Kind(Optional.of(Pattern.compile(".*")), Optional.empty(), Pattern.compile("(?!)"));

  /** Matches a word for backups in a name, as in {@code db-backup} or {@code pgbackups}. */
  private static final Pattern BACKUP_NAME =
      Pattern.compile("(?i)(?<![a-z])(pg|db)?backups?(?![a-z])");

  /**
   * Matches the programs that also archive the log of a database, so that their backup is
   * continuous.
   */
  private static final Pattern ARCHIVES_LOG =
      Pattern.compile("\\b(wal-g|pgbackrest|litestream)\\b");

  private static final Pattern REMOTE_STORAGE =
      Pattern.compile(BackupTable.section("remote").written());

  /** Matches the backup programs that also copy a primary to set up a replica. */
  private static final Pattern SEEDS_REPLICA =
      Pattern.compile("pg_basebackup|xtrabackup|mariabackup");

  private static final Pattern SCHEDULER = Pattern.compile("\\b(crond?|supercronic|go-cron)\\b");

  /** Matches a script that keeps running, such as {@code while true; do …}. */
  private static final Pattern REPEATS =
      Pattern.compile("\\blitestream replicate\\b|\\bwhile (true|:|sleep)");

  private static final Pattern SCHEDULE_VARIABLE =
      Pattern.compile("\\w*(SCHEDULE|CRON|CRON_TIME|CRON_EXPRESSION)");
  private static final Pattern DAYS_KEPT_VARIABLE = Pattern.compile("\\w*(KEEP|RETENTION)_DAYS");

  /** Matches the age in {@code find -mtime +7 -delete}; group 1 is the number of days. */
  private static final Pattern PRUNING = Pattern.compile("-mtime \\+(\\d{1,4})\\b");

  private static final Pattern BACKUP_FOLDER = Pattern.compile("backup|dump|archive");

  /**
   * Matches a folder where people mount other disks and shares, such as {@code /mnt/nas}, or one
   * with a variable.
   */
  private static final Pattern OTHER_DISK =
      Pattern.compile("/(mnt|media|nfs|nas|volume\\d)\\b.*|.*\\$.*");

  private final DeployedUnit container;

  /** The unit of which the container is a sidecar, or else the container itself. */
  private final DeployedUnit parentUnit;

  private final Kind kind;

  /** The command and the scripts of the container, as one text. */
  private final String script;

  private final Optional<KubernetesObject> cronJob;
  private final List<Mount> mounts;

  private BackupContainer(
      DeployedUnit container,
      DeployedUnit parentUnit,
      Kind kind,
      String script,
      Optional<KubernetesObject> cronJob,
      List<Mount> mounts) {
    this.container = container;
    this.parentUnit = parentUnit;
    this.kind = kind;
    this.script = script;
    this.cronJob = cronJob;
    this.mounts = mounts;
  }

  /**
   * Returns one instance for each kind of store that a container backs up. A Job that runs once
   * does not count, because it migrates data, and neither does a server that runs these programs
   * once, to set up a replica.
   *
   * @param parentUnit the unit, if the container is one of its sidecars; else the container itself
   */
  static List<BackupContainer> of(
      DeployedUnit container, DeployedUnit parentUnit, ParsedRepository repository) {
    String script =
        Stream.of(
                Stream.of(String.join(" ", container.command().words())),
                container.scripts().stream().map(RawSetting::value),
                // A job often dumps in an init container and uploads in its main one. The init
                // containers of a server only prepare it.
                container.initContainers().stream().filter(it -> parentUnit.isJob()))
            .flatMap(it -> it)
            .collect(Collectors.joining("\n", "", "\n"));
    List<Kind> kinds =
        KINDS.stream()
            .filter(
                candidate ->
                    hasImage(container, candidate)
                        || candidate
                            .programs()
                            .filter(program -> program.matcher(script).find())
                            .isPresent())
            .toList();
    if (kinds.isEmpty()) {
      // A web server that is named "backups" only offers them for download.
      if (!BACKUP_NAME.matcher(container.name()).find()
          || container.product().type().filter(ComponentType.WEB_SERVER::equals).isPresent()) {
        return List.of();
      }
      kinds = List.of(ONLY_NAMED);
    }
    UnitManifests manifests = repository.shared(UnitManifests.class, UnitManifests::new);
    Optional<KubernetesObject> cronJob =
        manifests.of(parentUnit).filter(it -> it.kind().equals("CronJob"));
    List<Mount> mounts = manifests.shared(parentUnit, container.mounts());
    // Without any schedule, such a program sets up a replica.
    if (cronJob.isEmpty()
        && SEEDS_REPLICA.matcher(script).find()
        && !SCHEDULER.matcher(script).find()) {
      return List.of();
    }
    boolean isOneOff =
        parentUnit.runsOn(Orchestrator.KUBERNETES) && parentUnit.isJob() && cronJob.isEmpty();
    return kinds.stream()
        .map(it -> new BackupContainer(container, parentUnit, it, script, cronJob, mounts))
        .filter(
            candidate ->
                // A container that repeats counts, except in a one-off Job, where only a dedicated
                // backup image does. One that does not repeat may still be started by hand or from
                // outside, unless it is a one-off Job or a store itself.
                candidate.repeats()
                    ? !isOneOff || hasImage(container, candidate.kind)
                    : !isOneOff && !parentUnit.product().isStateful())
        .toList();
  }

  /** Whether only its name suggests a backup, and no known program or image. */
  boolean isOnlyNamed() {
    return kind.equals(ONLY_NAMED);
  }

  private static boolean hasImage(DeployedUnit container, Kind kind) {
    return kind.images().matcher(container.image().repository()).matches();
  }

  /**
   * Whether it runs on a schedule or in a loop. The dedicated backup images have a schedule of
   * their own.
   */
  private boolean repeats() {
    return cronJob.isPresent()
        || hasImage(container, kind)
        || SCHEDULER.matcher(script).find()
        || REPEATS.matcher(script).find();
  }

  boolean isSidecar() {
    return parentUnit.sidecars().contains(container);
  }

  boolean copiesFiles() {
    return kind.technologies().isEmpty();
  }

  boolean canBackUp(String technology) {
    return kind.technologies().map(it -> it.matcher(technology).matches()).orElse(true);
  }

  /** Whether its script has the name as a host: after {@code -h}, or in a URL. */
  boolean mentions(String name) {
    return Pattern.compile(
            // CloudNativePG adds -rw, -ro or -r to the names of its Services.
            "(-h ?|--host[= ]|@|//)[\"']?" + Pattern.quote(name) + "(-r[wo]?)?(?![\\w-])")
        .matcher(script)
        .find();
  }

  /** Whether it mounts one of these volumes, or a folder above one. */
  boolean reads(List<Mount> dataMounts) {
    return mounts.stream().anyMatch(mount -> dataMounts.stream().anyMatch(it -> isIn(it, mount)));
  }

  private static boolean isIn(Mount inner, Mount outer) {
    // An anonymous volume has no source, and so is shared with nothing.
    return !outer.source().isEmpty()
        && (inner.source() + "/").startsWith(outer.source().replaceFirst("/$", "") + "/");
  }

  /**
   * Returns its backup of a store that keeps its data in these mounts.
   *
   * @param isOfThatStore whether it certainly backs up this store, and not another one
   */
  Backup backup(List<Mount> dataMounts, boolean isOfThatStore) {
    String actor =
        cronJob.isPresent()
            ? "the CronJob " + parentUnit.name()
            : isSidecar()
                ? "a sidecar of " + parentUnit.name()
                : "the service " + parentUnit.name();
    // The lookup skips false values, so a flag that is found is true.
    Optional<ConfigNode> suspended =
        cronJob
            .flatMap(it -> BackupTable.at(it.root(), "spec.suspend"))
            .filter(it -> it.flag().isPresent());
    if (suspended.isPresent()) {
      return Backup.of(Mode.UNUSED, actor, actor + " is suspended", suspended.get().place());
    } else if (isOnlyNamed() || !isOfThatStore || !repeats()) {
      return Backup.of(
          Mode.UNKNOWN,
          actor,
          actor
              + (isOfThatStore && !isOnlyNamed()
                  ? " backs it up, and no schedule was found"
                  : " may back it up"),
          parentUnit.at());
    }
    String schedule =
        cronJob
            .flatMap(it -> it.root().text("spec.schedule"))
            .or(() -> variable(SCHEDULE_VARIABLE))
            .orElse("");
    String retention =
        variable(DAYS_KEPT_VARIABLE)
            .or(() -> PRUNING.matcher(script).results().map(it -> it.group(1)).findFirst())
            .map(it -> it + " days")
            .orElse("");
    Optional<Mount> destination = destination(dataMounts);
    boolean isRemote =
        REMOTE_STORAGE
            .matcher(
                script
                    + container.image().repository()
                    + " "
                    + container.variables().values().keySet())
            .find();
    return new Backup(
        ARCHIVES_LOG.matcher(script).find() ? Mode.CONTINUOUS : Mode.PERIODIC,
        actor,
        schedule,
        retention,
        isRemote
            ? "remote storage"
            : destination
                .map(
                    mount ->
                        (mount.kind() == Mount.Kind.BIND ? "the folder " : "the volume ")
                            + mount.source())
                .orElse(""),
        isRemote
            ? Separation.SEPARATE
            : destination.map(it -> separation(it, dataMounts)).orElse(Separation.UNKNOWN),
        actor + " backs it up",
        parentUnit.at());
  }

  /** The mount that it writes to. One that copies files mounts their sources, too. */
  private Optional<Mount> destination(List<Mount> dataMounts) {
    List<Mount> durable = mounts.stream().filter(Mount::isDurable).toList();
    if (copiesFiles()) {
      // The image docker-volume-backup writes to /archive.
      return durable.stream().filter(it -> it.path().equals("/archive")).findFirst();
    }
    return durable.stream()
        // A folder of the host is only the destination if its path says so, since it may also hold
        // scripts or settings.
        .filter(it -> it.kind() == Mount.Kind.VOLUME || BACKUP_FOLDER.matcher(it.path()).find())
        // A mount that does not hold the data itself is preferred.
        .min(Comparator.comparing(mount -> dataMounts.stream().anyMatch(it -> isIn(it, mount))));
  }

  private Separation separation(Mount destination, List<Mount> dataMounts) {
    if (dataMounts.stream().anyMatch(it -> it.source().equals(destination.source()))) {
      return Separation.SAME_VOLUME;
    }
    // Only under Compose are the store and its backup certain to be on one host. Storage.NODE is a
    // disk of that machine.
    boolean isLocal =
        parentUnit.runsOn(Orchestrator.COMPOSE)
            && destination.storage().filter(it -> it.kind() == Storage.NODE).isPresent()
            && !OTHER_DISK.matcher(destination.source()).matches();
    return isLocal ? Separation.SAME_HOST : Separation.UNKNOWN;
  }

  /**
   * The value of the first environment variable with such a name, unless it has an unresolved
   * reference.
   */
  private Optional<String> variable(Pattern name) {
    return container.variables().values().entrySet().stream()
        .filter(it -> name.matcher(it.getKey()).matches() && !it.getValue().contains("$"))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
