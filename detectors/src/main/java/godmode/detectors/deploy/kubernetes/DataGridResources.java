package godmode.detectors.deploy.kubernetes;

import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.settings.RawSetting;
import godmode.formats.settings.RawSettingParser;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;

/** Reads the custom resources of data grids and their related resources. */
final class DataGridResources {
  private DataGridResources() {}

  /**
   * Reads the caches of an Infinispan cluster, which are separate resources that name the cluster.
   */
  static void infinispan(OperatorResource resource, ObjectReferenceResolver references) {

    List<RawSetting> cacheSettings = new ArrayList<>();
    for (KubernetesObject cache : references.all("Cache")) {
      cache
          .root()
          .at("spec")
          .filter(spec -> spec.text("clusterName").filter(resource.name()::equals).isPresent())
          .flatMap(spec -> spec.at("template"))
          .ifPresent(template -> cacheSettings.addAll(cache(template)));
    }
    resource.below(
        /* technology= */ "infinispan",
        /* keyPrefix= */ "infinispan.cacheContainer.caches",
        cacheSettings);
  }

  /**
   * Reads the template of one cache. It is XML, YAML or JSON, and lacks the enclosing elements of a
   * whole configuration.
   */
  private static List<RawSetting> cache(ConfigNode template) {
    String text = template.written();
    if (!text.stripLeading().startsWith("<")) {
      return RawSettingParser.ofFile("cache.yaml", text, template.textPlace());
    }
    return RawSettingParser.ofXml("<infinispan>" + text + "</infinispan>", template.textPlace());
  }

  /**
   * Reads Hazelcast's custom ConfigMap, which holds the settings that the resource has no field
   * for.
   */
  static void hazelcast(OperatorResource resource, ObjectReferenceResolver references) {

    resource
        .spec()
        .text("customConfigCmName")
        .flatMap(name -> references.find("ConfigMap", name))
        .flatMap(configMap -> configMap.root().get("data.hazelcast"))
        .ifPresent(
            file ->
                resource.below(
                    /* technology= */ "hazelcast",
                    /* keyPrefix= */ "hazelcast",
                    RawSettingParser.ofFile("hazelcast.yaml", file.written(), file.textPlace())));
  }
}
