package godmode.detectors.app.imports;

import godmode.core.evidence.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The import lines of a source file. This is a text search, and the only one for imports: it tells
 * which files are worth parsing and which libraries an application has, so it must cover all files.
 * It reads no calls and no arguments.
 *
 * @param imports in the order of the file; for Python's {@code from a import b}, also {@code a.b}
 */
public record ImportLines(List<Import> imports) {
  private static final int LINE_LENGTH_MAX = 2_000;

  private static final Pattern JVM = Pattern.compile("import\\s+(?:static\\s+)?([\\w.]+)");
  private static final Pattern RUBY = Pattern.compile("require\\s+[\"']([\\w-]+)[\"'/]");
  private static final Pattern RUST = Pattern.compile("(?:pub\\s+)?use\\s+(?:::)?(\\w+)");
  private static final Pattern CSHARP =
      Pattern.compile("(?:global\\s+)?using\\s+(?:static\\s+)?(?:\\w+\\s*=\\s*)?([\\w.]+)\\s*;");
  private static final Pattern PYTHON_FROM = Pattern.compile("from\\s+([\\w.]+)\\s+import\\b(.*)");
  private static final Pattern PYTHON_NAME = Pattern.compile("(?:^|[,(])\\s*([\\w.]+)");
  private static final Pattern JAVASCRIPT =
      Pattern.compile("\\b(?:from|import|(?:require|import)\\s*\\()\\s*['\"`]([^'\"`\\s]+)['\"`]");
  private static final Pattern GO = Pattern.compile("[\"`]([^\"`\\s]+)[\"`]");

  /** A module as it is written, and the line that imports it. */
  public record Import(String module, int line) {}

  /** The imports of a file; none if its language is unknown. */
  public static List<Import> of(SourceFile file) {
    String extension = file.name().substring(file.name().lastIndexOf('.') + 1);
    return file.parse(ImportLines.class, text -> search(extension, new Lines(text))).imports();
  }

  private static ImportLines search(String extension, Lines lines) {
    switch (extension) {
      case "py" -> python(lines);
      case "js", "mjs", "cjs", "jsx", "ts", "mts", "cts", "tsx" -> javaScript(lines);
      case "go" -> go(lines);
      case "cs" -> statements(lines, CSHARP, "using ", "global ");
      case "java", "kt", "groovy", "scala" -> statements(lines, JVM, "import");
      case "rb" -> statements(lines, RUBY, "require");
      case "rs" -> statements(lines, RUST, "use ", "pub use ");
      default -> {}
    }
    return new ImportLines(List.copyOf(lines.found));
  }

  private static void statements(Lines lines, Pattern statement, String... keywords) {
    while (lines.next()) {
      for (String keyword : keywords) {
        if (lines.startsWith(keyword)) {
          Matcher written = statement.matcher(lines.current());
          if (written.lookingAt()) {
            lines.add(written.group(1));
          }
        }
      }
    }
  }

  private static void python(Lines lines) {
    String continuedPackage = "";
    while (lines.next()) {
      if (lines.startsWith("import ")) {
        continuedPackage = "";
        lines.addAll(PYTHON_NAME, lines.before("#").substring("import".length()), "");
      } else if (lines.startsWith("from ")) {
        String line = lines.before("#");
        Matcher from = PYTHON_FROM.matcher(line);
        if (from.matches()) {
          String module = from.group(1);
          String prefix = module.endsWith(".") ? module : module + ".";
          lines.add(module);
          lines.addAll(PYTHON_NAME, from.group(2), prefix);
          boolean continues = line.endsWith("\\") || (line.contains("(") && !line.contains(")"));
          continuedPackage = continues ? prefix : "";
        }
      } else if (!continuedPackage.isEmpty()) {
        String line = lines.before("#");
        lines.addAll(PYTHON_NAME, line, continuedPackage);
        if (line.contains(")") || lines.current().isEmpty()) {
          continuedPackage = "";
        }
      }
    }
  }

  private static void javaScript(Lines lines) {
    while (lines.next()) {
      if (!lines.startsWith("/") && !lines.startsWith("*") && lines.mayImportText()) {
        lines.addAll(JAVASCRIPT, lines.before(" //"), "");
      }
    }
  }

  private static void go(Lines lines) {
    boolean isInGroup = false;
    while (lines.next() && !lines.startsWith("func ")) {
      if (isInGroup || lines.startsWith("import")) {
        String line = lines.before("//");
        lines.addAll(GO, line, "");
        isInGroup = isInGroup ? !line.startsWith(")") : line.contains("(") && !line.contains(")");
      }
    }
  }

  /** Steps through the lines of a text without copying them, and collects their imports. */
  private static final class Lines {
    private final String text;
    private final List<Import> found = new ArrayList<>();
    private int number;
    private int start;
    private int end = -1;

    Lines(String text) {
      this.text = text;
    }

    /** Goes to the first visible character of the next line that is not too long. */
    boolean next() {
      do {
        start = end + 1;
        if (start >= text.length()) {
          return false;
        }
        int lineBreak = text.indexOf('\n', start);
        end = lineBreak < 0 ? text.length() : lineBreak;
        number++;
      } while (end - start >= LINE_LENGTH_MAX);
      while (start < end && text.charAt(start) <= ' ') {
        start++;
      }
      return true;
    }

    boolean startsWith(String word) {
      return text.startsWith(word, start);
    }

    /** Whether a keyword of JavaScript's imports stands before a quote. */
    boolean mayImportText() {
      int wordEnd = start;
      for (int at = start; at < end; at++) {
        char character = text.charAt(at);
        if (character == '\'' || character == '"' || character == '`') {
          if (endsAt("from", wordEnd) || endsAt("import", wordEnd) || endsAt("require", wordEnd)) {
            return true;
          }
        } else if (character > ' ' && character != '(') {
          wordEnd = at + 1;
        }
      }
      return false;
    }

    private boolean endsAt(String word, int wordEnd) {
      return text.startsWith(word, wordEnd - word.length());
    }

    String current() {
      return text.substring(start, end).strip();
    }

    /** The line without a comment that starts with this text. */
    String before(String comment) {
      String line = current();
      int at = line.indexOf(comment);
      return at < 0 ? line : line.substring(0, at).strip();
    }

    void add(String module) {
      found.add(new Import(module, number));
    }

    void addAll(Pattern pattern, String code, String prefix) {
      for (Matcher written = pattern.matcher(code); written.find(); ) {
        add(prefix + written.group(1));
      }
    }
  }
}
