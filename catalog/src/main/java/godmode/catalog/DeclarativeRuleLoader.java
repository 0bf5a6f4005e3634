package godmode.catalog;

import godmode.core.catalog.DeclarativeFix;
import godmode.core.catalog.DeclarativeRule;
import godmode.core.catalog.DeclarativeRule.Case;
import godmode.core.catalog.DeclarativeRule.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Loads the rules that are written as data. Each is a Markdown page in {@code rules/} whose YAML
 * front matter holds the conditions.
 */
final class DeclarativeRuleLoader {
  private static final String FRONT_MATTER_DELIMITER = "---\n";

  /** The key under which the Markdown body is stored among the keys of the front matter. */
  private static final String PAGE_KEY = "page";

  private DeclarativeRuleLoader() {}

  static List<DeclarativeRule> load() {
    try {
      List<DeclarativeRule> rules = new ArrayList<>();
      PreparsedCatalogFiles.rules().forEach((name, parsed) -> rules.add(rule(name, parsed)));
      return List.copyOf(rules);
    } catch (IOException e) {
      throw new UncheckedIOException("the rules cannot be read from the class path", e);
    }
  }

  /** The front matter of each page, with the body as an additional entry. */
  static Map<String, Map<String, Object>> parse(SortedMap<String, String> files)
      throws IOException {
    Map<String, Map<String, Object>> parsed = new TreeMap<>();
    for (Map.Entry<String, String> file : files.entrySet()) {
      parsed.put(file.getKey(), parse(file.getKey(), file.getValue()));
    }
    return parsed;
  }

  private static Map<String, Object> parse(String name, String text) throws IOException {
    int closingNewline = text.indexOf("\n" + FRONT_MATTER_DELIMITER);
    if (!text.startsWith(FRONT_MATTER_DELIMITER) || closingNewline < 0) {
      throw new IllegalArgumentException(name + ".md has no head between two lines of ---");
    }
    try {
      Map<String, Object> frontMatter =
          CatalogYaml.read(text.substring(FRONT_MATTER_DELIMITER.length(), closingNewline + 1));
      frontMatter.put(
          PAGE_KEY,
          text.substring(closingNewline + 1 + FRONT_MATTER_DELIMITER.length()).stripLeading());
      return frontMatter;
    } catch (IllegalArgumentException | IOException e) {
      throw new IllegalArgumentException(name + ".md: " + e.getMessage(), e);
    }
  }

  /**
   * Reads one page.
   *
   * @throws IllegalArgumentException if its head cannot be used, with the reason
   */
  static DeclarativeRule read(String name, String text) throws IOException {
    return rule(name, parse(name, text));
  }

  private static DeclarativeRule rule(String name, Map<String, Object> parsed) {
    try {
      return new YamlSection("", parsed).as(section -> rule(name, section));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ".md: " + e.getMessage(), e);
    }
  }

  private static DeclarativeRule rule(String name, YamlSection section) {
    return new DeclarativeRule(
        name,
        section.text("about"),
        section.text("title"),
        section.text("item"),
        section.text("since"),
        section.optionalFlag("answers").orElse(false),
        section.texts("formerly"),
        section.list("cases", caseSection -> parseCase(caseSection, section)),
        section.text(PAGE_KEY),
        section.texts("checked"),
        section.provenance(section.texts("checked")));
  }

  /**
   * Parses one case of a rule. A key that the case omits is read from the rule, where several cases
   * can share it.
   */
  private static Case parseCase(YamlSection caseSection, YamlSection rule) {
    Verdict verdict = Verdict.PROBLEM;
    String message = "";
    // The key that holds the message also names the verdict, as in "problem: ...".
    for (Verdict candidate : Verdict.values()) {
      String key = candidate.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
      if (caseSection.optionalText(key).isPresent()) {
        verdict = candidate;
        message = caseSection.text(key);
      }
    }
    boolean isProblem = verdict == Verdict.PROBLEM;
    Map<String, String> severitiesByKey = new TreeMap<>();
    for (String severityKey : List.of("severity", "in-development", "in-production")) {
      caseSection
          .optionalText(severityKey)
          .or(() -> rule.optionalText(severityKey))
          .ifPresent(value -> severitiesByKey.put(severityKey, value));
    }
    return new Case(
        caseSection.texts("needs"),
        HazardParser.optionalConditions(caseSection),
        caseSection.optionalText("assumes"),
        verdict,
        severitiesByKey,
        message.isEmpty() ? rule.text("problem") : message,
        // Only a problem has a consequence and a fix.
        isProblem ? textOfCaseOrRule("consequence", caseSection, rule) : "",
        isProblem ? Optional.of(remedy(caseSection, rule)) : Optional.empty());
  }

  /** A case with a fix of its own also states its own safety. */
  private static DeclarativeFix remedy(YamlSection caseSection, YamlSection rule) {
    boolean hasOwnFix = caseSection.keys().contains("fix") || caseSection.keys().contains("remedy");
    return RemedyParser.remedy(hasOwnFix ? caseSection : rule);
  }

  private static String textOfCaseOrRule(String key, YamlSection caseSection, YamlSection rule) {
    return caseSection.optionalText(key).orElseGet(() -> rule.text(key));
  }
}
