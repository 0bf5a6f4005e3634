package godmode.core.transition;

import godmode.core.catalog.BooleanSettingParser;
import godmode.core.resource.FieldValue;
import godmode.core.resource.Server;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server in two revisions, against which the conditions of rules are tested. */
record ServerChange(Server before, Server after) {

  /**
   * Whether a condition holds. The order matters: the minimum of several values is their
   * conjunction.
   */
  enum Truth {
    NO,
    /** The files leave it open. */
    MAYBE,
    YES;

    static Truth of(boolean holds) {
      return holds ? YES : NO;
    }
  }

  /** Whether the conditions of a rule hold, apart from those on the members. */
  Truth meets(UpgradeRule rule) {
    if (rule.topic().equals(Server.VERSION) && !changesWhatItTests(rule)) {
      return Truth.NO;
    }
    List<Truth> conditions = new ArrayList<>();
    conditions.add(meetsVersions(rule));
    rule.changes().map(this::changes).ifPresent(conditions::add);
    rule.from().facts().forEach((name, expected) -> conditions.add(has(before, name, expected)));
    rule.to().facts().forEach((name, expected) -> conditions.add(has(after, name, expected)));
    return conditions.stream().min(Comparator.naturalOrder()).orElseThrow();
  }

  /**
   * Whether anything changes that the rule tests. Without this check, conditions on unknown values
   * could hold for a server that stays the same.
   */
  private boolean changesWhatItTests(UpgradeRule rule) {
    return Stream.of(
            Set.of(Server.NAME, Server.VERSION),
            rule.from().facts().keySet(),
            rule.to().facts().keySet())
        .flatMap(Set::stream)
        .anyMatch(fact -> changes(fact) != Truth.NO);
  }

  Truth changes(String fact) {
    FieldValue old = before.value(fact);
    FieldValue current = after.value(fact);
    if (old.compared().equals(current.compared())) {
      return Truth.NO;
    }
    return old.isKnown() && current.isKnown() && !mayBeImported(fact) ? Truth.YES : Truth.MAYBE;
  }

  /**
   * Whether a setting disappears just as an import of variables appears, or the reverse. It has
   * then probably moved, and kept its value.
   */
  private boolean mayBeImported(String fact) {
    if (before.value(Server.IMPORTS).equals(after.value(Server.IMPORTS))) {
      return false;
    }
    if (fact.equals(Server.FOLDER)) {
      // The folder follows from the data directory, which the imported variables may set.
      return !before.value(Server.DIRECTORY).equals(after.value(Server.DIRECTORY));
    }
    boolean isImportAdded = before.value(Server.IMPORTS).equals(FieldValue.UNSET);
    return isWritten(isImportAdded ? before : after, fact)
        && !isWritten(isImportAdded ? after : before, fact);
  }

  /** Only a setting that the files write has a spelling of its own. */
  private static boolean isWritten(Server server, String fact) {
    return !server.fact(fact).spelling().equals(fact);
  }

  /**
   * Tests a condition on a fact: {@code -} means unset, {@code *} is any text, and a leading {@code
   * !} negates.
   */
  private static Truth has(Server server, String fact, String expected) {
    FieldValue value = server.value(fact);
    if (!value.isKnown()) {
      return Truth.MAYBE;
    }
    boolean isNegated = expected.startsWith("!");
    return Truth.of(matches(value.compared(), expected.substring(isNegated ? 1 : 0)) != isNegated);
  }

  private static boolean matches(String value, String expected) {
    if (value.isEmpty() || expected.equals("-")) {
      return value.isEmpty() && expected.equals("-");
    }
    return expected.contains("*")
        // Quotes the text, but leaves the quotation for each asterisk, which becomes a wildcard.
        ? value.matches(Pattern.quote(expected).replace("*", "\\E.*\\Q"))
        : BooleanSettingParser.isSame(value, expected);
  }

  /** A tag such as {@code 7} stands for any release of its series, so both ends are tested. */
  private Truth meetsVersions(UpgradeRule rule) {
    boolean isSameProgram = changes(Server.NAME) == Truth.NO;
    boolean isSameVersion = isSameProgram && changes(Server.VERSION) == Truth.NO;
    boolean comparesVersions =
        rule.from().versions().isPresent() && rule.to().versions().isPresent();
    // A step needs two different versions of one program, and two ranges need a change of version.
    if ((!rule.step().isAny() && (!isSameProgram || isSameVersion))
        || (comparesVersions && isSameVersion)) {
      return Truth.NO;
    }
    if (rule.step().isAny() && rule.from().versions().isEmpty() && rule.to().versions().isEmpty()) {
      return Truth.YES;
    }
    List<Boolean> outcomes = new ArrayList<>();
    for (Release oldRelease : release(before).bounds()) {
      for (Release newRelease : release(after).bounds()) {
        outcomes.add(
            includes(rule.from(), before, oldRelease)
                && includes(rule.to(), after, newRelease)
                && rule.step().holds(oldRelease, newRelease));
      }
    }
    if (!outcomes.contains(true)) {
      return Truth.NO;
    }
    boolean needsOldVersion = !rule.step().isAny() || rule.from().versions().isPresent();
    boolean needsNewVersion = !rule.step().isAny() || rule.to().versions().isPresent();
    boolean lacksNeededVersion =
        (needsOldVersion && !hasVersion(before)) || (needsNewVersion && !hasVersion(after));
    return lacksNeededVersion || outcomes.contains(false) ? Truth.MAYBE : Truth.YES;
  }

  private static boolean includes(UpgradeRule.Side side, Server server, Release release) {
    return !hasVersion(server)
        || side.versions().map(range -> range.includes(release.toString())).orElse(true);
  }

  private static boolean hasVersion(Server server) {
    FieldValue version = server.value(Server.VERSION);
    return version.isKnown() && Release.isVersion(version.shown());
  }

  /** Without a version, the series that has all releases. */
  private static Release release(Server server) {
    return hasVersion(server)
        ? Release.of(server.value(Server.VERSION).shown())
        : new Release(List.of());
  }

  /** The program with its version, for a sentence: {@code PostgreSQL 15.6}. */
  static String title(Server server) {
    return Stream.of(Server.NAME, Server.VERSION)
        .map(fact -> server.value(fact).shown())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  boolean knowsVersions() {
    return hasVersion(before) && hasVersion(after);
  }

  /** The values for the placeholders in the texts of a rule. */
  Map<String, String> words(UpgradeRule rule) {
    Map<String, String> words = new HashMap<>();
    words.put("old", title(before));
    words.put("new", title(after));
    words.put(
        "stops",
        rule.step().skipped(release(before), release(after)).stream()
            .map(Release::toString)
            .collect(Collectors.joining(", then ")));
    rule.changes()
        .ifPresent(
            fact -> {
              // The setting is named as the files spell it, in the old revision if the new one
              // lacks it.
              Server serverWithSetting = after.fact(fact).spelling().equals(fact) ? before : after;
              words.put("setting", serverWithSetting.fact(fact).spelling());
              words.put("before", before.value(fact).shown());
              words.put("after", after.value(fact).shown());
            });
    return words;
  }
}
