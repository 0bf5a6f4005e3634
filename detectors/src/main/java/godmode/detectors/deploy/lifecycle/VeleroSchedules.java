package godmode.detectors.deploy.lifecycle;

import godmode.core.assembly.evidence.Environment;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.resource.Precaution.Backup;
import godmode.core.facts.resource.Precaution.Mode;
import godmode.core.facts.resource.Precaution.Separation;
import godmode.formats.helm.ExternalChart;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.shell.Truth;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The schedules of Velero, as resources or in the values of its chart. A subject is a workload, an
 * operator's resource or a chart that may keep data on volume claims.
 */
final class VeleroSchedules {
  /** The default of {@code ttl}: https://velero.io/docs/main/disaster-case/ */
  private static final String DEFAULT_RETENTION = "30 days";

  private static final String EXCLUDING_LABEL = "velero.io/exclude-from-backup";

  private record Schedule(
      String name, ConfigNode spec, Environment environment, SourceLocation at) {}

  private final List<Schedule> schedules = new ArrayList<>();
  private final List<ExternalChart> servers = new ArrayList<>();
  private final List<Declared> locations = new ArrayList<>();
  private final StorageClassIndex classes;

  VeleroSchedules(List<KubernetesObjects> units) {
    classes = new StorageClassIndex(units);
    for (KubernetesObjects objects : units) {
      for (KubernetesObject object : objects.objects()) {
        if (object.kind().equals("Schedule") && object.group().equals("velero.io")) {
          object
              .root()
              .at("spec")
              .ifPresent(
                  it ->
                      schedules.add(
                          new Schedule(object.name(), it, objects.environment(), object.at())));
        } else if (object.kind().equals("BackupStorageLocation")) {
          locations.add(new Declared(object, objects));
        }
      }
      // "Absent" charts are those that are installed from outside the repository.
      List<ExternalChart> releases =
          objects.absent().stream().filter(it -> it.name().equals("velero")).toList();
      servers.addAll(releases);
      releases.stream()
          .flatMap(it -> it.value("schedules").stream())
          .flatMap(it -> it.entries().stream())
          .forEach(
              it ->
                  schedules.add(
                      new Schedule(it.key(), it.value(), objects.environment(), it.keyPlace())));
    }
  }

  List<Backup> covering(BackupSubject subject) {
    return schedules.stream()
        // A schedule reaches its own environment. Files that name no environment go with any.
        .filter(it -> BackupTable.reaches(it.environment(), subject.objects().environment()))
        .flatMap(it -> backup(it, subject).stream())
        .toList();
  }

  private Optional<Backup> backup(Schedule schedule, BackupSubject subject) {
    ConfigNode spec = schedule.spec();
    Truth isSelected = isSelected(spec, subject);
    if (isSelected == Truth.NO) {
      return Optional.empty();
    }
    String label = "the Velero schedule " + schedule.name();
    ConfigConditions conditions = new ConfigConditions(spec);
    // A Schedule is switched off with "paused", and one in the chart's values with "disabled".
    Truth isPaused = conditions.holds("paused=true | disabled=true");
    Environment environment = subject.objects().environment();
    Optional<ExternalChart> server =
        servers.stream()
            .filter(it -> BackupTable.reaches(it.environment(), environment))
            .findFirst();
    VeleroVolumes volumes =
        new VeleroVolumes(
            spec,
            server,
            subject,
            subject.declaredClaims().stream()
                .flatMap(it -> classes.in(environment).providerOf(it).stream())
                .toList());
    Truth savesData = volumes.takesSnapshots().or(volumes.copiesFiles());
    if (isPaused == Truth.YES) {
      SourceLocation at = spec.at("paused").or(() -> spec.at("disabled")).orElse(spec).place();
      return Optional.of(Backup.of(Mode.UNUSED, label, label + " is paused", at));
    } else if (hasReadOnlyLocation(schedule, server)) {
      return Optional.of(
          Backup.of(Mode.UNUSED, label, label + " has a read-only destination", schedule.at()));
    } else if (savesData == Truth.NO) {
      return Optional.of(
          Backup.of(Mode.UNUSED, label, label + " does not copy its volumes", schedule.at()));
    }
    // The label keeps an object out of the backup, but Velero may still copy the files of its
    // volume.
    Optional<SourceLocation> exclusionLabel = exclusion(subject);
    if (exclusionLabel.isPresent()) {
      return Optional.of(
          Backup.of(
              Mode.UNKNOWN,
              label,
              label + " may skip it because of the label " + EXCLUDING_LABEL,
              exclusionLabel.get()));
    }
    // A resource policy can skip any volume.
    Truth isPlain = conditions.holds("schedule").and(conditions.holds("template.resourcePolicy="));
    if (savesData.and(isSelected).and(isPaused.not()).and(isPlain) != Truth.YES) {
      return Optional.of(Backup.possible(label, schedule.at()));
    }
    return Optional.of(
        new Backup(
            Mode.PERIODIC,
            label,
            spec.text("schedule").orElse(""),
            spec.text("template.ttl").orElse(DEFAULT_RETENTION),
            "Velero's storage",
            Separation.SEPARATE,
            label + " backs it up",
            schedule.at(),
            volumes.leastStorage()));
  }

  /** Whether all storage locations that the schedule may mean refuse new backups. */
  private boolean hasReadOnlyLocation(Schedule schedule, Optional<ExternalChart> server) {
    Optional<String> name = schedule.spec().text("template.storageLocation");
    return Stream.concat(
            locations.stream()
                .filter(
                    it -> BackupTable.reaches(it.objects().environment(), schedule.environment()))
                .map(it -> ConfigConditions.of(it.object()).document()),
            server.flatMap(it -> it.value("configuration.backupStorageLocation")).stream()
                .flatMap(it -> it.items().stream()))
        .filter(
            location ->
                location
                        .text("metadata.name")
                        .or(() -> location.text("name"))
                        .orElse("default")
                        .equals(name.orElse("default"))
                    || (name.isEmpty() && Tables.isOn(location, "default")))
        .map(it -> it.text("accessMode").orElse("").equals("ReadOnly"))
        .reduce(Boolean::logicalAnd)
        .orElse(false);
  }

  /** Where the label is set: on one of its claims or templates, or in its chart's values. */
  private static Optional<SourceLocation> exclusion(BackupSubject subject) {
    return Stream.concat(
            subject.declaredClaims().stream()
                .flatMap(it -> BackupSubject.anywhere(it, EXCLUDING_LABEL)),
            subject.settings(EXCLUDING_LABEL).stream())
        .filter(it -> it.flag().orElse(false))
        .map(ConfigNode::place)
        .findFirst();
  }

  /** Whether the namespaces and label selectors of a schedule take in the subject. */
  private static Truth isSelected(ConfigNode spec, BackupSubject subject) {
    List<String> namespaces = Tables.texts(spec, "template.includedNamespaces");
    Truth isIncluded =
        namespaces.isEmpty() || namespaces.contains("*")
            ? Truth.YES
            : subject.hasKnownNamespace()
                ? Truth.of(matches(namespaces, subject.namespace()))
                : Truth.UNKNOWN;
    List<ConfigNode> selectors = new ArrayList<>(Tables.items(spec, "template.orLabelSelectors"));
    spec.get("template.labelSelector").filter(ConfigNode::isMapping).ifPresent(selectors::add);
    return isIncluded
        .and(
            Truth.of(
                !matches(Tables.texts(spec, "template.excludedNamespaces"), subject.namespace())))
        .and(subject.isPickedBy(selectors, /* countsPods= */ true));
  }

  /** A pattern is a name, or has one star. */
  private static boolean matches(List<String> patterns, String namespace) {
    return patterns.stream()
        .map(it -> it.split("\\*", 2))
        .anyMatch(
            prefixAndSuffix ->
                prefixAndSuffix.length == 1
                    ? prefixAndSuffix[0].equals(namespace)
                    : namespace.startsWith(prefixAndSuffix[0])
                        && namespace.endsWith(prefixAndSuffix[1]));
  }
}
