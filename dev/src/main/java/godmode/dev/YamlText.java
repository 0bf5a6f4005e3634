package godmode.dev;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The lines of a YAML file or template, structured by indentation alone. */
record YamlText(String path, List<String> lines) {
  YamlText(String path, String text) {
    this(path, List.of(text.split("\n", -1)));
  }

  String line(int index) {
    return lines.get(index).stripTrailing();
  }

  /** The numbers of the lines in which the pattern occurs, comments excepted. */
  IntStream find(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return IntStream.range(0, lines.size())
        .filter(i -> isContent(i) && pattern.matcher(line(i)).find());
  }

  /** Whether a line is neither blank, nor a comment, nor a template directive. */
  private boolean isContent(int index) {
    String text = line(index).strip();
    return !text.isEmpty() && !text.startsWith("#") && !text.startsWith("{{");
  }

  int indent(int index) {
    return line(index).length() - line(index).stripLeading().length();
  }

  /** List items may have the indentation of their key, so they count one deeper. */
  private int depth(int index) {
    return 2 * indent(index) + (line(index).strip().startsWith("- ") ? 1 : 0);
  }

  String key(int index) {
    return line(index).strip().replaceFirst("^- ", "").replaceFirst(":.*", "");
  }

  /** Returns the index of the line after the last one that is nested under this one. */
  int end(int index) {
    int end = index + 1;
    // Blank lines and comments do not end the block, but trailing ones are not part of it.
    for (int i = end; i < lines.size() && (!isContent(i) || depth(i) > depth(index)); i++) {
      end = isContent(i) ? i + 1 : end;
    }
    return end;
  }

  /** The enclosing lines, the innermost first. */
  List<Integer> ancestors(int index) {
    List<Integer> ancestors = new ArrayList<>();
    int depth = depth(index);
    // Nothing encloses a line at depth 0, and "---" starts the YAML document.
    for (int i = index - 1; i >= 0 && depth > 0 && !lines.get(i).startsWith("---"); i--) {
      if (isContent(i) && depth(i) < depth) {
        ancestors.add(i);
        depth = depth(i);
      }
    }
    return ancestors;
  }

  /** The keys that lead to a line: {@code spec.template.spec}. */
  String keyPath(int index) {
    return ancestors(index).stream().sorted().map(this::key).collect(Collectors.joining("."));
  }

  List<Integer> children(int index) {
    List<Integer> children = new ArrayList<>();
    int end = end(index);
    // Jumping to the end of a child skips the lines that are nested under it.
    for (int i = index + 1; i < end; i = isContent(i) ? end(i) : i + 1) {
      if (isContent(i)) {
        children.add(i);
      }
    }
    return children;
  }

  int documentStart(int index) {
    int start = index;
    while (start > 0 && !line(start - 1).startsWith("---")) {
      start--;
    }
    return start;
  }

  int documentEnd(int index) {
    int end = index;
    while (end < lines.size() && !line(end).startsWith("---")) {
      end++;
    }
    return end;
  }

  String text(int from, int to) {
    return IntStream.range(from, to)
        .filter(this::isContent)
        .mapToObj(this::line)
        .collect(Collectors.joining("\n"));
  }

  String block(int index) {
    return text(index, end(index));
  }

  String document(int index) {
    return text(documentStart(index), documentEnd(index));
  }

  YamlText replace(int from, int to, String... replacement) {
    List<String> edited = new ArrayList<>(lines.subList(0, from));
    edited.addAll(List.of(replacement));
    edited.addAll(lines.subList(to, lines.size()));
    return new YamlText(path, edited);
  }

  /** Replaces the first match in one line. */
  YamlText rewrite(int index, String regex, String replacement) {
    return replace(index, index + 1, lines.get(index).replaceFirst(regex, replacement));
  }

  /** Removes a line with what is nested under it, and its parent if nothing else is there. */
  YamlText remove(int index) {
    List<Integer> ancestors = ancestors(index);
    int firstRemovedLine =
        !ancestors.isEmpty() && children(ancestors.get(0)).size() == 1 ? ancestors.get(0) : index;
    return replace(firstRemovedLine, end(firstRemovedLine));
  }

  String content() {
    return String.join("\n", lines);
  }
}
