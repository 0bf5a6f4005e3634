package godmode.detectors.deploy.kubernetes;

import godmode.detectors.server.limits.LimitCatalog;
import godmode.detectors.server.limits.LimitedProgram;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.settings.RawSetting;
import godmode.formats.settings.RawSettingParser;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects what an Ingress, its backend and its controller say about the requests of a route. */
final class IngressSettings {
  private static final String BACKEND_CONFIG = "cloud.google.com/backend-config";

  private final KubernetesObjects objects;
  private final ParsedRepository repository;
  private final ObjectReferenceResolver references;

  IngressSettings(
      KubernetesObjects objects, ParsedRepository repository, ObjectReferenceResolver references) {
    this.objects = objects;
    this.repository = repository;
    this.references = references;
  }

  /**
   * The catalog's descriptions of the ingress controllers that its class names, or else the
   * prefixes of its annotations. A limited program is one whose timeouts and capacities the catalog
   * describes.
   */
  static List<LimitedProgram> controllers(KubernetesObject ingress) {
    List<RawSetting> annotations = annotations(ingress);
    Optional<String> ingressClass =
        ingress
            .root()
            .text("spec.ingressClassName")
            .or(
                () ->
                    annotations.stream()
                        .filter(it -> it.key().equals("kubernetes.io/ingress.class"))
                        .map(RawSetting::value)
                        .findFirst());
    // The controller of F5 has the class nginx too, so its prefix nginx.org is tried before the
    // class.
    List<String> annotationPrefixes =
        // The prefix of an annotation is the part before its slash, such as nginx.org.
        annotations.stream().map(it -> it.key().replaceFirst("/.*", "")).toList();
    return Stream.of(
            annotationPrefixes.stream().filter("nginx.org"::equals),
            ingressClass.stream().flatMap(it -> Stream.of(it.split("[-_./]", -1))),
            annotationPrefixes.stream())
        .flatMap(words -> words)
        .map(word -> LimitCatalog.shownBy(LimitCatalog.Sign.INGRESS_CLASS, word))
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Returns the settings for one backend of an Ingress, the strongest first. The controller's hints
   * in the catalog say where its own settings are.
   */
  List<RawSetting> of(KubernetesObject ingress, String backend, LimitedProgram controller) {
    List<RawSetting> settings = new ArrayList<>(annotations(ingress));
    references
        .find("Service", backend)
        .ifPresent(
            service -> {
              settings.addAll(annotations(service));
              settings.addAll(backendConfig(service));
            });
    // A chart value holds either a list of command-line options or a map of settings.
    for (ConfigNode values : chartValues(controller, "controller.values")) {
      settings.addAll(
          values.isSequence() ? RawSettingParser.ofArguments(values.items()) : entries(values));
    }
    for (String nameSuffix : controller.hints("controller.config-maps")) {
      references.everywhere("ConfigMap").stream()
          .filter(it -> it.name().endsWith(nameSuffix))
          .flatMap(it -> it.root().at("data").stream())
          .forEach(data -> settings.addAll(entries(data)));
    }
    // The members of a group share one load balancer, and any of them may set its attributes.
    for (String groupAnnotation : controller.hints("controller.group")) {
      for (RawSetting annotation : annotations(ingress)) {
        if (annotation.key().equals(groupAnnotation)) {
          references.everywhere("Ingress").stream()
              .map(IngressSettings::annotations)
              .filter(
                  otherAnnotations ->
                      otherAnnotations.stream()
                          .anyMatch(
                              it ->
                                  it.key().equals(groupAnnotation)
                                      && it.value().equals(annotation.value())))
              .forEach(settings::addAll);
        }
      }
    }
    return settings;
  }

  /** The values at the paths of a hint, in each release of the controller's chart. */
  List<ConfigNode> chartValues(LimitedProgram controller, String hint) {
    ExternalChartIndex charts =
        repository.shared(ExternalChartIndex.class, ExternalChartIndex::new);
    List<ConfigNode> values = new ArrayList<>();
    for (String chart : controller.hints("controller.chart")) {
      charts
          .named(ExternalChartIndex.keyOfChart(chart), objects.environment())
          .forEach(
              release ->
                  controller
                      .hints(hint)
                      .forEach(path -> release.value(path).ifPresent(values::add)));
    }
    return values;
  }

  private List<RawSetting> backendConfig(KubernetesObject service) {
    List<RawSetting> settings = new ArrayList<>();
    for (RawSetting annotation : annotations(service)) {
      if (annotation.key().endsWith(BACKEND_CONFIG)) {
        // The annotation holds JSON whose values name BackendConfigs; the file name only selects
        // the parser.
        RawSettingParser.ofFile("a.json", annotation.value(), annotation.at()).stream()
            .map(
                name ->
                    references
                        .find("BackendConfig", name.value())
                        .map(it -> RawSettingParser.ofTree(it.root()))
                        .orElse(
                            List.of(
                                RawSetting.unread(
                                    "its BackendConfig is missing", annotation.at()))))
            .forEach(settings::addAll);
      }
    }
    return settings;
  }

  static List<RawSetting> annotations(KubernetesObject object) {
    return object
        .root()
        .get("metadata.annotations")
        .map(IngressSettings::entries)
        .orElse(List.of());
  }

  /** Values that could not be rendered stay, so that they are unknown instead of absent. */
  static List<RawSetting> entries(ConfigNode mapping) {
    return mapping.entries().stream()
        .filter(it -> !it.value().isNull())
        .map(it -> new RawSetting(it.key(), it.value().written(), it.value().place()))
        .toList();
  }
}
