package godmode.cli;

import godmode.engine.UserError;
import godmode.engine.files.StandaloneDesignRecord;
import godmode.patterns.CodeGenerator;
import godmode.patterns.PatternRegistry;
import godmode.patterns.PatternSelector;
import godmode.patterns.Zones;
import godmode.templates.code.Pattern;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives the patterns to generate, and their sizes, from a design record. */
record PatternsFromDesignRecord(Path file, PatternSelector design) {
  private static final int MEMBERS_STANDARD = 3;

  static PatternsFromDesignRecord in(Path file) throws IOException {
    return new PatternsFromDesignRecord(
        file, PatternSelector.of(StandaloneDesignRecord.read(file)));
  }

  /** Each declared value, and the patterns that follow from it. */
  String listed() {
    List<PatternSelector.Followed> all = design.followed(PatternRegistry.onClassPath());
    if (all.isEmpty()) {
      return "no pattern fits the decisions in "
          + file
          + "; run 'godmode generate --list' to see all patterns\n";
    }
    StringBuilder lines = new StringBuilder();
    String before = "";
    for (PatternSelector.Followed one : all) {
      if (!one.path().equals(before)) {
        lines.append(one.path()).append(": ").append(one.value());
        one.at().ifPresent(at -> lines.append("  (").append(at).append(')'));
        lines.append('\n');
      }
      before = one.path();
      lines.append("  ").append(one.isChoice() ? "one of " : "");
      lines.append(one.patterns().stream().map(Pattern::name).collect(Collectors.joining(", ")));
      lines.append('\n');
    }
    return lines + "\nRun 'godmode generate PATTERN … --design " + file + "' to generate them.\n";
  }

  /** What a pattern is filled with; what was asked for counts before what is recorded. */
  CodeGenerator code(
      Pattern pattern, String folder, Optional<Integer> members, Optional<Zones> zones) {
    List<PatternSelector.Deployed> clusters = design.deployedBy(pattern);
    Optional<PatternSelector.Deployed> only =
        clusters.size() == 1 ? Optional.of(clusters.get(0)) : Optional.empty();
    int count =
        members.orElseGet(
            () ->
                only.flatMap(one -> one.members().map(text -> members(one, text)))
                    .orElse(MEMBERS_STANDARD));
    Zones places = zones.orElseGet(() -> Zones.of(Math.min(design.zones(), Zones.MAX)));
    return new CodeGenerator(
        folder, count, only.map(PatternSelector.Deployed::name), places, Set.of());
  }

  private int members(PatternSelector.Deployed cluster, String text) {
    return Optional.of(text)
        .filter(it -> it.matches("\\d{1,4}"))
        .map(Integer::valueOf)
        .filter(CodeGenerator::isMembership)
        .orElseThrow(
            () ->
                new UserError(
                    cluster.at().map(Object::toString).orElse(file.toString())
                        + ": "
                        + cluster.name()
                        + " has "
                        + text
                        + " members; set --members to 3, 5 or 7, or change the design record"));
  }
}
