package godmode.detectors.deploy.kubernetes;

import godmode.detectors.app.address.AddressParser;
import godmode.detectors.app.host.PublishedRoute;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the workloads that an ingress controller asks whether a request may pass. */
final class Gatekeepers {
  /** How deep chains of Traefik middlewares are followed; they may form a cycle. */
  private static final int MAX_CHAIN_DEPTH = 3;

  private Gatekeepers() {}

  /** Returns the gatekeepers of one route of an Ingress or a Traefik IngressRoute. */
  static List<String> of(
      KubernetesObject object, PublishedRoute route, ObjectReferenceResolver references) {
    Stream<String> traefikAuthUrls =
        Stream.concat(ofRule(object, route, references), ofAnnotation(object, references))
            .flatMap(it -> addresses(it, references, MAX_CHAIN_DEPTH));
    return Stream.concat(
            annotation(object, "nginx.ingress.kubernetes.io/auth-url").stream(), traefikAuthUrls)
        .flatMap(url -> AddressParser.in(url).stream().limit(1))
        .flatMap(address -> references.target(references.name(address.host())).stream())
        .map(Workload::name)
        .distinct()
        .toList();
  }

  private static Stream<KubernetesObject> ofRule(
      KubernetesObject object, PublishedRoute route, ObjectReferenceResolver references) {
    return items(object.root(), "spec.routes")
        .filter(
            rule ->
                items(rule, "services")
                    .flatMap(it -> it.at("name").stream())
                    .anyMatch(it -> it.place().equals(route.at())))
        .flatMap(rule -> middlewares(rule, "middlewares", references));
  }

  /** An Ingress names a middleware as {@code NAMESPACE-NAME@kubernetescrd}. */
  private static Stream<KubernetesObject> ofAnnotation(
      KubernetesObject ingress, ObjectReferenceResolver references) {
    return annotation(ingress, "traefik.ingress.kubernetes.io/router.middlewares").stream()
        .flatMap(it -> Stream.of(it.split(",", -1)))
        .map(it -> it.strip().replace("@kubernetescrd", ""))
        .flatMap(
            name ->
                references.everywhere("Middleware").stream()
                    .filter(it -> name.equals(it.namespace() + "-" + it.name()))
                    .limit(1));
  }

  private static Stream<KubernetesObject> middlewares(
      ConfigNode owner, String path, ObjectReferenceResolver references) {
    return items(owner, path)
        .flatMap(
            reference ->
                reference
                    .text("namespace")
                    .map(references::in)
                    .orElse(references)
                    .find("Middleware", reference.text("name").orElse(""))
                    .stream());
  }

  private static Stream<String> addresses(
      KubernetesObject middleware, ObjectReferenceResolver references, int depth) {
    return depth == 0
        ? Stream.empty()
        : Stream.concat(
            middleware.root().text("spec.forwardAuth.address").stream(),
            middlewares(middleware.root(), "spec.chain.middlewares", references)
                .flatMap(it -> addresses(it, references, depth - 1)));
  }

  private static Optional<String> annotation(KubernetesObject object, String key) {
    return object
        .root()
        .get("metadata.annotations")
        .flatMap(it -> it.at(key))
        .flatMap(ConfigNode::text);
  }

  private static Stream<ConfigNode> items(ConfigNode owner, String path) {
    return owner.get(path).stream().flatMap(it -> it.items().stream());
  }
}
