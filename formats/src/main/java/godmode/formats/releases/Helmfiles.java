package godmode.formats.releases;

import godmode.core.evidence.Environment;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.RepositoryPath;
import godmode.formats.helm.NonChartGoTemplates;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the releases of a Helmfile. The file is a template, so it is rendered once per environment
 * with that environment's values.
 */
final class Helmfiles {
  private static final Pattern NAME =
      Pattern.compile(
          "(.*/)?(helmfile[^/]*\\.ya?ml(\\.gotmpl)?|helmfile\\.d/[^/]+\\.ya?ml(\\.gotmpl)?)");

  private static final int ENVIRONMENTS_MAX = 20;

  private final RepositorySnapshot snapshot;
  private final SourceFile file;
  private final ReferenceResolver around;
  private final ReleaseSyntax form;

  private Helmfiles(
      RepositorySnapshot snapshot, SourceFile file, ReferenceResolver around, ReleaseSyntax form) {
    this.snapshot = snapshot;
    this.file = file;
    this.around = around;
    this.form = form;
  }

  static boolean isHelmfile(String path) {
    return NAME.matcher(path).matches();
  }

  static List<ChartReference> in(
      RepositorySnapshot snapshot, SourceFile file, ReferenceResolver around, ReleaseSyntax form) {
    return new Helmfiles(snapshot, file, around, form).references();
  }

  private List<ChartReference> references() {
    ConfigNode all = root(ConfigTreeCopier.empty(SourceLocation.startOf(file.path())), "default");
    Map<String, ConfigNode> environments = environments(all);
    List<ChartReference> found = new ArrayList<>();
    if (environments.isEmpty()) {
      add(all, ConfigTreeCopier.empty(all.place()), Environment.DEFAULT, found);
    }
    environments.entrySet().stream()
        .limit(ENVIRONMENTS_MAX)
        .forEach(
            one -> {
              ConfigNode values = values(one.getValue());
              add(root(values, one.getKey()), values, Environment.named(one.getKey()), found);
            });
    return found;
  }

  /** All documents merged into one mapping. */
  private ConfigNode root(ConfigNode values, String environment) {
    ConfigNode root = ConfigTreeCopier.empty(SourceLocation.startOf(file.path()));
    for (ConfigNode document : documents(file, values, environment)) {
      if (document.isMapping()) {
        ConfigNode before = root;
        List<ConfigNode> releases = new ArrayList<>(items(before, "releases"));
        releases.addAll(items(document, "releases"));
        root =
            ConfigTreeCopier.with(
                ConfigTreeCopier.over(document, before),
                "releases",
                ConfigNode.sequence(document.place(), releases));
      }
    }
    return root;
  }

  private static List<ConfigNode> items(ConfigNode root, String key) {
    return root.at(key).map(ConfigNode::items).orElse(List.of());
  }

  private static List<ConfigNode> documents(
      SourceFile file, ConfigNode values, String environment) {
    SourceLocation at = values.place();
    ConfigNode world =
        ConfigNode.mapping(
            at,
            List.of(
                new ConfigNode.Entry("Name", at, ConfigNode.scalar(at, environment, true)),
                new ConfigNode.Entry("Values", at, values)));
    return NonChartGoTemplates.documents(
        file.path(),
        file.text().orElse(""),
        Map.of("Values", values, "StateValues", values, "Environment", world));
  }

  /** The values of each environment, here or in a file that this one builds on. */
  private Map<String, ConfigNode> environments(ConfigNode root) {
    Map<String, ConfigNode> found = new LinkedHashMap<>();
    for (ConfigNode base : items(root, "bases")) {
      RepositoryPath.resolve(file.folder(), base.written())
          .flatMap(snapshot::file)
          .ifPresent(
              other ->
                  documents(other, ConfigTreeCopier.empty(base.place()), "default").stream()
                      .flatMap(document -> document.at("environments").stream())
                      .flatMap(all -> all.entries().stream())
                      .forEach(one -> found.put(one.key(), one.value())));
    }
    root.at("environments").stream()
        .flatMap(all -> all.entries().stream())
        .forEach(one -> found.put(one.key(), one.value()));
    return found;
  }

  private ConfigNode values(ConfigNode environment) {
    ValueLayers layers = new ValueLayers(around, file.folder());
    environment.at("values").ifPresent(layers::add);
    ConfigNode all = ConfigTreeCopier.empty(environment.place());
    List<ConfigNode> strongestFirst = layers.strongestFirst();
    for (int i = strongestFirst.size() - 1; i >= 0; i--) {
      all =
          strongestFirst.get(i).isMapping()
              ? ConfigTreeCopier.over(strongestFirst.get(i), all)
              : all;
    }
    return all;
  }

  private void add(
      ConfigNode root, ConfigNode values, Environment environment, List<ChartReference> into) {
    for (TreePath.Match match : form.matches(root)) {
      boolean off =
          match
              .node()
              .text("condition")
              .flatMap(values::get)
              .flatMap(ConfigNode::flag)
              .filter(on -> !on)
              .isPresent();
      if (!off) {
        form.reference(match, root, new Rendered(values, environment.name()), file.path())
            .map(found -> in(found, environment))
            .ifPresent(into::add);
      }
    }
  }

  private static ChartReference in(ChartReference found, Environment environment) {
    return new ChartReference(
        found.chart(), found.folder(), found.release(), found.values(), environment, found.at());
  }

  /** Files of values may be templates, too. */
  private final class Rendered implements ReferenceResolver {
    private final ConfigNode values;
    private final String environment;

    Rendered(ConfigNode values, String environment) {
      this.values = values;
      this.environment = environment;
    }

    @Override
    public Optional<ConfigNode> values(String path) {
      Optional<SourceFile> template =
          snapshot
              .file(path)
              .filter(one -> one.text().filter(text -> text.contains("{{")).isPresent());
      return template.isPresent()
          ? documents(template.get(), values, environment).stream()
              .filter(ConfigNode::isMapping)
              .findFirst()
          : around.values(path);
    }

    @Override
    public Optional<ConfigNode> object(String kind, String name) {
      return around.object(kind, name);
    }

    @Override
    public List<SourceFile> files(String pattern) {
      return around.files(pattern);
    }
  }
}
