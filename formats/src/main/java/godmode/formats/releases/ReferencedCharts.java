package godmode.formats.releases;

import godmode.core.evidence.Environment;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.formats.DeployablePathFilter;
import godmode.formats.FileTypes;
import godmode.formats.ParallelExecutor;
import godmode.formats.RepositoryPath;
import godmode.formats.helm.ChartName;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the charts that files refer to, except references in Kubernetes objects. */
public final class ReferencedCharts {
  private static final Pattern CI =
      Pattern.compile(
          "\\.github/(workflows|actions)/.*\\.ya?ml|\\.gitlab/.*\\.ya?ml|\\.circleci/config\\.yml"
              + "|(.*/)?(\\.gitlab-ci[^/]*|\\.travis|\\.drone|azure-pipelines[^/]*"
              + "|bitbucket-pipelines|cloudbuild[^/]*|buildspec[^/]*|\\.woodpecker[^/]*)\\.ya?ml");

  private static final Pattern INSTRUCTIONS =
      Pattern.compile("(?i)(.*/)?[^/]+\\.(md|adoc|txt)(\\.gotmpl)?");
  private static final Pattern YAML = Pattern.compile(".*\\.(?i:ya?ml)(\\.gotmpl)?");

  private static final Set<String> ENDINGS =
      Set.of(
          "yaml",
          "yml",
          "gotmpl",
          "sh",
          "bash",
          "zsh",
          "ps1",
          "cmd",
          "bat",
          "mk",
          "md",
          "adoc",
          "txt",
          "makefile",
          "gnumakefile",
          "justfile");

  /** Clusters that exist for one run of a script. */
  private static final Pattern TRIAL =
      Pattern.compile(
          "(?m)\\b(kind\\s+create|minikube\\s+start|k3d\\s+cluster|ct\\s+install"
              + "|helm/kind-action|setup-minikube|k3d-action|microk8s-action)\\b");

  private ReferencedCharts() {}

  /**
   * A chart and the file that asks for it.
   *
   * @param isAssumed whether the file only holds values that seem to be for the chart
   */
  public record Found(String file, ChartReference reference, boolean isAssumed) {}

  /** The charts that a Kubernetes object asks for. */
  public static List<ChartReference> of(
      ConfigNode object, String group, String kind, String file, ReferenceResolver references) {
    List<ChartReference> found = new ArrayList<>();
    for (ReleaseSyntax syntax : ReleaseSyntax.all()) {
      if (syntax.isKind(group, kind)) {
        for (TreePath.Match match : syntax.matches(object)) {
          syntax.reference(match, object, references, file).ifPresent(found::add);
        }
      }
    }
    return found;
  }

  /**
   * Those of all other files, in the order of the files.
   *
   * @param deployed whether a path is no test data or documentation
   */
  public static List<Found> in(
      RepositorySnapshot snapshot, Predicate<String> deployed, ReferenceResolver references) {
    List<Found> found = new ArrayList<>();
    Map<String, ChartName> vendored = VendoredCharts.in(snapshot.files());
    List<SourceFile> helmfiles = new ArrayList<>();
    List<SourceFile> candidates = new ArrayList<>();
    for (SourceFile file : snapshot.files()) {
      String path = file.path();
      if (isRead(path) && (isCi(path) || deployed.test(path) || ReleaseSyntax.isBuildFile(path))) {
        candidates.add(file);
      }
    }
    // This is the first time that source code is read from disk, so it is worth several threads.
    Iterator<Boolean> mentions =
        ParallelExecutor.onAllCores()
            .mapMany(candidates, ReferencedCharts::mentionsChart)
            .iterator();
    for (SourceFile file : candidates) {
      boolean mentionsChart = mentions.next();
      boolean ci = isCi(file.path());
      if (!ci && Helmfiles.isHelmfile(file)) {
        helmfiles.add(file);
      } else if (mentionsChart) {
        String text = file.text().orElse("");
        for (ChartReference reference : in(snapshot, file, text, ci, vendored, references)) {
          found.add(new Found(file.path(), reference, false));
        }
      }
    }
    found.addAll(Helmfiles.in(snapshot, helmfiles, references));
    found.addAll(TerraformReleases.in(snapshot, references));
    return found;
  }

  /** All CI files are YAML; testing that first spares the other files the pattern. */
  private static boolean isCi(String path) {
    return path.endsWith("ml") && CI.matcher(path).matches();
  }

  /** A quick test before parsing. "elm" finds both Helm and helm; in code, a chart is a diagram. */
  private static boolean mentionsChart(SourceFile file) {
    String text = file.text().orElse("");
    return text.contains("elm") || (!ReleaseSyntax.isCode(file.path()) && text.contains("chart"));
  }

  /** Whether a file may hold commands that deploy the system: a script, Makefile or CI file. */
  public static boolean isScript(String path) {
    return isRead(path)
        && !ReleaseSyntax.isCode(path)
        && !INSTRUCTIONS.matcher(path).matches()
        && (isCi(path) || DeployablePathFilter.isDeployed(path));
  }

  /** Decides by the file name's suffix, because this is called for every file. */
  private static boolean isRead(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return ENDINGS.contains(FileTypes.extension(name))
        || name.startsWith("Jenkinsfile")
        || ReleaseSyntax.isCode(path);
  }

  private static List<ChartReference> in(
      RepositorySnapshot snapshot,
      SourceFile file,
      String text,
      boolean ci,
      Map<String, ChartName> vendored,
      ReferenceResolver references) {
    String path = file.path();
    List<ChartReference> found = new ArrayList<>();
    List<ReleaseSyntax> forms =
        ReleaseSyntax.all().stream().filter(syntax -> syntax.isIn(path, text)).toList();
    if (YAML.matcher(path).matches()) {
      List<ConfigNode> roots = forms.isEmpty() ? List.of() : YamlReader.probe(file).roots();
      for (ReleaseSyntax syntax : forms) {
        for (ConfigNode root : roots) {
          syntax
              .matches(root)
              .forEach(one -> syntax.reference(one, root, references, path).ifPresent(found::add));
        }
      }
    } else {
      forms.forEach(
          syntax -> found.addAll(ChartReferencesInCode.in(syntax, path, text, references)));
    }
    boolean manifest = text.contains("apiVersion:") && text.contains("kind:") && !ci;
    if (!ReleaseSyntax.isCode(path) && text.contains("helm") && !manifest) {
      boolean told = INSTRUCTIONS.matcher(path).matches();
      boolean deploys = !told && !TRIAL.matcher(text).find();
      List<ChartReference> commands =
          HelmCommands.in(path, text, references, vendored, deploys).stream()
              .filter(one -> !told || hasOwnFile(one, path, snapshot))
              .toList();
      boolean isTrial = !commands.isEmpty() && TRIAL.matcher(text).find();
      commands.forEach(one -> found.add(isTrial ? one.in(Environment.TEST) : one));
    }
    return found;
  }

  /**
   * Commands in documentation are meant for others, unless they name a values file that exists for
   * that purpose.
   */
  private static boolean hasOwnFile(
      ChartReference reference, String path, RepositorySnapshot snapshot) {
    return reference.values().stream()
        .filter(ConfigNode::isMapping)
        .map(values -> values.place().file())
        .filter(file -> !file.equals(path))
        .map(RepositoryPath::folder)
        .anyMatch(folder -> snapshot.file(RepositoryPath.join(folder, "Chart.yaml")).isEmpty());
  }

  static ChartReference in(ChartReference found, Environment environment) {
    return found.in(environment);
  }

  /**
   * Files with values for charts that nothing refers to.
   *
   * @param candidate whether a file may be one: it is deployed, and neither read nor part of a
   *     chart
   */
  public static List<Found> assumed(RepositorySnapshot snapshot, Predicate<SourceFile> candidate) {
    List<Found> found = new ArrayList<>();
    for (SourceFile file : snapshot.files()) {
      if (YAML.matcher(file.path()).matches() && candidate.test(file)) {
        UnreferencedValuesFiles.chart(file)
            .ifPresent(
                chart ->
                    YamlReader.read(file).roots().stream()
                        .findFirst()
                        .filter(ConfigNode::isMapping)
                        .filter(root -> root.at("apiVersion").isEmpty())
                        .map(
                            root ->
                                new ChartReference(
                                    Optional.of(chart),
                                    Optional.empty(),
                                    "",
                                    "",
                                    List.of(root),
                                    Environment.DEFAULT,
                                    root.place()))
                        .ifPresent(one -> found.add(new Found(file.path(), one, true))));
      }
    }
    return found;
  }
}
