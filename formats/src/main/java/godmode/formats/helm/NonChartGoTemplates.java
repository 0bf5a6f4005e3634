package godmode.formats.helm;

import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** YAML files that are Go templates without being part of a chart, as those of Helmfile. */
public final class NonChartGoTemplates {
  private NonChartGoTemplates() {}

  /**
   * The documents that a template renders to, at the lines of the template. What cannot be computed
   * is unresolved; a template that cannot be read has no documents.
   *
   * @param data what expressions see, by name: {@code Values}
   */
  public static List<ConfigNode> documents(String file, String text, Map<String, ConfigNode> data) {
    try {
      TemplateParser.Parsed parsed = TemplateParser.parse(text);
      Renderer renderer = new Renderer(new TreeMap<>(parsed.defined()), new AtomicLong());
      Map<String, Object> root = new TreeMap<>();
      data.forEach((name, value) -> root.put(name, TemplateValueOperations.of(value)));
      return new RenderedYamlParser(file, renderer.render(parsed.nodes(), root)).documents();
    } catch (InvalidTemplateException e) {
      return List.of();
    }
  }
}
