package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.assembly.evidence.Claim;
import godmode.core.assembly.evidence.EvidenceSink;
import godmode.core.assembly.evidence.ObservedValue;
import godmode.core.assembly.evidence.SourceFile;
import godmode.core.facts.catalog.TechnologyLookup;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.resource.Precaution;
import godmode.detectors.Detector;
import godmode.detectors.deploy.unit.DataMounts;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.detectors.deploy.unit.Mount;
import godmode.formats.ParsedRepository;
import godmode.formats.RepositoryPath;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** States that nothing backs up a Compose volume in which an application keeps uploaded files. */
@AutoService(Detector.class)
public final class UploadVolumeDetector implements Detector {

  /** No tool makes the backup that is missing. */
  private static final String NO_TOOL = "";

  /** Matches a word for uploads in the name of a volume, as in {@code media_data}. */
  private static final Pattern UPLOADS =
      Pattern.compile("(?i)(?<![a-z])(media|uploads?|attachments?)(?![a-z])");

  /** Matches a mount path for user files, such as {@code /app/storage} or {@code /srv/uploads}. */
  private static final Pattern FILES_FOLDER =
      Pattern.compile("/.+/(data|storage|files)|.*/(media|uploads?|attachments?)");

  /** Matches a word for backups, or the name of a backup tool. */
  private static final Pattern BACKUP =
      Pattern.compile("(?i)backup|restic|borg|kopia|duplic|rclone|rsync");

  @Override
  public String id() {
    return "upload-volumes";
  }

  @Override
  public void detect(ParsedRepository repository, TechnologyLookup catalog, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(repository, catalog)) {
      List<DeployedUnit> units = project.group().units();
      Set<String> visitedVolumes = new HashSet<>();
      for (DeployedUnit unit : project.group().servers()) {
        List<Mount> uploads =
            unit.mounts().stream().filter(it -> holdsFiles(it, unit, project, repository)).toList();
        for (ObservedValue<?> fact : signsOfData(unit, uploads)) {
          unit.sources().forEach(it -> sink.of(id(), it).attribute(unit.name(), fact));
        }
        for (Mount mount : uploads) {
          // Known products have their own rules for their data. A volume that several services
          // mount is reported once, and none is reported that a container or a script may back up.
          if (unit.technology().isEmpty()
              && visitedVolumes.add(mount.source())
              && units.stream().noneMatch(it -> accountsFor(it, mount.source()))
              && !isInBackupScript(repository, mount)) {
            String because =
                "none of the "
                    + (mount.kind() == Mount.Kind.VOLUME
                        ? "volume " + mount.source()
                        : "folder at " + mount.path())
                    + " found in this repository";
            Claim claim =
                new Claim.PrecautionSeen(
                    unit.name(),
                    Precaution.Backup.of(Precaution.Mode.UNUSED, NO_TOOL, because, mount.at()));
            unit.sources().forEach(source -> sink.of(id(), source).inferred(claim, mount.at()));
          }
        }
      }
    }
  }

  /**
   * Whether a mount holds uploaded files. A folder of the host counts if the repository does not
   * supply its contents; files such as {@code .gitkeep} are no contents.
   */
  private static boolean holdsFiles(
      Mount mount, DeployedUnit unit, AnalyzedComposeProject project, ParsedRepository repository) {
    if (mount.kind() != Mount.Kind.BIND) {
      return mount.kind() == Mount.Kind.VOLUME
          && (UPLOADS.matcher(mount.source()).find() || isAtUploads(mount));
    }
    // A job does not receive uploads, and an absolute path on the host lies outside the project,
    // where nothing is known about it.
    return FILES_FOLDER.matcher(mount.path()).matches()
        && !unit.isJob()
        && !mount.source().startsWith("/")
        && RepositoryPath.resolve(project.files().folder(), mount.source()).stream()
            .allMatch(
                folder ->
                    repository.files().below(folder).stream()
                        .allMatch(file -> file.name().startsWith(".")));
  }

  /** The path that shows an application's data, or else that only a volume's name suggests any. */
  private static List<ObservedValue<?>> signsOfData(DeployedUnit unit, List<Mount> uploads) {
    boolean hasUploadPath =
        uploads.stream().anyMatch(it -> it.kind() == Mount.Kind.BIND || isAtUploads(it));
    if (unit.product().isStateful()
        || (unit.dataMount().isEmpty() && (hasUploadPath || uploads.isEmpty()))) {
      return List.of();
    }
    return List.of(
        unit.mounts().stream()
            .filter(it -> ComposeMounts.isForData(it, /* name= */ ""))
            .findFirst()
            .<ObservedValue<?>>map(
                it -> ObservedValue.stated(Attributes.DATA_MOUNT, it.path(), it.at()))
            .orElse(ObservedValue.stated(Attributes.DATA_GUESSED, !hasUploadPath, unit.at())));
  }

  private static boolean isAtUploads(Mount mount) {
    return UPLOADS.matcher(mount.path()).find();
  }

  /** Whether the unit may copy the volume, or is already known to keep its data there. */
  private static boolean accountsFor(DeployedUnit unit, String volume) {
    return DataMounts.of(unit).stream().anyMatch(it -> it.source().equals(volume))
        || unit.mounts().stream()
            .filter(it -> it.source().equals(volume))
            .anyMatch(
                it ->
                    BACKUP
                        .matcher(unit.image().repository() + unit.command().words() + it.path())
                        .find());
  }

  /**
   * Whether a backup script may cover the mount. Any such script may copy a folder of the host,
   * while a volume has to be mentioned.
   */
  private static boolean isInBackupScript(ParsedRepository repository, Mount mount) {
    return repository.files().ending("sh", "bash").stream()
        .filter(it -> BACKUP.matcher(it.path()).find())
        .map(SourceFile::text)
        .anyMatch(
            script ->
                mount.kind() == Mount.Kind.BIND
                    || UPLOADS.matcher(script.orElse("")).find()
                    || script.orElse("").contains(mount.path()));
  }
}
