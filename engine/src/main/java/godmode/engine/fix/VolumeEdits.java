package godmode.engine.fix;

import static godmode.formats.edit.YamlSource.path;

import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.engine.fix.EditPlanner.Addition;
import godmode.engine.fix.Target.Site;
import godmode.formats.edit.EditRefused;
import godmode.formats.edit.EditedSnapshot;
import godmode.formats.edit.Literals;
import godmode.formats.edit.YamlSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a store a volume: a named one in Compose, a claim template in a StatefulSet. */
final class VolumeEdits {
  /** No file says how much data there will be, so the steps ask to check it. */
  private static final String SIZE = "10Gi";

  private VolumeEdits() {}

  /** The edits; empty where a switch such as {@code persistence.enabled} decides. */
  static List<Addition> of(Target target, EditedSnapshot files) {
    List<SourceLocation> places =
        target.sites().stream()
            .filter(it -> it.value().equals("false"))
            .map(Site::at)
            .distinct()
            .toList();
    if (places.stream().noneMatch(at -> isWorkload(files, at))) {
      return List.of();
    }
    String directory =
        target.sites(Attributes.DATA_DIRECTORY).stream()
            .map(Site::value)
            .filter(it -> it.matches("/[\\w./-]+"))
            .findFirst()
            .orElseThrow(() -> new EditRefused("the data directory is unknown"));
    requireOwnDirectory(directory);
    List<SourceLocation> images = target.sites(Attributes.VERSION).stream().map(Site::at).toList();
    return places.stream()
        .map(at -> new Addition(at, text -> add(YamlSource.at(text, at), at, directory, images)))
        .toList();
  }

  /** Whether the volume is written in a workload, not in the values of a chart or an operator. */
  static boolean isInWorkload(Target target, EditedSnapshot files) {
    try {
      return target.sites().stream().anyMatch(site -> isWorkload(files, site.at()));
    } catch (EditRefused unreadable) {
      return true;
    }
  }

  /** A volume in /tmp belongs to root, and one for a major version is lost with the next. */
  static void requireOwnDirectory(String directory) {
    if (directory.startsWith("/tmp/")) {
      throw new EditRefused("the server writes to /tmp; set its data directory first");
    }
    if (directory.matches("/var/lib/postgresql/\\d+/docker")) {
      throw new EditRefused("since PostgreSQL 18, the volume belongs at /var/lib/postgresql");
    }
  }

  private static boolean isWorkload(EditedSnapshot files, SourceLocation at) {
    if (!YamlSource.isYaml(at.file())) {
      return false;
    }
    YamlSource yaml = YamlSource.at(files.text(at.file()), at);
    return yaml.has(WorkloadEdits.POD)
        || WorkloadEdits.is(yaml, "Pod")
        || isService(yaml.pathAt(at));
  }

  private static boolean isService(List<String> path) {
    return path.size() > 1 && path.get(0).equals("services");
  }

  private static String add(
      YamlSource yaml, SourceLocation at, String directory, List<SourceLocation> images) {
    List<String> path = yaml.pathAt(at);
    if (isService(path)) {
      return namedVolume(yaml, path.subList(0, 2), directory).text();
    }
    WorkloadEdits.requirePlain(yaml, "a volume");
    if (!WorkloadEdits.is(yaml, "StatefulSet")) {
      throw new EditRefused("only a StatefulSet can give each pod a claim of its own");
    }
    List<List<String>> containers = yaml.items(path(WorkloadEdits.POD, "containers"));
    List<String> container =
        containers.stream()
            .filter(it -> containers.size() == 1 || hasImage(yaml, it, images))
            .findFirst()
            .orElseThrow(() -> new EditRefused("the container of the server is unknown"));
    return claim(yaml, container, directory).text();
  }

  private static boolean hasImage(
      YamlSource yaml, List<String> container, List<SourceLocation> images) {
    return images.stream()
        .filter(at -> at.file().equals(yaml.file()))
        .anyMatch(at -> yaml.pathAt(at).equals(path(container, "image")));
  }

  private static YamlSource namedVolume(YamlSource yaml, List<String> service, String directory) {
    if (yaml.has(path(service, "tmpfs"))) {
      throw new EditRefused(service.get(1) + " has a tmpfs, so its data may be meant to disappear");
    }
    if (yaml.scalar(path(service, "deploy", "replicas"))
        .filter(it -> !it.equals("1"))
        .isPresent()) {
      throw new EditRefused("the replicas of " + service.get(1) + " would share one volume");
    }
    List<String> declared = yaml.keys(path("volumes"));
    boolean underscores =
        service.get(1).contains("_") || declared.stream().anyMatch(it -> it.contains("_"));
    String name = service.get(1) + (underscores ? "_data" : "-data");
    if (declared.contains(name) && yaml.text().contains(name + ":/")) {
      throw new EditRefused("the volume " + name + " is already in use");
    }
    List<String> mounts = path(service, "volumes");
    Optional<List<String>> anonymous =
        yaml.items(mounts).stream()
            .filter(it -> yaml.scalar(it).equals(Optional.of(directory)))
            .findFirst();
    YamlSource mounted =
        yaml.set(anonymous.orElse(yaml.nextItem(mounts)), Literals.string(name + ":" + directory));
    boolean bare =
        declared.stream().anyMatch(it -> yaml.scalar(path("volumes", it)).equals(Optional.of("")));
    return declared.contains(name) ? mounted : mounted.set(path("volumes", name), bare ? "" : "{}");
  }

  /** Replaces the emptyDir at the directory, or mounts a claim that exists, or adds one. */
  private static YamlSource claim(YamlSource yaml, List<String> container, String directory) {
    List<String> mounts = path(container, "volumeMounts");
    List<String> claims = path("spec", "volumeClaimTemplates");
    if (!yaml.items(claims).isEmpty()) {
      throw new EditRefused("the StatefulSet has a claim template that may be meant for the data");
    }
    Optional<String> mounted =
        yaml.items(mounts).stream()
            .filter(
                it ->
                    yaml.scalar(path(it, "mountPath"))
                        .filter(at -> (directory + "/").startsWith(at.replaceFirst("/?$", "/")))
                        .isPresent())
            .flatMap(it -> yaml.scalar(path(it, "name")).stream())
            .findFirst();
    List<List<String>> volumes = yaml.items(path(WorkloadEdits.POD, "volumes"));
    List<String> taken =
        volumes.stream().flatMap(it -> yaml.scalar(path(it, "name")).stream()).toList();
    String name =
        mounted
            .or(
                () ->
                    Stream.of("data", "server-data").filter(it -> !taken.contains(it)).findFirst())
            .orElseThrow(() -> new EditRefused("the usual names for the volume are taken"));
    YamlSource edited = yaml;
    if (mounted.isEmpty()) {
      List<String> mount = yaml.nextItem(mounts);
      edited = yaml.set(path(mount, "name"), name).set(path(mount, "mountPath"), directory);
    } else if (taken.contains(name)) {
      List<String> volume = volumes.get(taken.indexOf(name));
      if (!yaml.has(path(volume, "emptyDir"))) {
        throw new EditRefused("the volume " + name + " is not an emptyDir");
      }
      edited = yaml.remove(volumes.size() == 1 ? path(WorkloadEdits.POD, "volumes") : volume);
    }
    // Several servers refuse a data directory with the lost+found of a new file system.
    for (List<String> mount : edited.items(mounts)) {
      if (edited.scalar(path(mount, "mountPath")).equals(Optional.of(directory))
          && !edited.has(path(mount, "subPath"))) {
        edited = edited.set(path(mount, "subPath"), "data");
      }
    }
    List<String> claim = path(claims, 0);
    return edited
        .set(path(claim, "metadata", "name"), name)
        .set(path(claim, "spec", "accessModes", 0), "ReadWriteOnce")
        .set(path(claim, "spec", "resources", "requests", "storage"), SIZE);
  }
}
