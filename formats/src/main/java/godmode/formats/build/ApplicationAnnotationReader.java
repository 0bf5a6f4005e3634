package godmode.formats.build;

import com.google.auto.service.AutoService;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.FormatReader;
import godmode.formats.ProblemSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Scans Java, Kotlin and Groovy sources for application annotations, in file order. It does not
 * parse: an annotation counts if it starts a line outside a comment.
 */
@AutoService(FormatReader.class)
@SuppressWarnings("rawtypes")
public final class ApplicationAnnotationReader implements FormatReader<ApplicationAnnotation> {
  private static final Pattern SOURCE =
      Pattern.compile("(?:(.*)/)?src/main/(?:java|kotlin|groovy)/.*\\.(?:java|kt|groovy)");
  private static final List<String> EXTENSIONS = List.of(".java", ".kt", ".groovy");
  private static final Pattern ANNOTATION =
      Pattern.compile(
          "(?m)^[ \\t]*@(?:[a-z]\\w*\\.)*"
              + "(Enable[A-Z]\\w*|SpringBootApplication|SpringCloudApplication|QuarkusMain)\\b");

  /** The prefixes of their names, which are faster to search for. */
  private static final List<String> TELLING = List.of("Enable", "Spring", "QuarkusMain");

  private static final Pattern COMMENT =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|//[^\\n]*|/\\*.*?(?:\\*/|\\z)", Pattern.DOTALL);

  @Override
  public Class<ApplicationAnnotation> type() {
    return ApplicationAnnotation.class;
  }

  @Override
  public List<ApplicationAnnotation> read(RepositorySnapshot snapshot, ProblemSink problems) {
    List<ApplicationAnnotation> found = new ArrayList<>();
    for (SourceFile file : snapshot.files()) {
      Matcher path = SOURCE.matcher(file.path());
      if (EXTENSIONS.stream().anyMatch(file.path()::endsWith) && path.matches()) {
        String folder = Optional.ofNullable(path.group(1)).orElse("");
        if (!BuildPaths.holdsNoModule(folder)) {
          collect(folder, file.path(), file.text().orElse(""), found);
        }
      }
    }
    return found;
  }

  private static void collect(
      String folder, String path, String text, List<ApplicationAnnotation> found) {
    if (!mayHaveOne(text) || !ANNOTATION.matcher(text).find()) {
      return;
    }
    String code = COMMENT.matcher(text).replaceAll(match -> blanked(match.group()));
    Matcher matcher = ANNOTATION.matcher(code);
    while (matcher.find()) {
      int at = code.indexOf('@', matcher.start());
      int lineStart = code.lastIndexOf('\n', at) + 1;
      int line = 1 + (int) code.substring(0, at).chars().filter(c -> c == '\n').count();
      found.add(
          new ApplicationAnnotation(
              folder, matcher.group(1), new SourceLocation(path, line, at - lineStart + 1)));
    }
  }

  /** Whether an annotation begins like one of them, or is written with its package. */
  private static boolean mayHaveOne(String text) {
    for (int at = text.indexOf('@'); at >= 0; at = text.indexOf('@', at + 1)) {
      int end = at + 1;
      while (end < text.length() && Character.isLowerCase(text.charAt(end))) {
        end++;
      }
      boolean packaged = end > at + 1 && end < text.length() && text.charAt(end) == '.';
      if (packaged || (end == at + 1 && isTelling(text, end))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isTelling(String text, int name) {
    for (String telling : TELLING) {
      if (text.startsWith(telling, name)) {
        return true;
      }
    }
    return false;
  }

  private static String blanked(String text) {
    return text.replaceAll("[^\\n]", " ");
  }
}
