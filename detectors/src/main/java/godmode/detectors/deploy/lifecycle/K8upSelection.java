package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.resource.Precaution.Backup;
import godmode.core.facts.resource.Precaution.Mode;
import godmode.core.facts.vocabulary.Storage;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.shell.Truth;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a schedule of K8up takes from its namespace. Source:
 * repo:k8up-io/k8up@80a2ae8c4124:operator/backupcontroller/executor.go
 */
final class K8upSelection {
  static final String GROUP = "k8up.io";
  private static final String SWITCH = "k8up.io/backup";

  /** Whether the operator takes only the claims that ask for it. */
  private final boolean isOptIn;

  K8upSelection(List<KubernetesObjects> units) {
    isOptIn =
        units.stream()
            .flatMap(it -> it.absent().stream())
            .filter(it -> it.name().equals("k8up"))
            .anyMatch(
                it ->
                    it.value("k8up.skipWithoutAnnotation").flatMap(ConfigNode::flag).orElse(false));
  }

  /** Returns what remains for a subject of the backup that a schedule makes of its namespace. */
  Backup narrow(Backup backup, KubernetesObject schedule, BackupSubject subject) {
    List<ConfigNode> selectors = schedule.root().below("spec.backup.labelSelectors");
    Truth dumps = runsDump(subject).and(subject.isPickedBy(selectors, /* countsPods= */ true));
    Truth copies = takesClaims(subject).and(subject.isPickedBy(selectors, /* countsPods= */ false));
    return switch (dumps.or(copies)) {
      case YES -> dumps == Truth.YES ? backup.needing(Storage.MEMORY) : backup;
      case UNLIKELY, UNKNOWN, LIKELY -> Backup.possible(backup.by(), backup.at());
      case NO ->
          Backup.of(Mode.UNUSED, backup.by(), backup.by() + " skips its claims", backup.at());
    };
  }

  private static Truth runsDump(BackupSubject subject) {
    boolean hasDumpPod =
        subject.objects().objects().stream().anyMatch(it -> it.kind().equals("PreBackupPod"));
    return subject.settings("k8up.io/backupcommand").stream()
        .map(it -> BackupCommand.savesData(it.written()))
        .reduce(hasDumpPod ? Truth.UNKNOWN : Truth.NO, Truth::or);
  }

  private Truth takesClaims(BackupSubject subject) {
    List<ConfigNode> claims = subject.declaredClaims();
    Stream<Truth> answers =
        claims.isEmpty()
            ? subject.settings(SWITCH).stream().map(K8upSelection::isOn)
            : claims.stream().map(this::takes);
    return answers
        .reduce((first, second) -> first == second ? first : Truth.UNKNOWN)
        .orElse(isOptIn ? Truth.UNKNOWN : Truth.YES);
  }

  private Truth takes(ConfigNode claim) {
    List<String> modes = Tables.texts(claim, "spec.accessModes");
    boolean canBeMounted =
        modes.isEmpty() || modes.contains("ReadWriteOnce") || modes.contains("ReadWriteMany");
    return claim
        .get("metadata.annotations")
        .flatMap(it -> it.at(SWITCH))
        .map(K8upSelection::isOn)
        .orElse(Truth.of(canBeMounted && !isOptIn));
  }

  /** Whatever Go does not read as true switches the backup off. */
  private static Truth isOn(ConfigNode annotation) {
    return CanonicalValues.isUnknown(annotation)
        ? Truth.UNKNOWN
        : Truth.of(annotation.written().matches("1|t|T|true|True|TRUE"));
  }
}
