package godmode.detectors.deploy.lifecycle;

import godmode.core.resource.Precaution.Backup;
import godmode.core.resource.Precaution.Mode;
import godmode.core.resource.Precaution.Separation;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the resources that back up an operator's cluster or claims on a schedule. */
final class BackupSchedules {

  /**
   * A resource that schedules backups.
   *
   * @param objects the unit that declares it
   * @param entry its entry in {@code backups.yaml}, which gives the path of each field, such as
   *     {@code schedule} or {@code cluster}
   */
  private record Schedule(KubernetesObject object, KubernetesObjects objects, ConfigNode entry) {

    /** The text of the resource's field that the table's entry gives under this key. */
    String text(String key) {
      return BackupTable.text(entry, key, object.root());
    }

    /**
     * The resource's field that the table's entry gives under this key, if it is set and not false.
     */
    Optional<ConfigNode> value(String key) {
      return BackupTable.value(entry, key, object.root());
    }

    /** Whether the table's entry for this kind has the key, regardless of the resource. */
    boolean has(String key) {
      return entry.at(key).isPresent();
    }
  }

  private final List<Schedule> schedules = new ArrayList<>();

  BackupSchedules(List<KubernetesObjects> units) {
    for (KubernetesObjects objects : units) {
      for (KubernetesObject object : objects.objects()) {
        BackupTable.entry("schedules", object)
            .map(entry -> new Schedule(object, objects, entry))
            // A resource without a schedule runs once. The table may also require the field under
            // "when".
            .filter(
                candidate ->
                    candidate.value("schedule").isPresent()
                        && (!candidate.has("when") || candidate.value("when").isPresent()))
            // Some kinds run other tasks too, so the table names those that are backups.
            .filter(
                candidate ->
                    object
                        .root()
                        .text("spec.task")
                        .orElse("")
                        .matches(candidate.entry().text("task").orElse(".*")))
            .ifPresent(schedules::add);
      }
    }
  }

  List<Backup> covering(BackupSubject subject) {
    return covering(subject, schedules);
  }

  /** The first backup that a schedule of this kind, such as {@code ScheduledBackup}, makes. */
  Optional<Backup> madeBy(String kind, BackupSubject subject) {
    List<Schedule> ofKind =
        schedules.stream().filter(it -> it.object().kind().equals(kind)).toList();
    return covering(subject, ofKind).stream().filter(Backup::isMade).findFirst();
  }

  private static List<Backup> covering(BackupSubject subject, List<Schedule> candidates) {
    return candidates.stream()
        .filter(
            it -> BackupTable.reaches(it.objects().environment(), subject.objects().environment()))
        // The table marks with "anywhere" the kinds that reach beyond their own namespace.
        .filter(it -> it.has("anywhere") || subject.mayBeIn(it.object().namespace()))
        .flatMap(it -> mode(it, subject).map(mode -> backup(it, mode)).stream())
        .toList();
  }

  /** Returns how the schedule backs up the subject; empty if it backs up something else. */
  private static Optional<Mode> mode(Schedule schedule, BackupSubject subject) {
    boolean isInSameUnit = schedule.objects().source().equals(subject.objects().source());
    // A schedule that names neither a cluster nor a claim covers every claim of its namespace.
    if (!schedule.has("cluster") && !schedule.has("claim")) {
      boolean isInNamespace =
          isInSameUnit
              || (subject.hasKnownNamespace()
                  && subject.namespace().equals(schedule.object().namespace()));
      // A kind that reaches any namespace selects its volumes by labels that the files do not show.
      return Optional.of(isInNamespace && !schedule.has("anywhere") ? Mode.PERIODIC : Mode.UNKNOWN);
    }
    // A kind has only one of the two fields, so this is the name that it gives.
    String target = schedule.text("cluster") + schedule.text("claim");
    // An unknown target may be the subject only if the same files deploy both.
    if (target.isEmpty() || CanonicalValues.isExpression(target)) {
      return Optional.of(Mode.UNKNOWN).filter(it -> isInSameUnit);
    }
    // The target must be a cluster resource of the same operator, which has the same API group.
    if (schedule.has("cluster")) {
      return Optional.of(Mode.PERIODIC)
          .filter(
              unused ->
                  subject
                      .object()
                      .filter(
                          clusterObject ->
                              clusterObject.group().equals(schedule.object().group())
                                  && clusterObject.hasName(target))
                      .isPresent());
    }
    // If the claims of the subject are unknown, its name in the claim's name is a hint, because
    // charts and operators name their claims after themselves.
    return subject.claims().isEmpty()
        ? Optional.of(Mode.UNKNOWN).filter(it -> target.contains(subject.name()))
        : Optional.of(Mode.PERIODIC).filter(it -> subject.claims().contains(target));
  }

  private static Backup backup(Schedule schedule, Mode mode) {
    String actor = Declared.label(schedule.object());
    // The lookup skips false values, so a flag that is found is true.
    Optional<ConfigNode> suspended =
        schedule.value("suspended").filter(it -> it.flag().isPresent());
    if (suspended.isPresent()) {
      return Backup.of(Mode.UNUSED, actor, actor + " is suspended", suspended.get().place());
    } else if (mode == Mode.UNKNOWN) {
      return Backup.of(mode, actor, actor + " may back it up", schedule.object().at());
    }
    return new Backup(
        mode,
        actor,
        schedule.text("schedule"),
        schedule.text("retention"),
        schedule.entry().text("location").orElse(""),
        // The table names a location only for kinds that store their backups outside the cluster.
        schedule.has("location") ? Separation.SEPARATE : Separation.UNKNOWN,
        actor + " backs it up",
        schedule.object().at());
  }
}
