package godmode.detectors.deploy.limits;

import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.detectors.server.limits.LimitedProgram;
import godmode.formats.settings.Assignments;
import godmode.formats.settings.RawSetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of a server that its application starts in code. Any mention of a setting ends its
 * default: it then has the value of a plain assignment, or is unknown. It is a text search, because
 * a default holds only if no file mentions the setting, and because Rust and Elixir have no
 * grammar.
 *
 * @param start the first call that starts the server
 */
record CodeSettings(Optional<SourceLocation> start, List<RawSetting> settings) {
  private static final Pattern NOT_DEPLOYED =
      Pattern.compile(
          "(?i)(^|/)(tests?|__tests__|e2e|node_modules|examples?)/|\\.(test|spec|min|d)\\.");
  private static final Pattern COMMENT = Pattern.compile("\\s*+(//|/?\\*|# ).*");

  static CodeSettings of(
      LimitedProgram program, Collection<SourceFile> files, List<RawSetting> variables) {
    Optional<Pattern> starts = program.hint("code.starts").map(Pattern::compile);
    if (starts.isEmpty()) {
      return new CodeSettings(Optional.empty(), List.of());
    }
    List<String> endings = program.hints("code.endings");
    Pattern mention =
        Pattern.compile(
            "\\b("
                + String.join("|", program.hints("code.names"))
                + ")\\b(?=\\s*+[=:]\\s*+([^;,}]*+)|)");
    List<RawSetting> calls = new ArrayList<>();
    List<RawSetting> settings = new ArrayList<>();
    for (SourceFile file : files) {
      if (endings.stream().anyMatch(file.path()::endsWith)
          && !NOT_DEPLOYED.matcher(file.path()).find()) {
        calls.addAll(matches(file, starts.get()));
        matches(file, mention).forEach(it -> settings.add(Assignments.evaluated(it, variables)));
      }
    }
    boolean agree =
        settings.stream().map(it -> List.of(it.key(), it.value())).distinct().count()
            == settings.stream().map(RawSetting::key).distinct().count();
    return new CodeSettings(
        calls.stream().map(RawSetting::at).findFirst(),
        agree
            ? settings
            : settings.stream().map(it -> new RawSetting(it.key(), "", it.at())).toList());
  }

  /** A value without a comment, and without the brackets of the lists that end after it. */
  private static String value(String written) {
    return written
        .replaceFirst("(//|\\s# ).*", "")
        .strip()
        .replaceFirst("^(\\w+)[\\s\\])]+$", "$1");
  }

  /**
   * The first two groups of each distinct match in a line outside comments, as a key and its value.
   */
  private static List<RawSetting> matches(SourceFile file, Pattern pattern) {
    String text = file.text().orElse("");
    List<RawSetting> found = new ArrayList<>();
    List<String> lines = pattern.matcher(text).find() ? text.lines().toList() : List.of();
    for (int i = 0; i < lines.size(); i++) {
      Matcher match = pattern.matcher(lines.get(i));
      Set<String> seen = new HashSet<>();
      while (match.find() && !COMMENT.matcher(lines.get(i)).matches()) {
        if (!seen.add(match.group())) {
          continue;
        }
        boolean hasValue = match.groupCount() > 1 && match.group(2) != null;
        found.add(
            new RawSetting(
                match.groupCount() > 1 ? match.group(1) : "",
                hasValue ? value(match.group(2)) : "",
                new SourceLocation(file.path(), i + 1, match.start(hasValue ? 2 : 0) + 1)));
      }
    }
    return found;
  }
}
