package godmode.formats.helm;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Converts values to and from YAML and JSON. */
final class YamlAndJsonConversion {
  /** The maximum output length, in characters. */
  private static final int LENGTH_MAX = 1_000_000;

  private static final int DEPTH_MAX = 100;

  /** Longer texts are quoted whatever they hold, in characters. */
  private static final int PLAIN_MAX = 300;

  /** Texts that every version of YAML reads as texts without quotes. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(-{0,2}[A-Za-z_/]|(?!0[xob]|\\d+[eE])\\d+[A-Za-z])([\\w./@=+-]|[: ](?=[\\w./@=+-]))*+");

  /** Go double-quotes strings that would otherwise parse as another type. */
  private static final Pattern NUMBER = Pattern.compile("|-?\\d+(\\.\\d+)?");

  private static final Pattern WORDS =
      Pattern.compile("(?i)true|false|yes|no|on|off|y|n|null|~|\\.inf|\\.nan");

  private YamlAndJsonConversion() {}

  /** As {@code toYaml} writes it, without a line break at the end. */
  static String yaml(Object value) {
    StringBuilder out = new StringBuilder();
    if (value instanceof String text) {
      text(text, 0, out);
    } else {
      yaml(value, 0, out);
    }
    return out.toString().strip();
  }

  private static void yaml(Object value, int depth, StringBuilder out) {
    check(depth, out);
    String indent = " ".repeat(2 * depth);
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      TemplateValueOperations.asMap(map)
          .forEach(
              (key, item) -> {
                out.append(indent).append(scalar(key)).append(':');
                below(item, depth, out);
              });
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      for (Object item : list) {
        if (isNested(item)) {
          // Its first line follows the dash.
          int dash = out.length() + indent.length();
          yaml(item, depth + 1, out);
          out.setCharAt(dash, '-');
        } else {
          out.append(indent).append('-');
          below(item, depth, out);
        }
      }
    } else {
      out.append(indent).append(json(value)).append('\n');
    }
  }

  private static boolean isNested(Object item) {
    return (item instanceof Map<?, ?> map && !map.isEmpty())
        || (item instanceof List<?> list && !list.isEmpty());
  }

  private static void below(Object item, int depth, StringBuilder out) {
    if (isNested(item)) {
      out.append('\n');
      yaml(item, item instanceof List<?> ? depth : depth + 1, out); // a list is not indented
    } else if (item instanceof String text) {
      out.append(' ');
      text(text, depth, out);
    } else {
      out.append(' ').append(json(item)).append('\n');
    }
  }

  private static void text(String text, int depth, StringBuilder out) {
    if (!isBlock(text)) {
      out.append(scalar(text)).append('\n');
      return;
    }
    String indent = "\n" + " ".repeat(2 * depth + 2);
    boolean ends = text.endsWith("\n");
    String lines = ends ? text.substring(0, text.length() - 1) : text;
    out.append(ends ? "|" : "|-");
    lines.lines().forEach(line -> out.append(line.isEmpty() ? "\n" : indent + line));
    out.append('\n');
  }

  /** Whether a block scalar can hold a text of several lines. */
  private static boolean isBlock(String text) {
    return text.contains("\n")
        && !Character.isWhitespace(text.charAt(0))
        && !text.endsWith("\n\n")
        && text.chars().allMatch(c -> c >= ' ' || c == '\n' || c == '\t');
  }

  /** Prefers single quotes, as Go does, so that a template inside a value stays intact. */
  private static String scalar(String text) {
    if (WORDS.matcher(text).matches() || NUMBER.matcher(text).matches()) {
      return json(text);
    }
    if (text.length() <= PLAIN_MAX && PLAIN.matcher(text).matches()) {
      return text;
    }
    return text.chars().allMatch(c -> c >= ' ') ? "'" + text.replace("'", "''") + "'" : json(text);
  }

  /** As {@code toJson} writes it, which is YAML, too. */
  static String json(Object value) {
    StringBuilder out = new StringBuilder();
    json(value, 0, out);
    return out.toString();
  }

  /** JSON with each value in a line of its own. */
  static String lines(Object value) {
    StringBuilder out = new StringBuilder();
    lines(value, 0, out);
    return out.toString();
  }

  private static void lines(Object value, int depth, StringBuilder out) {
    check(depth, out);
    String inner = "\n" + "  ".repeat(depth + 1);
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      out.append('{');
      TemplateValueOperations.asMap(map)
          .forEach(
              (key, item) -> {
                separate(out, '{');
                out.append(inner);
                quoted(key, out);
                out.append(": ");
                lines(item, depth + 1, out);
              });
      out.append("\n").append("  ".repeat(depth)).append('}');
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      out.append('[');
      for (Object item : list) {
        separate(out, '[');
        out.append(inner);
        lines(item, depth + 1, out);
      }
      out.append("\n").append("  ".repeat(depth)).append(']');
    } else {
      json(value, depth, out);
    }
  }

  private static void json(Object value, int depth, StringBuilder out) {
    check(depth, out);
    if (value instanceof Map<?, ?> map) {
      out.append('{');
      TemplateValueOperations.asMap(map)
          .forEach(
              (key, item) -> {
                separate(out, '{');
                json(key, depth + 1, out);
                out.append(':');
                json(item, depth + 1, out);
              });
      out.append('}');
    } else if (value instanceof List<?> list) {
      out.append('[');
      for (Object item : list) {
        separate(out, '[');
        json(item, depth + 1, out);
      }
      out.append(']');
    } else if (value instanceof String text) {
      quoted(text, out);
    } else if (value instanceof TemplateValueOperations.Unknown unknown) {
      out.append(UnknownValueMarkers.of(unknown));
    } else {
      out.append(TemplateValueOperations.isNothing(value) ? "null" : plain(value));
    }
  }

  /** JSON prints integers without an exponent, unlike Go's default format. */
  private static String plain(Object value) {
    return value instanceof Double number && Math.abs(number) < 1e21
        ? new BigDecimal(number.toString()).stripTrailingZeros().toPlainString()
        : TemplateValueOperations.text(value);
  }

  private static void separate(StringBuilder out, char open) {
    if (out.charAt(out.length() - 1) != open) {
      out.append(',');
    }
  }

  static void quoted(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> out.append(c);
      }
    }
    out.append('"');
  }

  private static void check(int depth, StringBuilder out) {
    if (depth > DEPTH_MAX || out.length() > LENGTH_MAX) {
      throw new InvalidTemplateException("a value is too large or too deep to be written", 1);
    }
  }
}
