package godmode.detectors.app.kotlin;

import godmode.code.program.AnnotationUse;
import godmode.code.program.Invocation;
import godmode.code.program.JavaSource;
import godmode.code.program.StringValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scans a Kotlin file for annotations, strings, and calls on variables with a declared type. */
final class KotlinScanner {
  private static final Pattern ANNOTATION =
      Pattern.compile("@(?:[a-z]+:)?(?:[a-z]\\w*\\.)*([A-Z]\\w*)\\b");
  private static final Pattern TYPED =
      Pattern.compile("\\b([a-z]\\w*)\\s*:\\s*(?:[a-z]\\w*\\.)*([A-Z]\\w*)");
  private static final Pattern MADE =
      Pattern.compile("\\bval\\s+([a-z]\\w*)\\s*=\\s*([A-Z]\\w*)(?:<[^<>()]*>)?\\(");
  private static final Pattern CALL =
      Pattern.compile(
          "\\b([A-Za-z]\\w*)\\s*[?!]{0,2}\\.\\s*([a-z]\\w*)\\s*(?:<[^()\"{};=]{0,100}>)?\\(");
  private static final Pattern NEXT_CALL =
      Pattern.compile("\\s*[?!]{0,2}\\.\\s*([a-z]\\w*)\\s*(?:<[^()\"{};=]{0,100}>)?\\(");
  private static final Pattern CONSTANT =
      Pattern.compile("\\bconst\\s+val\\s+([A-Z]\\w*)(?:\\s*:\\s*String)?\\s*=\\s*(\"[^\"\\n]*\")");
  private static final Pattern NAMED =
      Pattern.compile("([a-z]\\w*)\\s*=(?!=)\\s*(.*)", Pattern.DOTALL);
  private static final Pattern ARRAY =
      Pattern.compile("(?:\\[|arrayOf\\s*\\()(.*)[\\])]", Pattern.DOTALL);
  private static final Pattern CLASS = Pattern.compile("(?:\\w+\\.)*(\\w+)::class(?:\\.java)?");
  private static final Pattern ADDRESS = Pattern.compile("\"(?:https?|lb|wss?)://[^\"\\n]*\"");

  private final MaskedKotlinText text;
  private final String code;
  private final Map<String, String> constants = new HashMap<>();

  private KotlinScanner(MaskedKotlinText text) {
    this.text = text;
    this.code = text.code();
  }

  /** Scans one file of a module. */
  static JavaSource of(String folder, String path, String written) {
    KotlinScanner scan = new KotlinScanner(new MaskedKotlinText(path, written));
    Matcher constant = CONSTANT.matcher(scan.code);
    while (constant.find()) {
      scan.constants.putIfAbsent(constant.group(1), MaskedKotlinText.valueOf(constant.group(2)));
    }
    Map<String, String> types = scan.types();
    return new JavaSource(
        folder,
        path,
        scan.annotations(),
        scan.calls(types),
        scan.addresses(),
        new TreeSet<>(types.values()),
        List.of(),
        true);
  }

  /** The types of fields and parameters. A name that is declared twice has no known type. */
  private Map<String, String> types() {
    Map<String, Set<String>> found = new LinkedHashMap<>();
    for (Pattern pattern : List.of(TYPED, MADE)) {
      Matcher typed = pattern.matcher(code);
      while (typed.find()) {
        if (!text.isQuoted(typed.start())) {
          found.computeIfAbsent(typed.group(1), unused -> new TreeSet<>()).add(typed.group(2));
        }
      }
    }
    Map<String, String> types = new LinkedHashMap<>();
    found.forEach(
        (name, all) -> {
          if (all.size() == 1) {
            types.put(name, all.iterator().next());
          }
        });
    return types;
  }

  private List<AnnotationUse> annotations() {
    List<AnnotationUse> found = new ArrayList<>();
    Matcher use = ANNOTATION.matcher(code);
    while (use.find()) {
      if (text.isQuoted(use.start())) {
        continue;
      }
      Map<String, List<StringValue>> values = new LinkedHashMap<>();
      if (use.end() < code.length() && code.charAt(use.end()) == '(') {
        for (Part part : parts(use.end())) {
          Matcher named = NAMED.matcher(part.text());
          boolean isNamed = !part.text().startsWith("\"") && named.matches();
          String value = isNamed ? named.group(2) : part.text();
          int at = part.at() + part.text().length() - value.length();
          values
              .computeIfAbsent(isNamed ? named.group(1) : "value", unused -> new ArrayList<>())
              .addAll(values(value, at));
        }
      }
      found.add(new AnnotationUse(use.group(1), values, text.at(use.start())));
    }
    return found;
  }

  private List<StringValue> values(String value, int at) {
    Matcher array = ARRAY.matcher(value);
    if (!array.matches()) {
      return List.of(new StringValue(value(value), text.at(at)));
    }
    int from = value.indexOf(value.charAt(0) == '[' ? '[' : '(');
    List<StringValue> found = new ArrayList<>();
    for (Part part : parts(at + from)) {
      found.add(new StringValue(value(part.text()), text.at(part.at())));
    }
    return found;
  }

  /** Resolves a string, a constant of the file or a class name; anything else is unknown. */
  private String value(String written) {
    String one = written.strip();
    if (one.length() > 1 && one.startsWith("\"") && one.endsWith("\"")) {
      boolean whole = !one.startsWith("\"\"\"") && one.indexOf('"', 1) < one.length() - 1;
      return whole && !one.contains("\\\"") ? StringValue.UNKNOWN : MaskedKotlinText.valueOf(one);
    }
    Matcher type = CLASS.matcher(one);
    if (type.matches()) {
      return type.group(1);
    }
    String name = one.substring(one.lastIndexOf('.') + 1);
    return Optional.ofNullable(constants.get(name)).orElse(StringValue.UNKNOWN);
  }

  /** An argument and its offset. */
  private record Part(String text, int at) {}

  /** The comma-separated arguments in the parentheses that open here. */
  private List<Part> parts(int open) {
    List<Part> found = new ArrayList<>();
    int depth = 0;
    int from = open + 1;
    for (int i = open; i < code.length(); i++) {
      char c = code.charAt(i);
      if (text.isQuoted(i)) {
        continue;
      }
      depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
      if (depth == 0 || (c == ',' && depth == 1)) {
        add(from, i, found);
        from = i + 1;
      }
      if (depth == 0) {
        break;
      }
    }
    return found;
  }

  private void add(int from, int to, List<Part> parts) {
    String part = code.substring(from, to);
    int start = part.length() - part.stripLeading().length();
    if (!part.isBlank()) {
      parts.add(new Part(part.strip(), from + start));
    }
  }

  private List<Invocation> calls(Map<String, String> types) {
    List<Invocation> found = new ArrayList<>();
    Matcher call = CALL.matcher(code);
    while (call.find()) {
      String on = call.group(1);
      String type = Character.isUpperCase(on.charAt(0)) ? on : types.get(on);
      if (type != null && !text.isQuoted(call.start())) {
        found.add(invocation(type, call.group(2), call.start(2), call.end() - 1));
        Matcher next = NEXT_CALL.matcher(code);
        int end = end(call.end() - 1);
        while (next.region(end, code.length()).lookingAt()) {
          found.add(invocation(type, next.group(1), next.start(1), next.end() - 1));
          end = end(next.end() - 1);
        }
      }
    }
    return found;
  }

  private Invocation invocation(String type, String method, int at, int open) {
    List<StringValue> arguments =
        parts(open).stream()
            .map(part -> new StringValue(value(part.text()), text.at(part.at())))
            .toList();
    return new Invocation(type, method, arguments, text.at(at));
  }

  /** The offset after the parentheses that open here. */
  private int end(int open) {
    int depth = 0;
    for (int i = open; i < code.length(); i++) {
      char c = code.charAt(i);
      if (!text.isQuoted(i)) {
        depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
        if (depth == 0) {
          return i + 1;
        }
      }
    }
    return code.length();
  }

  private List<StringValue> addresses() {
    List<StringValue> found = new ArrayList<>();
    Matcher address = ADDRESS.matcher(code);
    while (address.find()) {
      found.add(
          new StringValue(MaskedKotlinText.valueOf(address.group()), text.at(address.start())));
    }
    return found;
  }
}
