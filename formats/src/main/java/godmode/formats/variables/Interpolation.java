package godmode.formats.variables;

import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Interpolates variables in all forms of the Compose Specification (12-interpolation.md).
 *
 * <p>A string that needs an unset variable becomes unresolved. Compose would substitute an empty
 * string, but the variable may well be set at deployment.
 */
public final class Interpolation {
  /** The maximum result length, in characters, because variables can expand exponentially. */
  static final int LENGTH_MAX = 64 * 1024;

  /** How deep a default may hold another default. */
  static final int NESTING_MAX = 20;

  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  private static final Pattern BODY =
      Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)(?:(:?[-?+])(.*))?", Pattern.DOTALL);

  private final Variables variables;

  public Interpolation(Variables variables) {
    this.variables = variables;
  }

  /** A text after replacement, or the reason why it has none. */
  private record Expansion(String text, String reason) {
    static Expansion of(String text) {
      return new Expansion(text, "");
    }

    static Expansion none(String reason) {
      return new Expansion("", reason);
    }

    boolean failed() {
      return !reason.isEmpty();
    }
  }

  /** The whole tree with every scalar's variables replaced; keys are never touched. */
  public ConfigNode tree(ConfigNode node) {
    if (node.isScalar()) {
      return node.isNull() ? node : scalar(node).withTag(node.tag());
    }
    return ConfigTreeCopier.map(node, this::tree);
  }

  /** One scalar. Where it is nothing but a variable, the place of the variable's value is kept. */
  public ConfigNode scalar(ConfigNode node) {
    String written = node.written();
    if (written.indexOf('$') < 0) {
      return node;
    }
    Expansion expansion = expand(written, 0);
    if (expansion.failed()) {
      return ConfigNode.unresolved(node.place(), written, expansion.reason());
    }
    SourceLocation place = onlyVariable(written).map(ConfigNode::place).orElse(node.place());
    return ConfigNode.scalar(place, expansion.text(), node.quoted() || expansion.text().isEmpty());
  }

  /** The value that a text consists of, if it is one variable and that has a value. */
  private Optional<ConfigNode> onlyVariable(String written) {
    boolean braces = written.startsWith("${") && closing(written, 0) == written.length() - 1;
    Matcher body =
        BODY.matcher(
            braces ? written.substring(2, written.length() - 1) : written.replaceFirst("^\\$", ""));
    if (!written.startsWith("$") || !body.matches()) {
      return Optional.empty();
    }
    String operator = body.group(2) == null ? "" : body.group(2);
    if (operator.endsWith("+") || (!braces && !operator.isEmpty())) {
      return Optional.empty();
    }
    return operator.startsWith(":") ? nonEmpty(body.group(1)) : variables.get(body.group(1));
  }

  private Optional<ConfigNode> nonEmpty(String name) {
    return variables.get(name).filter(value -> !value.written().isEmpty());
  }

  private Expansion expand(String text, int nesting) {
    if (nesting > NESTING_MAX) {
      return Expansion.none("variables are nested deeper than " + NESTING_MAX + " levels");
    }
    StringBuilder out = new StringBuilder();
    Matcher name = NAME.matcher(text);
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i);

      if (c != '$' || i + 1 == text.length()) {
        out.append(c);
        i++;
      } else if (text.charAt(i + 1) == '$') {
        out.append('$');
        i += 2;
      } else if (text.charAt(i + 1) == '{') {
        int end = closing(text, i);
        Expansion value =
            end < 0
                ? Expansion.none("a '${' has no closing brace; write a literal $ as $$")
                : braced(text.substring(i + 2, end), nesting);
        if (value.failed()) {
          return value;
        }
        out.append(value.text());
        i = end + 1;
      } else if (name.region(i + 1, text.length()).lookingAt()) {
        Expansion value = value(name.group());
        if (value.failed()) {
          return value;
        }
        out.append(value.text());
        i = name.end();
      } else {
        out.append(c);
        i++;
      }
      if (out.length() > LENGTH_MAX) {
        return Expansion.none("its value is longer than " + LENGTH_MAX + " characters");
      }
    }
    return Expansion.of(out.toString());
  }

  /** The position of the brace that closes the one after the dollar sign, or -1. */
  private static int closing(String text, int dollar) {
    int open = 0;
    for (int i = dollar + 1; i < text.length(); i++) {
      if (text.charAt(i) == '{') {
        open++;
      } else if (text.charAt(i) == '}' && --open == 0) {
        return i;
      }
    }
    return -1;
  }

  private Expansion braced(String body, int nesting) {
    Matcher parts = BODY.matcher(body);
    if (!parts.matches()) {
      return Expansion.none("'${…}' holds no valid variable name; write a literal $ as $$");
    }
    String name = parts.group(1);
    String operator = parts.group(2) == null ? "" : parts.group(2);
    String word = parts.group(3) == null ? "" : parts.group(3);
    Optional<ConfigNode> value = operator.startsWith(":") ? nonEmpty(name) : variables.get(name);
    return switch (operator) {
      case "-", ":-" -> value.isPresent() ? value(name) : expand(word, nesting + 1);
      case "+", ":+" ->
          value.filter(known -> !known.isUnresolved()).isPresent()
              ? expand(word, nesting + 1)
              : replacement(name);
      case "?", ":?" -> value.isPresent() ? value(name) : required(name, word);
      default -> value(name);
    };
  }

  private Expansion value(String name) {
    Optional<ConfigNode> value = variables.get(name);
    if (value.isEmpty()) {
      return Expansion.none("variable " + name + " has no value in the repository");
    }
    return value.get().isUnresolved()
        ? Expansion.none(value.get().reason())
        : Expansion.of(value.get().written());
  }

  /**
   * A variable that is set but empty gives no replacement; an unset or unresolved one gives an
   * unknown result.
   */
  private Expansion replacement(String name) {
    return variables.get(name).filter(known -> !known.isUnresolved()).isPresent()
        ? Expansion.of("")
        : value(name);
  }

  private static Expansion required(String name, String message) {
    String given = message.isBlank() ? "" : " (" + message.strip() + ")";
    return Expansion.none("variable " + name + " is required and not in the repository" + given);
  }
}
