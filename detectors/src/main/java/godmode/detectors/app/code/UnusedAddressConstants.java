package godmode.detectors.app.code;

import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds addresses that an application declares as a constant or map entry and never uses. */
public final class UnusedAddressConstants {
  private static final String DECLARATION =
      "(\\s*+)((?:(?:export|public|private|internal|pub|static|readonly|final|const|let|var|val)"
          + "\\s++)*+)(?:[sS]tring\\s++)?\\$?([A-Za-z_]\\w*+)(?:\\s*:[^=]{1,40}|\\s++string)?"
          + "\\s*+=\\s*+";

  /** A literal, or the default of an environment variable. Any other call may connect. */
  private static final String VALUE =
      "(?:[\\w.:]*(?i:env)[\\w.:]*(?:[(\\[]\\s*[\"']\\w+[\"'][)\\]]?)?\\s*(?:,|\\|\\||\\?\\?|or)\\s*)?"
          + "f?[\"'`]";

  private static final Pattern CONSTANT = Pattern.compile(DECLARATION + VALUE);
  private static final Pattern MAP =
      Pattern.compile(DECLARATION + "(?:Object\\.freeze\\()?\\{\\s*");
  private static final Pattern ENTRY = Pattern.compile("\\s*+[\"']?(\\w++)[\"']?\\s*:\\s*" + VALUE);

  /** Django, Flask and Celery read the settings modules of an application by themselves. */
  private static final Pattern PYTHON_SETTINGS = Pattern.compile("(?i).*(settings|conf).*\\.py");

  private static final Pattern SERVICE_URL =
      Pattern.compile("(?i)\\w*(service|svc|api)_(url|uri|host|addr|address)");

  private static final int ENTRIES_MAX = 100;

  private final List<SourceFile> sources;
  private @Nullable IdentifierUsageCounter uses;

  /** For the sources of one application, which are indexed on demand. */
  public UnusedAddressConstants(List<SourceFile> sources) {
    this.sources = sources;
  }

  /** Whether the string literal at this place is a constant that is never used. */
  public boolean isUnused(SourceFile file, SourceLocation literal) {
    String text = file.text().orElse("");
    SourceLine line = new SourceLine(file.path(), literal.line(), text, text.lines().toList());
    return literal.line() <= line.lines().size()
        && literal.column() <= line.text().length()
        && isUnused(line, literal.column());
  }

  /** Whether the address at this column is declared and never used. */
  boolean isUnused(SourceLine line, int start) {
    String before = line.text().substring(0, start);
    Matcher constant = CONSTANT.matcher(before);
    if (constant.matches()) {
      return isDeclaration(constant, line)
          && !isReadByFramework(constant.group(3), line)
          && uses().isUnused(constant.group(3));
    }
    Matcher entry = ENTRY.matcher(before);
    return entry.matches()
        && enclosingMap(line)
            .filter(map -> !isReadByFramework(map, line) && uses().isUnused(map, entry.group(1)))
            .isPresent();
  }

  /**
   * An indented assignment without a keyword may be a named argument or a property. A Java instance
   * field may have a generated getter.
   */
  private static boolean isDeclaration(Matcher assignment, SourceLine line) {
    if (line.path().endsWith(".java")) {
      return assignment.group(2).contains("static");
    }
    return assignment.group(1).isEmpty()
        || !assignment.group(2).isEmpty()
        || line.path().endsWith(".go");
  }

  private static boolean isReadByFramework(String name, SourceLine line) {
    return PYTHON_SETTINGS.matcher(line.path()).matches() && !SERVICE_URL.matcher(name).matches();
  }

  private static Optional<String> enclosingMap(SourceLine line) {
    for (int i = line.number() - 2; i >= Math.max(0, line.number() - ENTRIES_MAX); i--) {
      String above = line.lines().get(i);
      if (above.contains("{") && !ENTRY.matcher(above).lookingAt()) {
        Matcher map = MAP.matcher(above);
        return map.matches() && isDeclaration(map, line)
            ? Optional.of(map.group(3))
            : Optional.empty();
      } else if (above.strip().startsWith("}")) {
        break;
      }
    }
    return Optional.empty();
  }

  private IdentifierUsageCounter uses() {
    if (uses == null) {
      uses = new IdentifierUsageCounter(sources);
    }
    return uses;
  }
}
