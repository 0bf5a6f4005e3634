package godmode.formats.kubernetes;

import godmode.core.evidence.SourceFile;
import godmode.formats.RepositoryPath;
import godmode.formats.releases.ReferenceResolver;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands an Argo CD ApplicationSet into one Application per list element and per matching file or
 * folder. Values that depend on a live cluster stay unresolved.
 */
final class ApplicationSets {
  private static final int APPLICATIONS_MAX = 200;

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{\\{-?\\s*\\.?([\\w.\\[\\]-]+)\\s*-?}}");

  private ApplicationSets() {}

  /** The Applications of a set, and any other object as it is. */
  static List<KubernetesObject> applications(KubernetesObject object, ReferenceResolver around) {
    if (!object.kind().equals("ApplicationSet") || !object.group().equals("argoproj.io")) {
      return List.of(object);
    }
    Optional<ConfigNode> template = object.root().get("spec.template");
    List<ConfigNode> generators =
        object.root().get("spec.generators").map(ConfigNode::items).orElse(List.of());
    List<Map<String, String>> all = new ArrayList<>();
    generators.forEach(generator -> all.addAll(parameters(generator, around)));
    if (all.isEmpty()) {
      all.add(Map.of());
    }
    List<KubernetesObject> applications = new ArrayList<>();
    if (template.isPresent()) {
      for (Map<String, String> one : all.subList(0, Math.min(all.size(), APPLICATIONS_MAX))) {
        ConfigNode filled = filled(template.get(), one);
        ConfigNode kind = ConfigNode.scalar(object.at(), "Application", true);
        ConfigNode api = ConfigNode.scalar(object.at(), object.apiVersion(), true);
        applications.add(
            KubernetesObject.of(
                ConfigTreeCopier.with(
                    ConfigTreeCopier.with(filled, "kind", kind), "apiVersion", api)));
      }
    }
    return applications;
  }

  private static List<Map<String, String>> parameters(
      ConfigNode generator, ReferenceResolver around) {
    List<Map<String, String>> found = new ArrayList<>();
    for (ConfigNode element : items(generator, "list.elements")) {
      Map<String, String> flat = new TreeMap<>();
      flatten("", element, flat);
      found.add(flat);
    }
    for (ConfigNode file : items(generator, "git.files")) {
      for (SourceFile one : around.files(file.text("path").orElse(""))) {
        Map<String, String> flat = folder(one.folder());
        flat.put("path.filename", one.name());
        around.values(one.path()).ifPresent(values -> flatten("", values, flat));
        found.add(flat);
      }
    }
    for (ConfigNode folder : items(generator, "git.directories")) {
      if (folder.at("exclude").flatMap(ConfigNode::flag).orElse(false)) {
        continue;
      }
      String path = folder.text("path").orElse("").replaceAll("/+$", "");
      around.files(path + "/**").stream()
          .map(file -> first(file.folder(), path))
          .distinct()
          .forEach(one -> found.add(folder(one)));
    }
    for (String both : List.of("matrix", "merge")) {
      List<Map<String, String>> product = List.of(Map.of());
      for (ConfigNode inner : items(generator, both + ".generators")) {
        product = product(product, parameters(inner, around));
      }
      found.addAll(product.equals(List.of(Map.of())) ? List.of() : product);
    }
    return found;
  }

  /** As many segments of a folder as a pattern has. */
  private static String first(String folder, String pattern) {
    String[] segments = folder.split("/", -1);
    int length = Math.min(segments.length, pattern.split("/", -1).length);
    return String.join("/", List.of(segments).subList(0, length));
  }

  private static List<Map<String, String>> product(
      List<Map<String, String>> one, List<Map<String, String>> other) {
    if (other.isEmpty()) {
      return one; // a generator that queries a cluster or a service
    }
    List<Map<String, String>> all = new ArrayList<>();
    for (Map<String, String> left : one) {
      for (Map<String, String> right : other) {
        if (all.size() < APPLICATIONS_MAX) {
          Map<String, String> together = new TreeMap<>(left);
          together.putAll(right);
          all.add(together);
        }
      }
    }
    return all;
  }

  private static Map<String, String> folder(String path) {
    Map<String, String> flat = new TreeMap<>();
    flat.put("path", path);
    flat.put("path.path", path);
    flat.put("path.basename", RepositoryPath.name(path));
    flat.put("path.basenameNormalized", RepositoryPath.name(path));
    String[] segments = path.split("/", -1);
    for (int i = 0; i < segments.length; i++) {
      flat.put("path[" + i + "]", segments[i]);
    }
    return flat;
  }

  private static void flatten(String start, ConfigNode value, Map<String, String> into) {
    value.text().ifPresent(text -> into.put(start, text));
    for (ConfigNode.Entry entry : value.entries()) {
      flatten(start.isEmpty() ? entry.key() : start + "." + entry.key(), entry.value(), into);
    }
  }

  private static List<ConfigNode> items(ConfigNode node, String path) {
    return node.get(path).map(ConfigNode::items).orElse(List.of());
  }

  private static ConfigNode filled(ConfigNode node, Map<String, String> parameters) {
    if (!node.isScalar()) {
      return ConfigTreeCopier.map(node, value -> filled(value, parameters));
    }
    if (!node.written().contains("{{")) {
      return node;
    }
    Matcher matcher = PLACEHOLDER.matcher(node.written());
    StringBuilder text = new StringBuilder();
    while (matcher.find()) {
      String value = parameters.getOrDefault(matcher.group(1), matcher.group());
      matcher.appendReplacement(text, Matcher.quoteReplacement(value));
    }
    // A text in quotes has its values in the next lines, too.
    return ConfigNode.scalar(node.place(), matcher.appendTail(text).toString(), node.quoted());
  }
}
