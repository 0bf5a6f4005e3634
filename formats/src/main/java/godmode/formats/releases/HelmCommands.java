package godmode.formats.releases;

import godmode.core.evidence.Environment;
import godmode.core.fact.SourceLocation;
import godmode.formats.RepositoryPath;
import godmode.formats.helm.ChartName;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds charts installed by commands such as {@code helm upgrade --install NAME repo/chart -f
 * values.yaml} in scripts, Makefiles, CI files and documentation. Single values override values
 * files regardless of argument order.
 */
final class HelmCommands {
  private static final Pattern COMMAND =
      Pattern.compile(
          "\\bhelm3?(?:\\s+--?[\\w-]+(?:[= ][^\\s-]\\S*)?)*\\s+(upgrade|install|template)\\b"
              + "((?:\\\\\\r?\\n|`\\r?\\n|[^\\n;&|`])*+)");

  private static final Pattern REPOSITORY =
      Pattern.compile(
          "\\bhelm3?\\s+repo\\s+add\\s+(?:--\\S+\\s+)*([\\w.-]+)\\s+[\"']?([^\\s\"']+)");

  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?m)^\\s*(?:export\\s+|readonly\\s+|local\\s+|-\\s+)?([A-Za-z_]\\w*)\\s*(?:[:?]?=|:\\s)\\s*"
              + "[\"']?([\\w./:@+-]+)[\"']?\\s*(?:#.*)?$");

  private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|\\((\\w+)\\)|(\\w+))");

  private static final Pattern WORD =
      Pattern.compile("(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*'|\\\\.|[^\\s\"'\\\\])++");

  /** The value options in Helm's order of precedence, lowest first. All override files. */
  private static final List<String> SETTERS =
      List.of("--set-json", "--set", "--set-string", "--set-file", "--set-literal");

  /** Options without a value. */
  private static final Set<String> SWITCHES =
      Set.of(
          "--install",
          "-i",
          "--wait",
          "--wait-for-jobs",
          "--atomic",
          "--create-namespace",
          "--debug",
          "--dry-run",
          "--force",
          "--devel",
          "--reuse-values",
          "--reset-values",
          "--cleanup-on-fail",
          "--dependency-update",
          "--skip-crds",
          "--include-crds",
          "--generate-name",
          "-g",
          "--no-hooks",
          "--replace",
          "--verify",
          "--render-subchart-notes",
          "--insecure-skip-tls-verify",
          "--plain-http",
          "--pass-credentials",
          "--disable-openapi-validation",
          "--hide-notes",
          "--take-ownership",
          "--skip-tests",
          "--rollback-on-failure",
          "--server-side");

  private final String file;
  private final String text;
  private final int[] lineStarts;
  private final ReferenceResolver around;
  private final Map<String, String> repositories = new HashMap<>();
  private final Map<String, Optional<String>> variables = new HashMap<>();

  private HelmCommands(String file, String text, ReferenceResolver around) {
    this.file = file;
    this.text = text;
    IntStream.Builder starts = IntStream.builder().add(0);
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
      starts.add(end + 1);
    }
    this.lineStarts = starts.build().toArray();
    this.around = around;
  }

  /**
   * One for each command that names a chart which is not a folder here.
   *
   * @param vendored the charts that another file downloads, by target folder
   */
  static List<ChartReference> in(
      String file, String text, ReferenceResolver around, Map<String, ChartName> vendored) {
    List<MatchResult> written = helmCommands(COMMAND, text);
    if (written.isEmpty()) {
      return List.of();
    }
    HelmCommands commands = new HelmCommands(file, text, around);
    helmCommands(REPOSITORY, text)
        .forEach(add -> commands.repositories.put(add.group(1), add.group(2)));
    if (written.stream().anyMatch(command -> command.group(2).contains("$"))) {
      commands.readVariables();
    }
    return written.stream().flatMap(command -> commands.read(command, vendored).stream()).toList();
  }

  /** Tries a pattern only where "helm" stands, because READMEs of charts are long. */
  private static List<MatchResult> helmCommands(Pattern pattern, String text) {
    List<MatchResult> found = new ArrayList<>();
    Matcher command = pattern.matcher(text).useTransparentBounds(true);
    for (int at = text.indexOf("helm"); at >= 0; at = text.indexOf("helm", at + 1)) {
      if (command.region(at, text.length()).lookingAt()) {
        found.add(command.toMatchResult());
        at = command.end() - 1;
      }
    }
    return found;
  }

  private void readVariables() {
    Matcher assignment = ASSIGNMENT.matcher(text);
    while (assignment.find()) {
      Optional<String> value = Optional.of(assignment.group(2));
      // A variable with two values may have either.
      variables.merge(
          assignment.group(1), value, (old, now) -> old.equals(now) ? old : Optional.empty());
    }
  }

  private String filled(String word) {
    Matcher variable = VARIABLE.matcher(word);
    StringBuilder filled = new StringBuilder();
    while (variable.find()) {
      String name =
          variable.group(1) != null
              ? variable.group(1)
              : variable.group(2) != null ? variable.group(2) : variable.group(3);
      String value = variables.getOrDefault(name, Optional.empty()).orElse(variable.group());
      variable.appendReplacement(filled, Matcher.quoteReplacement(value));
    }
    return variable.appendTail(filled).toString();
  }

  private record Option(String name, String value, SourceLocation at) {}

  private Optional<ChartReference> read(MatchResult command, Map<String, ChartName> vendored) {
    List<String> plain = new ArrayList<>();
    List<Option> options = new ArrayList<>();
    Matcher word = WORD.matcher(text).region(command.start(2), command.end(2));
    String open = "";
    SourceLocation chartAt = place(command.start());
    while (word.find()) {
      String one = filled(unquoted(word.group()));
      SourceLocation at = place(word.start());
      if (one.isBlank() || one.equals("\\") || one.equals("`")) {
        continue;
      }
      if (!open.isEmpty()) {
        options.add(new Option(open, one, at));
        open = "";
      } else if (one.startsWith("-")) {
        int equals = one.indexOf('=');
        if (equals > 0) {
          options.add(new Option(one.substring(0, equals), one.substring(equals + 1), at));
        } else if (!SWITCHES.contains(one)) {
          open = one;
        }
      } else {
        plain.add(one);
        chartAt = at;
      }
    }
    return reference(plain, options, chartAt, vendored);
  }

  private Optional<ChartReference> reference(
      List<String> plain,
      List<Option> options,
      SourceLocation at,
      Map<String, ChartName> vendored) {
    if (plain.isEmpty()) {
      return Optional.empty();
    }
    // Without a name, Helm generates one.
    String written = plain.get(Math.min(1, plain.size() - 1));
    String release = plain.size() > 1 && !plain.get(0).contains("$") ? plain.get(0) : "";
    Optional<String> address = value(options, "--repo");
    Optional<ChartName> chart =
        vendored(written, vendored).or(() -> named(written, address, value(options, "--version")));
    if (chart.isEmpty()) {
      return Optional.empty();
    }
    ValueLayers values = new ValueLayers(around, RepositoryPath.folder(file));
    for (Option option : options) {
      if (option.name().equals("-f") || option.name().equals("--values")) {
        for (String path : option.value().split(",", -1)) {
          values.file(path, option.at());
        }
      }
    }
    for (String setter : SETTERS) {
      for (Option option : options) {
        if (option.name().equals(setter)) {
          values.set(ConfigNode.scalar(option.at(), option.value(), false));
        }
      }
    }
    return Optional.of(
        new ChartReference(
            chart, Optional.empty(), release, values.strongestFirst(), Environment.DEFAULT, at));
  }

  private static Optional<String> value(List<Option> options, String name) {
    return options.stream()
        .filter(option -> option.name().equals(name))
        .map(Option::value)
        .filter(value -> !value.contains("$"))
        .findFirst();
  }

  private Optional<ChartName> vendored(String written, Map<String, ChartName> vendored) {
    return RepositoryPath.resolve(RepositoryPath.folder(file), written)
        .flatMap(folder -> Optional.ofNullable(vendored.get(folder)))
        .or(() -> Optional.ofNullable(vendored.get(written.replaceFirst("^\\./", ""))));
  }

  private Optional<ChartName> named(
      String written, Optional<String> address, Optional<String> version) {
    boolean remote = written.matches("[\\w.-]+/[\\w.-]+|(oci|https?)://\\S+/[\\w.:@+-]+");
    if (!remote && (address.isEmpty() || !written.matches("[\\w-]+"))) {
      return Optional.empty();
    }
    if (written.contains("$") || written.startsWith(".")) {
      return Optional.empty();
    }
    ChartName plain = ChartName.of(written, address, version);
    Optional<String> known =
        plain.repository().flatMap(name -> Optional.ofNullable(repositories.get(name)));
    return Optional.of(
        known.isPresent() ? ChartName.of(plain.name(), known, plain.version()) : plain);
  }

  private static String unquoted(String word) {
    return word.replaceAll("^[\"'](.*)[\"']$", "$1").replace("\\\"", "\"");
  }

  private SourceLocation place(int offset) {
    int found = Arrays.binarySearch(lineStarts, offset);
    int line = found >= 0 ? found : -found - 2;
    return new SourceLocation(file, line + 1, offset - lineStarts[line] + 1);
  }
}
