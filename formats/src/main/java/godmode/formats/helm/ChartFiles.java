package godmode.formats.helm;

import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.formats.RepositoryPath;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A chart's {@code .Files}, or the subset that matches a pattern, by path within the chart. Files
 * are read lazily.
 */
final class ChartFiles extends AbstractMap<String, Object> implements Renderer.Methods {
  /** The chart's own definition files are not part of {@code .Files}. */
  private static final Pattern OWN =
      Pattern.compile("(templates|charts)/.*|Chart\\.(yaml|lock)|values\\.(yaml|schema\\.json)");

  private final Map<String, SourceFile> files;

  private ChartFiles(Map<String, SourceFile> files) {
    this.files = files;
  }

  static ChartFiles of(RepositorySnapshot snapshot, String folder) {
    Map<String, SourceFile> files = new TreeMap<>();
    String start = folder.isEmpty() ? "" : folder + "/";
    for (SourceFile file : snapshot.files()) {
      if (file.path().startsWith(start)) {
        String path = file.path().substring(start.length());
        if (!OWN.matcher(path).matches()) {
          files.put(path, file);
        }
      }
    }
    return new ChartFiles(files);
  }

  @Override
  public Object call(String name, List<Object> arguments) {
    String argument = arguments.isEmpty() ? "" : TemplateValueOperations.text(arguments.get(0));
    return switch (name) {
      case "Get", "GetBytes" -> text(argument);
      case "Lines" -> List.<Object>copyOf(text(argument).lines().toList());
      case "Glob" -> matching(pattern(argument));
      case "AsConfig" -> contents(false);
      case "AsSecrets" -> contents(true);
      default -> new TemplateValueOperations.Unknown(".Files." + name + " is not computed");
    };
  }

  private String text(String path) {
    return RepositoryPath.resolve("", path)
        .flatMap(found -> Optional.ofNullable(files.get(found)))
        .flatMap(SourceFile::text)
        .orElse("");
  }

  private ChartFiles matching(Pattern pattern) {
    Map<String, SourceFile> found = new TreeMap<>(files);
    found.keySet().removeIf(path -> !pattern.matcher(path).matches());
    return new ChartFiles(found);
  }

  private String contents(boolean encoded) {
    Map<String, Object> contents = new TreeMap<>();
    files.forEach(
        (path, file) -> {
          String text = file.text().orElse("");
          contents.put(
              file.name(),
              encoded
                  ? Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))
                  : text);
        });
    return YamlAndJsonConversion.yaml(contents);
  }

  /** {@code **} crosses folders; {@code {a,b}} and {@code [ab]} are alternatives. */
  private static Pattern pattern(String glob) {
    StringBuilder pattern = new StringBuilder();
    int braces = 0;
    for (int i = 0; i < glob.length(); i++) {
      char c = glob.charAt(i);
      if (c == '*') {
        boolean folders = glob.startsWith("**", i);
        pattern.append(folders ? ".*" : "[^/]*");
        i += folders ? 1 : 0;
      } else if (c == '?') {
        pattern.append("[^/]");
      } else if (c == '{') {
        braces++;
        pattern.append("(?:");
      } else if (c == '}' && braces > 0) {
        braces--;
        pattern.append(')');
      } else if (c == ',' && braces > 0) {
        pattern.append('|');
      } else if (c == '[' && glob.indexOf(']', i) > i + 1) {
        int end = glob.indexOf(']', i);
        String set = glob.substring(i + 1, end).replace("\\", "").replace("[", "\\[");
        pattern.append('[').append(set.replaceFirst("^!", "^")).append(']');
        i = end;
      } else {
        pattern.append(Pattern.quote(String.valueOf(c)));
      }
    }
    return Pattern.compile(pattern + ")".repeat(braces));
  }

  @Override
  public Set<Map.Entry<String, Object>> entrySet() {
    Map<String, Object> texts = new TreeMap<>();
    files.forEach((path, file) -> texts.put(path, file.text().orElse("")));
    return texts.entrySet();
  }

  @Override
  public int size() {
    return files.size();
  }

  @Override
  public boolean isEmpty() {
    return files.isEmpty();
  }
}
