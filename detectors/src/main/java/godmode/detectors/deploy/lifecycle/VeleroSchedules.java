package godmode.detectors.deploy.lifecycle;

import godmode.core.evidence.Environment;
import godmode.core.fact.SourceLocation;
import godmode.core.resource.Precaution.Backup;
import godmode.core.resource.Precaution.Mode;
import godmode.core.resource.Precaution.Separation;
import godmode.detectors.deploy.kubernetes.LabelSelector;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The schedules of Velero, as resources or in the values of its chart. A subject is a workload, an
 * operator's resource or a chart that may keep data on volume claims.
 */
final class VeleroSchedules {
  /** The default of {@code ttl}: https://velero.io/docs/main/disaster-case/ */
  private static final String DEFAULT_RETENTION = "30 days";

  private static final String EXCLUDING_LABEL = "velero.io/exclude-from-backup";

  /**
   * Matches the resource names that include volumes, such as {@code *}, {@code pvc} and {@code
   * persistentvolumes}.
   */
  private static final Pattern VOLUME_RESOURCES =
      Pattern.compile("(?i)\\*|pvc?s?|persistentvolume(claim)?s?");

  private record Schedule(
      String name, ConfigNode spec, Environment environment, SourceLocation at) {}

  private final List<Schedule> schedules = new ArrayList<>();

  VeleroSchedules(List<KubernetesObjects> units) {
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
        }
      }
      // "Absent" charts are those that are installed from outside the repository.
      objects.absent().stream()
          .filter(it -> it.name().equals("velero"))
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

  private static Optional<Backup> backup(Schedule schedule, BackupSubject subject) {
    ConfigNode spec = schedule.spec();
    List<String> namespaces = Tables.texts(spec, "template.includedNamespaces");
    List<String> resources = Tables.texts(spec, "template.includedResources");
    boolean coversAllNamespaces = namespaces.isEmpty() || namespaces.contains("*");
    Optional<Boolean> isSelected = isSelected(spec, subject);
    // The schedule does not cover a subject that its namespaces, resources or selectors rule out.
    if ((subject.hasKnownNamespace()
            && !coversAllNamespaces
            && !matches(namespaces, subject.namespace()))
        || matches(Tables.texts(spec, "template.excludedNamespaces"), subject.namespace())
        || (!resources.isEmpty()
            && resources.stream().noneMatch(VOLUME_RESOURCES.asMatchPredicate()))
        || !isSelected.orElse(true)) {
      return Optional.empty();
    }
    String scheduleLabel = "the Velero schedule " + schedule.name();
    // A Schedule is switched off with "paused", and one in the chart's values with "disabled".
    // BackupTable.at finds only values that are set and not false.
    Optional<ConfigNode> paused =
        BackupTable.at(spec, "paused")
            .or(() -> BackupTable.at(spec, "disabled"))
            .filter(it -> it.flag().isPresent());
    if (paused.isPresent()) {
      return Optional.of(
          Backup.of(
              Mode.UNUSED, scheduleLabel, scheduleLabel + " is paused", paused.get().place()));
    }
    // The label keeps an object out of the backup, but Velero may still copy the files of its
    // volume.
    Optional<SourceLocation> exclusionLabel = exclusion(subject);
    if (exclusionLabel.isPresent()) {
      return Optional.of(
          Backup.of(
              Mode.UNKNOWN,
              scheduleLabel,
              scheduleLabel + " may skip it because of the label " + EXCLUDING_LABEL,
              exclusionLabel.get()));
    }
    // Without snapshots, the server's default or an annotation of the pod can still copy the files.
    boolean copiesVolumes =
        spec.get("template.snapshotVolumes").flatMap(ConfigNode::flag).orElse(true)
            || BackupTable.at(spec, "template.defaultVolumesToFsBackup").isPresent();
    // The backup is only possible if volumes may not be copied, if the subject's labels are
    // unknown, or if it is unknown whether the subject is in one of the listed namespaces.
    if (!copiesVolumes
        || isSelected.isEmpty()
        || !(coversAllNamespaces || subject.hasKnownNamespace())) {
      return Optional.of(
          Backup.of(Mode.UNKNOWN, scheduleLabel, scheduleLabel + " may back it up", schedule.at()));
    }
    return Optional.of(
        new Backup(
            Mode.PERIODIC,
            scheduleLabel,
            spec.text("schedule").orElse(""),
            spec.text("template.ttl").orElse(DEFAULT_RETENTION),
            "Velero's storage",
            Separation.SEPARATE,
            scheduleLabel + " backs it up",
            schedule.at()));
  }

  /**
   * Where the label is set: on all its claims, in one of its templates, or in its chart's values.
   */
  private static Optional<SourceLocation> exclusion(BackupSubject subject) {
    List<Optional<SourceLocation>> labelsOfClaims =
        subject.claims().stream()
            .map(
                name ->
                    subject.objects().objects().stream()
                        .filter(
                            object ->
                                object.kind().equals(Claims.KIND)
                                    && object.name().equals(name)
                                    && subject.mayBeIn(object.namespace()))
                        .flatMap(it -> excludingLabels(it.root()))
                        .findFirst())
            .toList();
    if (!labelsOfClaims.isEmpty() && labelsOfClaims.stream().allMatch(Optional::isPresent)) {
      return labelsOfClaims.get(0);
    }
    return Stream.concat(
            subject.object().flatMap(it -> it.root().at("spec")).stream(),
            subject.chart().stream().flatMap(it -> it.values().stream()))
        .flatMap(VeleroSchedules::excludingLabels)
        .findFirst();
  }

  private static Stream<SourceLocation> excludingLabels(ConfigNode node) {
    return Stream.concat(
        node
            .at(EXCLUDING_LABEL)
            .filter(it -> it.flag().orElse(false))
            .map(ConfigNode::place)
            .stream(),
        Stream.concat(node.entries().stream().map(ConfigNode.Entry::value), node.items().stream())
            .flatMap(VeleroSchedules::excludingLabels));
  }

  /**
   * Whether the label selectors of a schedule match the subject; empty if the labels of its pods or
   * claims are not known.
   */
  private static Optional<Boolean> isSelected(ConfigNode spec, BackupSubject subject) {
    List<ConfigNode> selectors = new ArrayList<>(Tables.items(spec, "template.orLabelSelectors"));
    spec.get("template.labelSelector").filter(ConfigNode::isMapping).ifPresent(selectors::add);
    if (selectors.isEmpty()) {
      return Optional.of(true);
    }
    List<Map<String, String>> labels = new ArrayList<>();
    subject.object().flatMap(PodSpecs::labels).map(KubernetesObject::texts).ifPresent(labels::add);
    if (labels.isEmpty()) {
      return Optional.empty();
    }
    subject.objects().objects().stream()
        .filter(it -> it.kind().equals(Claims.KIND) && subject.claims().contains(it.name()))
        .forEach(it -> labels.add(it.labels()));
    return Optional.of(
        selectors.stream()
            .anyMatch(
                selector -> labels.stream().anyMatch(it -> LabelSelector.picks(selector, it))));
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
