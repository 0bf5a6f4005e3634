package godmode.formats.edit;

import static godmode.formats.edit.YamlSource.path;

import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes a switch that is on: its line, its variable, or its option in a command. */
public final class SettingRemover {
  private static final String ON = "(?:true|yes|on|1)";

  private SettingRemover() {}

  /**
   * The text without the switch.
   *
   * @param at where a reader found it
   * @param key as it is written
   * @throws EditRefused if it is no switch, or is part of another value
   */
  public static String remove(String text, SourceLocation at, String key) {
    String name = ValueFinder.loosely(key.replaceFirst("^-+", ""));
    String whole = "(?i)\\s*(?:export +)?-{0,2}" + name + "(?:[\\s=:]+[\"']?" + ON + "[\"']?)?\\s*";
    int offset = Lines.offset(text, at);
    if (YamlSource.isYaml(at.file())) {
      YamlSource yaml = YamlSource.at(text, at);
      Optional<List<String>> entry = entry(yaml, yaml.pathAt(at), whole);
      if (entry.isPresent()) {
        return yaml.prune(entry.get()).text();
      }
    }
    int start = Lines.start(text, offset);
    if (Lines.at(text, offset).matches(whole)) {
      return new Span(at.file(), start, Lines.next(text, offset)).replace(text, "");
    }
    String option = "--?" + name + "(?:=" + ON + ")?";
    Matcher found =
        Pattern.compile(
                "(?i), *([\"']?)OPTION\\1(?= *[,\\]])|(?<=\\[)([\"']?)OPTION\\2, *|OPTION +(?=-)|\\s+OPTION(?=[\"']|\\s*$)"
                    .replace("OPTION", "(?<![\\w-])" + option),
                Pattern.MULTILINE)
            .matcher(text)
            .region(start, ValueFinder.statementEnd(text, offset));
    if (!found.find() || text.startsWith("\\", found.start() - 1)) {
      throw new EditRefused(key + " at " + at + " is not a switch that can be removed");
    }
    return new Span(at.file(), found.start(), found.end()).replace(text, "");
  }

  /** The entry or item at or below a path that is nothing but the switch. */
  private static Optional<List<String>> entry(YamlSource yaml, List<String> at, String whole) {
    List<List<String>> candidates = new ArrayList<>(yaml.items(at));
    candidates.add(at);
    if (at.size() > 1) {
      candidates.add(at.subList(0, at.size() - 1));
    }
    return candidates.stream()
        .filter(it -> !it.isEmpty() && !yaml.isFlow(it.subList(0, it.size() - 1)))
        .filter(it -> spellings(yaml, it).anyMatch(spelling -> spelling.matches(whole)))
        .findFirst();
  }

  private static Stream<String> spellings(YamlSource yaml, List<String> entry) {
    String value = yaml.scalar(entry).orElse("?");
    return Stream.of(
        value,
        entry.get(entry.size() - 1) + "=" + value,
        yaml.scalar(path(entry, "name")).orElse("")
            + "="
            + yaml.scalar(path(entry, "value")).orElse("?"));
  }
}
