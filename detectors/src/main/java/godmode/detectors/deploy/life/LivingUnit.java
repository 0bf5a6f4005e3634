package godmode.detectors.deploy.life;

import godmode.core.assembly.evidence.ObservedValue;
import godmode.core.facts.catalog.TechnologyLookup;
import godmode.core.facts.fact.Attributes;
import godmode.detectors.deploy.common.UnitGroups;
import godmode.detectors.deploy.limits.UnitImage;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.detectors.deploy.unit.Mount;
import godmode.detectors.deploy.unit.UnitGroup;
import godmode.formats.ParsedRepository;
import godmode.formats.docker.Dockerfile;
import godmode.formats.docker.DockerfileReader;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A unit with everything that a question about its life may need. */
record LivingUnit(DeployedUnit unit, UnitGroup group, UnitImage image, TechnologyLookup catalog) {

  /** The units of all platforms that do any work, including jobs. */
  static List<LivingUnit> all(ParsedRepository repository, TechnologyLookup catalog) {
    return repository.derived(
        LivingUnit.class,
        () ->
            UnitGroups.of(repository, catalog).stream()
                .flatMap(
                    group ->
                        group.units().stream()
                            .map(
                                unit ->
                                    new LivingUnit(
                                        unit,
                                        group,
                                        UnitImage.of(
                                            unit, /* isSidecar= */ false, repository, catalog),
                                        catalog)))
                .filter(LivingUnit::works)
                .toList());
  }

  private boolean works() {
    return unit.count().filter(it -> it.value() == 0).isEmpty() && !new StartChain(this).isIdle();
  }

  String name() {
    return unit.name();
  }

  ParsedRepository repository() {
    return image.repository();
  }

  /** The stage of its Dockerfile that it runs, if that is in the repository. */
  Optional<Dockerfile> dockerfile() {
    Optional<String> target = field("build.target").map(ConfigNode::written);
    return target.isEmpty()
        ? image.dockerfile()
        : image
            .dockerfile()
            .flatMap(it -> repository().snapshot().file(it.file()))
            .map(it -> DockerfileReader.read(it, target, Map.of()));
  }

  /** Whether no other Dockerfile of its module could be the one that builds its image. */
  boolean isImageKnown() {
    return unit.image().isBuilt()
        || image.dockerfile().stream()
            .allMatch(
                own ->
                    image.files().stream()
                        .filter(
                            it ->
                                it.name().contains("Dockerfile")
                                    && !it.name().matches(".*(dev|test|local).*"))
                        .allMatch(it -> it.path().equals(own.file())));
  }

  /**
   * The named volumes that Docker creates for it, and fills from the image while they are empty.
   */
  Stream<Mount> dockerVolumes() {
    return unit.mounts().stream()
        .filter(it -> group.platform().equals("compose") && it.nodeFolder().isPresent());
  }

  /** The public image that it runs, or is built from. */
  DeployedUnit.Image baseImage() {
    return dockerfile()
        .flatMap(Dockerfile::base)
        .map(it -> new DeployedUnit.Image(it.written(), it.place(), /* isBuilt= */ false))
        .orElse(unit.image());
  }

  /** Whether several instances run, or can run under an autoscaler. */
  boolean isReplicated() {
    return unit.count().filter(it -> it.value() > 1).isPresent() || autoscaler().isPresent();
  }

  /** The name of the Kubernetes object that decides how many instances run. */
  Optional<ObservedValue<?>> autoscaler() {
    return unit.orchestration().count().details().stream()
        .filter(it -> it.attribute().equals(Attributes.AUTOSCALED_BY))
        .findFirst();
  }

  /** Its settings, and the variables of its Dockerfile that they leave in place. */
  List<RawSetting> variables() {
    Map<String, RawSetting> byName = new LinkedHashMap<>();
    unit.settings().stream()
        .filter(it -> !it.isUnseen())
        .forEach(it -> byName.putIfAbsent(it.key(), it));
    // A variable that is imported from elsewhere may replace that of the image.
    dockerfile()
        .filter(unused -> !hasUnseenVariables())
        .ifPresent(
            file ->
                file.environment()
                    .forEach(
                        (name, value) ->
                            byName.putIfAbsent(
                                name, new RawSetting(name, value.written(), value.place()))));
    return List.copyOf(byName.values());
  }

  boolean hasUnseenVariables() {
    return !unit.variables().isComplete()
        || unit.settings().stream().anyMatch(RawSetting::isUnseen);
  }

  /** A field of its Compose service, or of its container in a pod. */
  Optional<ConfigNode> field(String path) {
    return unit.declaration().container().get(path);
  }
}
