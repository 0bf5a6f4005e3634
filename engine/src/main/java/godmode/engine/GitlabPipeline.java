package godmode.engine;

import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An existing {@code .gitlab-ci.yml}, and how to add a job without invalidating it. */
final class GitlabPipeline {
  static final String FILE = ".gitlab-ci.yml";

  /** One of the stages that GitLab defines if the pipeline lists none. */
  static final String DEFAULT_STAGE = "test";

  private static final Pattern CHECKING =
      Pattern.compile("(?i).*(test|lint|check|verif|valid|quality|analy).*");

  private final ConfigNode root;
  private final boolean parsed;

  GitlabPipeline(String text) {
    // A header document with 'spec:' may precede the pipeline.
    List<ConfigNode> documents = YamlReader.read(SourceLocation.startOf(FILE), text).roots();
    this.parsed = !documents.isEmpty();
    this.root =
        parsed
            ? documents.get(documents.size() - 1)
            : ConfigNode.mapping(SourceLocation.startOf(FILE), List.of());
  }

  /** A stage that the pipeline is known to have; GitLab rejects a job in any other. */
  Optional<String> stage() {
    if (parsed && root.at("stages").isEmpty() && !hasIncludes()) {
      return Optional.of(DEFAULT_STAGE);
    }
    // A pipeline whose only job is in .pre or .post does not run.
    List<String> stages = stages().filter(stage -> !stage.startsWith(".")).toList();
    return Stream.of(
            stages.stream().filter(DEFAULT_STAGE::equals),
            stages.stream().filter(CHECKING.asMatchPredicate()),
            stages.stream())
        .flatMap(candidates -> candidates)
        .findFirst();
  }

  /** The listed stages; if an included file lists them, those that jobs use. */
  private Stream<String> stages() {
    return root.at("stages")
        .map(GitlabPipeline::scalars)
        .orElseGet(
            () ->
                root.entries().stream()
                    .filter(job -> !job.key().startsWith(".") && !job.key().equals("variables"))
                    .flatMap(job -> job.value().text("stage").stream()));
  }

  /** Whether there is an {@code include} key, which a second one would replace. */
  boolean hasIncludes() {
    return root.at("include").isPresent();
  }

  boolean includes(String path) {
    return root.at("include").stream()
        .flatMap(GitlabPipeline::scalars)
        .anyMatch(included -> included.equals(path) || included.equals("/" + path));
  }

  private static Stream<String> scalars(ConfigNode node) {
    return Stream.concat(
        node.text().stream(),
        Stream.concat(node.items().stream(), node.entries().stream().map(ConfigNode.Entry::value))
            .flatMap(GitlabPipeline::scalars));
  }
}
