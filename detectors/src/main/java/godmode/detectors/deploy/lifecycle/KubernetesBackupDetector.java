package godmode.detectors.deploy.lifecycle;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.EvidenceSink;
import godmode.core.fact.SourceLocation;
import godmode.core.resource.Precaution.Backup;
import godmode.core.resource.Precaution.Mode;
import godmode.core.resource.Precaution.Separation;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** States the backups that operators, charts and the tools for volumes make. */
@AutoService(Detector.class)
public final class KubernetesBackupDetector implements Detector {

  /**
   * Matches kinds such as {@code BackupSchedule}, {@code VolumeSnapshotPolicy} and {@code
   * ScheduledBackup}.
   */
  private static final Pattern BACKUP_KIND =
      Pattern.compile(
          "\\w*(Backup|Snapshot)(Schedule|Policy|Plan|Configuration|Group)|Scheduled\\w*(Backup|Snapshot)");

  @Override
  public String id() {
    return "kubernetes-backups";
  }

  @Override
  public void detect(ParsedRepository repository, TechnologyLookup catalog, EvidenceSink sink) {
    List<KubernetesObjects> units = repository.of(KubernetesObjects.class);
    if (units.isEmpty()) {
      return;
    }
    BackupSchedules schedules = new BackupSchedules(units);
    VeleroSchedules velero = new VeleroSchedules(units);
    for (KubernetesObjects objects : units) {
      List<BackupSubject> subjects = BackupSubject.in(objects, repository, catalog);
      List<KubernetesObject> suspectedBackups =
          subjects.isEmpty()
              ? List.of()
              : objects.objects().stream()
                  .filter(KubernetesBackupDetector::looksLikeBackup)
                  .toList();
      for (BackupSubject subject : subjects) {

        Stream.of(
                builtInBackup(subject, schedules).stream().toList(),
                schedules.covering(subject),
                velero.covering(subject),
                possibleBackups(suspectedBackups, subject, subjects.size() == 1))
            .flatMap(List::stream)
            .forEach(
                backup ->
                    sink.of(id(), objects.source())
                        .stated(new Claim.PrecautionSeen(subject.name(), backup), backup.at()));
      }
    }
  }

  /**
   * Whether an object may make backups although the table does not describe it: a CronJob that is
   * named so and not suspended, whose script may be in its image, or the schedule of an unknown
   * tool.
   */
  private static boolean looksLikeBackup(KubernetesObject object) {
    boolean isJob =
        object.kind().startsWith("Cron")
            && object.name().contains("backup")
            && BackupTable.at(object.root(), "spec.suspend").isEmpty();
    return isJob
        || (BACKUP_KIND.matcher(object.kind()).matches()
            && BackupTable.entry("schedules", object).isEmpty());
  }

  /** A suspected backup counts for the only store of its unit, or for a store that it mentions. */
  private static List<Backup> possibleBackups(
      List<KubernetesObject> suspectedBackups, BackupSubject subject, boolean isOnlySubject) {
    return suspectedBackups.stream()
        .filter(
            object ->
                subject.mayBeIn(object.namespace())
                    && (isOnlySubject || object.root().toString().contains(subject.name())))
        .map(
            object ->
                Backup.of(
                    Mode.UNKNOWN,
                    Declared.label(object),
                    Declared.label(object) + " may back it up",
                    object.at()))
        .toList();
  }

  /** Returns the backup that the subject's operator or chart is configured to make. */
  private static Optional<Backup> builtInBackup(BackupSubject subject, BackupSchedules schedules) {
    Stream<Backup> ofOperator =
        subject.object().stream()
            .flatMap(
                object ->
                    BackupTable.entry("operators", object).stream()
                        .flatMap(it -> it.items().stream())
                        .flatMap(
                            entry ->
                                describedBackup(
                                    entry, object.root(), "its operator", subject, schedules)
                                    .stream()));
    Stream<Backup> ofChart =
        subject.chart().stream()
            .flatMap(
                chart ->
                    BackupTable.section("charts").items().stream()
                        .filter(
                            entry ->
                                chart
                                    .value(entry.text("when").orElseThrow())
                                    .flatMap(ConfigNode::flag)
                                    .orElse(false))
                        .flatMap(
                            entry ->
                                chart.values().stream()
                                    .flatMap(
                                        values ->
                                            describedBackup(
                                                entry, values, "its chart", subject, schedules)
                                                .stream())));
    return Stream.concat(ofOperator, ofChart).findFirst();
  }

  /**
   * Returns the backup that an entry of the table describes, if a document enables it.
   *
   * @param root the operator's resource, or a values file of the chart
   * @param mechanism who makes the backup, for the message
   */
  private static Optional<Backup> describedBackup(
      ConfigNode entry,
      ConfigNode root,
      String mechanism,
      BackupSubject subject,
      BackupSchedules schedules) {
    Optional<String> path =
        Tables.texts(entry, "when").stream()
            .filter(it -> BackupTable.at(root, it).isPresent())
            .findFirst();
    // In the table, "when" is the setting that enables the backup, and "also" a second required
    // one.
    if (path.isEmpty()
        || (entry.at("also").isPresent() && BackupTable.value(entry, "also", root).isEmpty())) {
      return Optional.empty();
    }
    SourceLocation location = BackupTable.at(root, path.get()).orElseThrow().place();
    // An archived log can only be restored on top of a base backup; "needs" names the kind that
    // schedules one.
    Optional<String> requiredScheduleKind = entry.text("needs");
    Optional<Backup> baseBackup =
        requiredScheduleKind.flatMap(kind -> schedules.madeBy(kind, subject));
    if (requiredScheduleKind.isPresent() && baseBackup.isEmpty()) {
      return Optional.of(
          Backup.of(
              Mode.UNUSED,
              mechanism,
              "its log is archived, but no " + requiredScheduleKind.get() + " makes a base backup",
              location));
    }
    // "goes-along" marks backups that are deleted together with the resource, and "location" those
    // that are kept elsewhere.
    Separation separation =
        entry.at("goes-along").isPresent()
            ? Separation.SAME_RESOURCE
            : entry.at("location").isPresent() ? Separation.SEPARATE : Separation.UNKNOWN;
    return Optional.of(
        new Backup(
            Mode.valueOf(entry.text("mode").orElseThrow().toUpperCase(Locale.ROOT)),
            mechanism,
            baseBackup
                .map(Backup::schedule)
                .orElseGet(() -> BackupTable.text(entry, "schedule", root)),
            BackupTable.text(entry, "retention", root),
            entry.text("location").orElse(""),
            separation,
            path.get() + " is set",
            location));
  }
}
