package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.catalog.TechnologyLookup;
import godmode.detectors.deploy.charts.ChartServer;
import godmode.detectors.deploy.kubernetes.LabelSelector;
import godmode.detectors.deploy.kubernetes.ManifestStores;
import godmode.detectors.deploy.kubernetes.ManifestStores.DataMount;
import godmode.formats.ParsedRepository;
import godmode.formats.helm.ExternalChart;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.shell.Truth;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something on Kubernetes that may keep data on claims.
 *
 * @param name the name of its component
 * @param namespace empty if it is not known
 * @param objects the manifests, chart or overlay that deploy it
 * @param object the workload, the operator's resource or a claim; empty for a chart
 * @param chart the third-party chart that deploys it; empty for an object
 * @param claims the names of its claims; empty if the files do not show them
 */
record BackupSubject(
    String name,
    String namespace,
    KubernetesObjects objects,
    Optional<KubernetesObject> object,
    Optional<ExternalChart> chart,
    List<String> claims) {
  static List<BackupSubject> in(
      KubernetesObjects objects, ParsedRepository repository, TechnologyLookup catalog) {
    List<BackupSubject> subjects = new ArrayList<>();
    ManifestStores stores = new ManifestStores(objects, repository, catalog);
    for (KubernetesObject object : objects.objects()) {
      List<String> claims =
          stores.pods(object).stream()
              .flatMap(it -> it.mounts().stream())
              .flatMap(it -> claim(object, it).stream())
              .toList();
      // An object is a subject if it is an operator's resource for a store, or a workload that
      // mounts a claim.
      stores
          .operated(object)
          .map(ManifestStores.Operated::name)
          .or(() -> Optional.of(object.name()).filter(it -> !claims.isEmpty()))
          .ifPresent(
              name ->
                  subjects.add(
                      new BackupSubject(
                          name,
                          object.namespace(),
                          objects,
                          Optional.of(object),
                          Optional.empty(),
                          claims)));
    }
    // A claim that no workload here mounts is a subject of its own: a chart that is not in the
    // repository uses it, and it is often named after that chart.
    Set<String> mountedClaims =
        subjects.stream().flatMap(it -> it.claims().stream()).collect(Collectors.toSet());
    objects.objects().stream()
        .filter(it -> it.kind().equals(Claims.KIND) && !mountedClaims.contains(it.name()))
        .forEach(
            claim ->
                subjects.add(
                    new BackupSubject(
                        claim.name(),
                        claim.namespace(),
                        objects,
                        Optional.of(claim),
                        Optional.empty(),
                        List.of(claim.name()))));
    // "Absent" charts are not in the repository, and their parts are the subcharts that are
    // switched on.
    for (ExternalChart chart : objects.absent()) {
      List<ExternalChart> parts =
          ChartServer.of(chart, catalog).map(ChartServer::parts).orElse(List.of());
      for (ExternalChart chartOrPart : Stream.concat(Stream.of(chart), parts.stream()).toList()) {
        ChartServer.of(chartOrPart, catalog)
            .ifPresent(
                server ->
                    subjects.add(
                        new BackupSubject(
                            server.names().get(0),
                            objects.destination().namespace(),
                            objects,
                            Optional.empty(),
                            Optional.of(chartOrPart),
                            List.of())));
      }
    }
    return subjects;
  }

  private static Optional<String> claim(KubernetesObject workload, DataMount mount) {
    return mount
        .template()
        .flatMap(it -> it.text("metadata.name"))
        .map(name -> firstClaim(workload, name))
        .or(() -> mount.volume().flatMap(it -> it.text("persistentVolumeClaim.claimName")));
  }

  private static String firstClaim(KubernetesObject statefulSet, String template) {
    return template + "-" + statefulSet.deployedName() + "-0";
  }

  /** Those of its claims and claim templates that its unit declares. */
  List<ConfigNode> declaredClaims() {
    return Stream.concat(
            objects.objects().stream()
                .filter(
                    it ->
                        it.kind().equals(Claims.KIND)
                            && claims.contains(it.name())
                            && mayBeIn(it.namespace()))
                .map(KubernetesObject::root),
            object.stream()
                .flatMap(
                    workload ->
                        workload.root().below("spec.volumeClaimTemplates").stream()
                            .filter(
                                it ->
                                    claims.contains(
                                        firstClaim(
                                            workload, it.text("metadata.name").orElse(""))))))
        .toList();
  }

  /** The values under a key, at any depth of its spec or of the values of its chart. */
  List<ConfigNode> settings(String key) {
    return Stream.concat(
            object.flatMap(it -> it.root().at("spec")).stream(),
            chart.stream().flatMap(it -> it.values().stream()))
        .flatMap(it -> anywhere(it, key))
        .toList();
  }

  static Stream<ConfigNode> anywhere(ConfigNode node, String key) {
    return Stream.concat(
        node.at(key).stream(),
        Stream.concat(node.entries().stream().map(ConfigNode.Entry::value), node.items().stream())
            .flatMap(it -> anywhere(it, key)));
  }

  /** The names that its pods give to the volumes of its claims. */
  List<String> volumeNames() {
    return Stream.concat(
            object.flatMap(PodSpecs::of).stream()
                .flatMap(it -> it.below("volumes").stream())
                .filter(
                    it -> claims.contains(it.text("persistentVolumeClaim.claimName").orElse(""))),
            object.stream()
                .flatMap(it -> it.root().below("spec.volumeClaimTemplates.metadata").stream()))
        .flatMap(it -> it.text("name").stream())
        .toList();
  }

  /** Whether one of these label selectors picks it; without selectors, everything is picked. */
  Truth isPickedBy(List<ConfigNode> selectors, boolean countsPods) {
    if (selectors.isEmpty()) {
      return Truth.YES;
    }
    Stream<Optional<ConfigNode>> ofPods =
        object.stream()
            // A StatefulSet copies the labels of its selector to its claims.
            .filter(it -> countsPods || it.root().get("spec.volumeClaimTemplates").isPresent())
            .map(
                it -> countsPods ? PodSpecs.labels(it) : it.root().get("spec.selector.matchLabels"))
            .filter(Optional::isPresent);
    List<Map<String, String>> labels =
        Stream.concat(ofPods, declaredClaims().stream().map(it -> it.get("metadata.labels")))
            .map(it -> it.<Map<String, String>>map(KubernetesObject::texts).orElse(Map.of()))
            .toList();
    if (selectors.stream()
        .anyMatch(selector -> labels.stream().anyMatch(it -> LabelSelector.picks(selector, it)))) {
      return Truth.YES;
    }
    boolean hasUnknownPods = countsPods && object.flatMap(PodSpecs::labels).isEmpty();
    return labels.isEmpty() || hasUnknownPods ? Truth.UNKNOWN : Truth.NO;
  }

  boolean hasKnownNamespace() {
    return !namespace.isEmpty() && !CanonicalValues.isExpression(namespace);
  }

  /** Whether another object can be in its namespace. */
  boolean mayBeIn(String otherNamespace) {
    // A namespace that is not written, or that is a variable, may be any.
    return namespace.equals(otherNamespace)
        || !hasKnownNamespace()
        || otherNamespace.isEmpty()
        || CanonicalValues.isExpression(otherNamespace);
  }
}
