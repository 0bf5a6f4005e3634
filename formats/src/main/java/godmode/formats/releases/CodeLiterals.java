package godmode.formats.releases;

import godmode.core.fact.SourceLocation;
import godmode.formats.releases.CodeTokens.Kind;
import godmode.formats.releases.CodeTokens.Token;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the literals that code in any language passes or assigns: objects, maps, lists, named
 * arguments and Nix attributes. Computed values are unresolved.
 */
final class CodeLiterals {
  private static final int DEPTH_MAX = 60;

  /** Functions that read the file whose name they are given. */
  private static final Set<String> READERS =
      Set.of("file", "readfilesync", "readfile", "open", "read_text", "fileasset");

  private final CodeTokens tokens;
  private int next;
  private int depth;

  private CodeLiterals(CodeTokens tokens) {
    this.tokens = tokens;
  }

  /** The value that begins at an opening bracket. */
  static ConfigNode at(String file, String text, int start) {
    return new CodeLiterals(CodeTokens.of(file, text, start)).value();
  }

  /** The arguments that begin at a parenthesis: by number and name, with the fields of the last. */
  static ConfigNode arguments(String file, String text, int parenthesis) {
    CodeLiterals code = new CodeLiterals(CodeTokens.of(file, text, parenthesis));
    SourceLocation at = code.place();
    code.next++;
    return flat(ConfigNode.mapping(at, code.entries(")")));
  }

  /** Objects among the arguments are what other languages write as named arguments. */
  private static ConfigNode flat(ConfigNode arguments) {
    List<ConfigNode.Entry> all = new ArrayList<>();
    for (ConfigNode.Entry entry : arguments.entries()) {
      all.add(entry);
      if (entry.key().matches("\\d+") && entry.value().isMapping()) {
        all.addAll(entry.value().entries());
      }
    }
    return ConfigNode.mapping(arguments.place(), all);
  }

  private SourceLocation place() {
    return tokens.place(peek().offset());
  }

  private Token peek() {
    return tokens.get(next);
  }

  private ConfigNode value() {
    SourceLocation at = place();
    if (++depth > DEPTH_MAX) {
      depth--;
      return skipped(at);
    }
    ConfigNode first = operand();
    depth--;
    boolean ends = peek().breaks() || peek().kind() == Kind.END || endsValue(peek());
    return ends ? first : skipped(at);
  }

  private static boolean endsValue(Token token) {
    return token.kind() == Kind.SIGN && ",;)]}".contains(token.text());
  }

  /** Skips a computed expression and returns it as unresolved. */
  private ConfigNode skipped(SourceLocation at) {
    int open = 0;
    while (peek().kind() != Kind.END) {
      Token token = peek();
      if (open == 0 && (endsValue(token) || token.breaks())) {
        break;
      }
      if (token.kind() == Kind.SIGN) {
        open += "([{".contains(token.text()) ? 1 : ")]}".contains(token.text()) ? -1 : 0;
      }
      next++;
    }
    return ConfigNode.unresolved(at, "", "it is computed by code");
  }

  private ConfigNode operand() {
    Token token = peek();
    SourceLocation at = place();
    next++;
    if (token.kind() == Kind.TEXT) {
      return calls(ConfigNode.scalar(at, token.text(), true));
    }
    if (token.kind() == Kind.WORD) {
      return word(token, at);
    }
    switch (token.text()) {
      case "{" -> {
        return ConfigNode.mapping(at, entries("}"));
      }
      case "[" -> {
        return ConfigNode.sequence(at, entries("]").stream().map(ConfigNode.Entry::value).toList());
      }
      case "(" -> {
        List<ConfigNode.Entry> inside = entries(")");
        return inside.size() == 1 ? inside.get(0).value() : ConfigNode.mapping(at, inside);
      }
      case "&", "*", "|" -> {
        return operand();
      }
      default -> {
        next--;
        return skipped(at);
      }
    }
  }

  private ConfigNode word(Token word, SourceLocation at) {
    if (word.text().equals("new") && peek().kind() == Kind.WORD) {
      return operand();
    }
    if (peek().is("<") && !peek().breaks()) {
      while (peek().kind() != Kind.END && !peek().is(">")) {
        next++; // the type of a collection
      }
      next++;
    }
    while (peek().is("[")
        && tokens.get(next + 1).kind() == Kind.WORD
        && tokens.get(next + 2).is("]")
        && !peek().breaks()) {
      next += 3; // map[string]any
    }
    if (peek().is("(") && !peek().breaks()) {
      next++;
      return calls(call(word.text(), ConfigNode.mapping(at, entries(")"))));
    }
    if (peek().is("{") && !peek().breaks()) {
      next++;
      return ConfigNode.mapping(at, entries("}"));
    }
    boolean constant = word.text().matches("[-\\d.]+|(?i)true|false|null|none|nil");
    return constant
        ? ConfigNode.scalar(at, word.text().replaceFirst("(?i)^(none|nil)$", "null"), false)
        : ConfigNode.unresolved(at, word.text(), word.text() + " has no value there");
  }

  /** The result of a function call, if it is obvious from the arguments. */
  private static ConfigNode call(String name, ConfigNode arguments) {
    String last = name.substring(name.lastIndexOf('.') + 1);
    Optional<ConfigNode> only = arguments.at("0");
    if (READERS.contains(last.toLowerCase(Locale.ROOT))
        && only.filter(ConfigNode::isScalar).isPresent()) {
      return only.get().withTag(ValueLayers.FILE);
    }
    if (last.equals("of") && arguments.entries().size() % 2 == 0) {
      List<ConfigNode.Entry> pairs = new ArrayList<>();
      for (int i = 0; i + 1 < arguments.entries().size(); i += 2) {
        ConfigNode key = arguments.entries().get(i).value();
        pairs.add(
            new ConfigNode.Entry(
                key.written(), key.place(), arguments.entries().get(i + 1).value()));
      }
      return ConfigNode.mapping(arguments.place(), pairs);
    }
    return only.isPresent() && arguments.entries().size() == 1 ? only.get() : arguments;
  }

  /** Builders name a field in each call: {@code .chart("rabbitmq").version("16.0.16")}. */
  private ConfigNode calls(ConfigNode start) {
    ConfigNode built = start;
    while (peek().is(".") || (peek().kind() == Kind.WORD && peek().text().startsWith("."))) {
      if (peek().is(".")) {
        next++;
      }
      Token name = peek();
      SourceLocation at = place();
      next++;
      if (!peek().is("(")) {
        return ConfigNode.unresolved(at, "", "it is computed by code");
      }
      next++;
      ConfigNode arguments = ConfigNode.mapping(at, entries(")"));
      if (built.isMapping() && !arguments.entries().isEmpty()) {
        List<ConfigNode.Entry> more = new ArrayList<>(built.entries());
        more.add(new ConfigNode.Entry(name.text(), at, call(name.text(), arguments)));
        built = ConfigNode.mapping(built.place(), more);
      }
    }
    return built;
  }

  /** Named and numbered values up to a closing bracket. */
  private List<ConfigNode.Entry> entries(String close) {
    List<ConfigNode.Entry> found = new ArrayList<>();
    int number = 0;
    while (peek().kind() != Kind.END) {
      Token token = peek();
      if (token.is(close)) {
        next++;
        return found;
      }
      if (token.kind() == Kind.SIGN && ",;".contains(token.text())) {
        next++;
        continue;
      }
      int before = next;
      SourceLocation at = place();
      Optional<String> key = key();
      if (key.isPresent()) {
        add(found, key.get(), at, value());
      } else {
        add(found, String.valueOf(number++), at, value());
      }
      if (next == before) {
        next++;
      }
    }
    return found;
  }

  private static void add(
      List<ConfigNode.Entry> found, String key, SourceLocation at, ConfigNode value) {
    String first = key;
    ConfigNode own = value;
    int dot = key.indexOf('.');
    if (dot > 0 && key.matches("[A-Za-z_][\\w-]*(\\.[A-Za-z_][\\w-]*)+")) {
      first = key.substring(0, dot);
      own = HelmSetPaths.tree(key.substring(dot + 1), value);
    }
    for (int i = 0; i < found.size(); i++) {
      ConfigNode.Entry other = found.get(i);
      if (other.key().equals(first) && own.isMapping() && other.value().isMapping()) {
        found.set(i, new ConfigNode.Entry(first, other.keyPlace(), merged(other.value(), own)));
        return;
      }
    }
    found.add(new ConfigNode.Entry(first, at, own));
  }

  /** Two paths into one mapping are that mapping. */
  private static ConfigNode merged(ConfigNode one, ConfigNode other) {
    List<ConfigNode.Entry> entries = new ArrayList<>(one.entries());
    for (ConfigNode.Entry entry : other.entries()) {
      add(entries, entry.key(), entry.keyPlace(), entry.value());
    }
    return ConfigNode.mapping(one.place(), entries);
  }

  /** The name before a value: {@code name =}, {@code "name":}, {@code ["name"] =}. */
  private Optional<String> key() {
    Token token = peek();
    Token after = tokens.get(next + 1);
    if (token.is("[")
        && after.kind() == Kind.TEXT
        && tokens.get(next + 2).is("]")
        && divides(tokens.get(next + 3))) {
      next += 4;
      return Optional.of(after.text());
    }
    if (token.kind() != Kind.WORD && token.kind() != Kind.TEXT) {
      return Optional.empty();
    }
    if (divides(after)) {
      next += 2;
      return Optional.of(token.text());
    }
    if (after.is("+") && divides(tokens.get(next + 2))) {
      next += 3;
      return Optional.of(token.text());
    }
    return Optional.empty();
  }

  private static boolean divides(Token token) {
    return token.kind() == Kind.SIGN && Set.of("=", ":", "=>", "::", ":=").contains(token.text());
  }
}
