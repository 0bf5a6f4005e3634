package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.PublishedPort;
import godmode.core.evidence.Wiring;
import godmode.detectors.Detector;
import godmode.detectors.app.host.PublishedRoute;
import godmode.detectors.deploy.unit.FunctionNames;
import godmode.detectors.server.role.ProductFromNames;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports routes, open ports, tunnels and schedules as the entries of a cluster. */
@AutoService(Detector.class)
public final class EntryDetector implements Detector {

  /** Finds {@code proxy_pass http://api} in an nginx snippet; group 1 is the host. */
  private static final Pattern SNIPPET_TARGET =
      Pattern.compile("\\bproxy_pass\\s+https?://([\\w.-]+)");

  @Override
  public String id() {
    return "kubernetes-entries";
  }

  @Override
  public void detect(ParsedRepository repository, TechnologyLookup catalog, EvidenceSink sink) {
    for (KubernetesObjects objects : repository.of(KubernetesObjects.class)) {
      ObjectReferenceResolver references =
          ObjectReferenceResolver.around(objects, repository, catalog);
      EvidenceSink.Scoped out = sink.of(id(), objects.source());
      for (KubernetesObject object : objects.objects()) {
        List<PublishedRoute> routes = withSnippets(object, PublishedRoute.in(object));
        // A VirtualService without a gateway routes only inside the mesh.
        if (!routes.isEmpty()
            && (!object.kind().equals("VirtualService") || ServiceDetector.hasGateway(object))) {
          publish(object, routes, objects, repository, references, catalog, out);
        } else if (object.kind().equals("Service")) {
          reportPublishedPort(object, references, out);
        } else if (object.kind().equals("CronJob")) {
          references.workload(object).ifPresent(job -> reportSchedule(job, out));
        }
      }
      for (RouteInValues valuesRoute : RouteInValues.in(objects, references, catalog)) {
        publish(
            valuesRoute.object(),
            valuesRoute.routes(),
            objects,
            repository,
            references,
            catalog,
            out);
      }
      for (Tunnel tunnel : Tunnel.of(objects, references)) {
        tunnel.part().ifPresent(part -> out.inferred(new Claim.WiringSeen(part), tunnel.at()));
        tunnel.routes().stream()
            // A tunnel to an ingress controller is reported with the routes of that controller.
            .filter(
                route ->
                    references
                        .technology(references.name(route.backend()), catalog)
                        .filter(IngressControllers::isController)
                        .isEmpty())
            .forEach(it -> state(it, List.of(tunnel.name()), List.of(), references, catalog, out));
      }
    }
  }

  /** An nginx snippet can send some requests of its Ingress to another Service. */
  private static List<PublishedRoute> withSnippets(
      KubernetesObject ingress, List<PublishedRoute> routes) {
    List<PublishedRoute> allRoutes = new ArrayList<>(routes);
    for (ConfigNode snippet :
        ingress.root().get("metadata.annotations").stream()
            .flatMap(it -> it.entries().stream())
            .filter(it -> it.key().startsWith("nginx.") && it.key().endsWith("-snippet"))
            .map(ConfigNode.Entry::value)
            .toList()) {
      for (String host :
          SNIPPET_TARGET
              .matcher(snippet.written())
              .results()
              .map(it -> it.group(1))
              .distinct()
              .toList()) {
        routes.stream()
            .limit(1)
            .forEach(
                firstRoute ->
                    allRoutes.add(
                        new PublishedRoute(
                            firstRoute.host(), firstRoute.path(), host, snippet.place())));
      }
    }
    return allRoutes;
  }

  private static void reportPublishedPort(
      KubernetesObject service, ObjectReferenceResolver references, EvidenceSink.Scoped out) {
    if (service.root().text("spec.type").orElse("").matches("LoadBalancer|NodePort")) {
      int portNumber =
          service.root().below("spec.ports").stream()
              .flatMap(it -> it.at("port").flatMap(ConfigNode::number).stream())
              .findFirst()
              .orElse(0L)
              .intValue();
      references
          .behind(service)
          .map(it -> new PublishedPort(it.name(), portNumber))
          .ifPresent(it -> out.stated(new Claim.WiringSeen(it), service.at()));
    }
  }

  private static void publish(
      KubernetesObject object,
      List<PublishedRoute> routes,
      KubernetesObjects objects,
      ParsedRepository repository,
      ObjectReferenceResolver references,
      TechnologyLookup catalog,
      EvidenceSink.Scoped out) {
    List<String> proxy =
        new IngressControllers(objects, repository, catalog, out).serving(object).stream().toList();
    for (PublishedRoute route : routes) {
      Stream<String> tunnel =
          Tunnel.in(objects.environment(), repository, catalog).stream()
              .filter(
                  candidate ->
                      proxy.stream()
                          .anyMatch(name -> candidate.carries(route.host(), name, references)))
              .map(Tunnel::name)
              .limit(1);
      state(
          route,
          Stream.concat(tunnel, proxy.stream()).toList(),
          Gatekeepers.of(object, route, references),
          references,
          catalog,
          out);
    }
  }

  private static void state(
      PublishedRoute route,
      List<String> through,
      List<String> gatekeepers,
      ObjectReferenceResolver references,
      TechnologyLookup catalog,
      EvidenceSink.Scoped out) {
    String service = references.name(route.backend());
    Optional<Technology> product = references.technology(service, catalog);
    references
        .target(service)
        .map(Workload::name)
        .or(() -> product.map(unused -> service))
        // A route to infrastructure, such as a dashboard or a store, is no function for users.
        .filter(
            unused ->
                product.map(Technology::type).filter(FunctionNames::isInfrastructure).isEmpty())
        .map(
            handler ->
                new Wiring.Entry(
                    route.function(handler),
                    Wiring.EntryKind.PUBLIC,
                    handler,
                    through,
                    gatekeepers.stream().filter(it -> !it.equals(handler)).toList()))
        .filter(entry -> !FunctionNames.isOperational(entry.function()))
        .ifPresent(entry -> out.stated(new Claim.WiringSeen(entry), route.at()));
  }

  /**
   * Reports a CronJob as an entry, unless it is suspended or does maintenance, as a job with the
   * image of a database client does.
   */
  private static void reportSchedule(Workload job, EvidenceSink.Scoped out) {
    boolean isSuspended =
        job.object().root().get("spec.suspend").flatMap(ConfigNode::flag).orElse(false);
    String words =
        job.name()
            + " "
            + ProductFromNames.imageName(job.image())
            + " "
            + String.join(" ", job.words());
    if (!isSuspended
        && !FunctionNames.isMaintenance(words)
        && job.technology().filter(it -> FunctionNames.isInfrastructure(it.type())).isEmpty()) {
      Wiring entry = new Wiring.Entry(job.name(), Wiring.EntryKind.SCHEDULE, job.name(), List.of());
      out.stated(new Claim.WiringSeen(entry), job.object().at());
    }
  }
}
