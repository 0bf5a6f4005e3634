package godmode.detectors.deploy.lifecycle;

import godmode.core.catalog.TechnologyLookup;
import godmode.detectors.deploy.charts.ChartServer;
import godmode.detectors.deploy.kubernetes.ManifestStores;
import godmode.detectors.deploy.kubernetes.ManifestStores.DataMount;
import godmode.formats.ParsedRepository;
import godmode.formats.helm.ExternalChart;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.ArrayList;
import java.util.List;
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
        // A StatefulSet names the claim of its first pod TEMPLATE-NAME-0.
        .map(name -> name + "-" + workload.deployedName() + "-0")
        .or(() -> mount.volume().flatMap(it -> it.text("persistentVolumeClaim.claimName")));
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
