package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.assembly.evidence.Claim;
import godmode.core.assembly.evidence.EvidenceSink;
import godmode.core.assembly.evidence.RepositorySnapshot;
import godmode.core.assembly.evidence.SourceFile;
import godmode.core.facts.catalog.TechnologyLookup;
import godmode.core.facts.resource.Trait;
import godmode.core.facts.resource.Traits;
import godmode.detectors.Detector;
import godmode.detectors.deploy.unit.DataMounts;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.detectors.deploy.unit.Mount;
import godmode.formats.ParsedRepository;
import godmode.formats.RepositoryPath;
import godmode.formats.compose.ComposeProject;
import godmode.formats.compose.ComposeService;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** States the image, the user and the writable mounts of each Compose service. */
@AutoService(Detector.class)
public final class ComposeTraitsDetector implements Detector {
  @Override
  public String id() {
    return "compose-traits";
  }

  @Override
  public void detect(ParsedRepository repository, TechnologyLookup catalog, EvidenceSink sink) {
    List<AnalyzedComposeProject> projects = AnalyzedComposeProject.of(repository, catalog);
    Set<String> sourcePaths = projects.isEmpty() ? Set.of() : sourcePaths(repository.snapshot());
    for (AnalyzedComposeProject project : projects) {
      for (Container container : project.containers()) {
        DeployedUnit unit = project.unit(container);
        if (!unit.isJob()) {
          Claim claim =
              new Claim.TraitsSeen(
                  unit.name(), traits(unit, container.service(), project.files(), sourcePaths));
          unit.sources().forEach(source -> sink.of(id(), source).stated(claim, unit.at()));
        }
      }
    }
  }

  /** The files of the repository and their folders. A hidden file only keeps a folder in Git. */
  private static Set<String> sourcePaths(RepositorySnapshot snapshot) {
    Set<String> paths = new HashSet<>(Set.of(""));
    for (SourceFile file : snapshot.files()) {
      String path = RepositoryPath.name(file.path()).startsWith(".") ? "" : file.path();
      while (paths.add(path)) {
        path = RepositoryPath.folder(path);
      }
    }
    return paths;
  }

  private static Traits traits(
      DeployedUnit unit, ComposeService service, ComposeProject project, Set<String> sourcePaths) {
    List<Trait> traits = new ArrayList<>();
    List<Mount> followed = DataMounts.of(unit);
    for (Mount mount : unit.mounts()) {
      String source =
          mount.source().startsWith(".")
              ? RepositoryPath.resolve(project.folder(), mount.source()).orElse(mount.source())
              : mount.source();
      boolean bringsFiles =
          mount.kind() == Mount.Kind.BIND
              && (sourcePaths.contains(source) || Mount.isOfHost(source));
      if (followed.contains(mount)) {
        traits.add(new Trait(Trait.Kind.MOUNT, mount.path(), "", mount.at()));
      } else if (mount.isDurable()
          && mount.mayHoldFolderOfData()
          && !bringsFiles
          && !isReadOnly(mount, service)) {
        traits.add(new Trait(Trait.Kind.MOUNT, mount.path(), source, mount.at()));
      }
    }
    // The other mounts of a store bring scripts or take backups.
    boolean hasStorage = unit.product().isStateful() ? !followed.isEmpty() : !traits.isEmpty();
    DeployedUnit.Image image = unit.image();
    if (!image.isBuilt()) {
      traits.add(new Trait(Trait.Kind.IMAGE, Trait.MAIN, image.reference(), image.at()));
    } else if (unit.product().isStateful()) {
      image
          .base()
          .ifPresent(
              it -> traits.add(new Trait(Trait.Kind.IMAGE, Trait.MAIN, it.written(), it.place())));
    }
    service
        .tree()
        .at("user")
        .filter(it -> !it.isNull())
        .ifPresent(it -> traits.add(new Trait(Trait.Kind.USER, "user", it.written(), it.place())));
    return new Traits(Traits.Holder.of(hasStorage, unit.technology()), traits);
  }

  private static boolean isReadOnly(Mount mount, ComposeService service) {
    return service.tree().itemsAt("volumes").stream()
        .filter(item -> item.place().equals(mount.at()))
        .anyMatch(
            item ->
                item.written().matches(".*:(\\w+,)*ro(,\\w+)*")
                    || item.at("read_only").flatMap(ConfigNode::flag).orElse(false));
  }
}
