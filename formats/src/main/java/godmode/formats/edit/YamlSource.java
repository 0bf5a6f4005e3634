package godmode.formats.edit;

import godmode.core.fact.SourceLocation;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * One document of a YAML or JSON file, or of a Helm template, for editing. Immutable. A path is a
 * list of keys and indexes.
 */
public final class YamlSource {
  private static final Pattern ACTION = Pattern.compile("(?s)\\{\\{.{0,2000}?}}");
  private static final Pattern NAME = Pattern.compile("(?i).*\\.(ya?ml|json)|(.*/)?mongod\\.conf");

  private static final Pattern SEPARATOR = Pattern.compile("(?m)^---(?=\\s|$)");

  private final String file;
  private final boolean template;

  /** Only this document is parsed, so that an edit in a large bundle of manifests is quick. */
  private final String text;

  private final String above;
  private final String below;
  private final Node root;

  private YamlSource(String file, String above, String text, String below) {
    this.file = file;
    this.above = above;
    this.text = text;
    this.below = below;
    this.template = ("/" + file).contains("/templates/") && text.contains("{{");
    this.root = parse(file, template ? withoutActions(text) : text);
  }

  /** Whether the name of a file says that it is YAML or JSON. */
  public static boolean isYaml(String file) {
    return NAME.matcher(file).matches();
  }

  /**
   * The document that contains a place.
   *
   * @throws EditRefused if the text cannot be parsed
   */
  public static YamlSource at(String text, SourceLocation at) {
    int offset = Lines.offset(text, at);
    int start = 0;
    int end = text.length();
    for (Matcher separator = SEPARATOR.matcher(text); separator.find(); ) {
      if (separator.start() > offset && !isBlank(text.substring(start, separator.start()))) {
        end = separator.start();
        break;
      }
      start = separator.start();
    }
    return new YamlSource(
        at.file(), text.substring(0, start), text.substring(start, end), text.substring(end));
  }

  private static boolean isBlank(String yaml) {
    return yaml.lines().allMatch(line -> line.isBlank() || line.stripLeading().startsWith("#"));
  }

  private static Node parse(String file, String yaml) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(10_000);
    options.setTagInspector(tag -> true); // nothing is instantiated
    Node root;
    try {
      root = isYaml(file) ? new Yaml(options).compose(new StringReader(yaml)) : null;
    } catch (YAMLException malformed) {
      root = null;
    }
    if (root == null) {
      throw new EditRefused(file + " is not plain YAML that can be edited");
    }
    return root;
  }

  /** Actions that start a line become blanks, and others a word of the same length. */
  private static String withoutActions(String text) {
    StringBuilder masked = new StringBuilder(text);
    for (Matcher action = ACTION.matcher(text); action.find(); ) {
      boolean alone = masked.substring(Lines.start(text, action.start()), action.start()).isBlank();
      for (int i = action.start(); i < action.end(); i++) {
        char c = text.charAt(i);
        alone |= c == '\n';
        if (c != '\n' && c != '\r') {
          masked.setCharAt(i, alone ? ' ' : 'x');
        }
      }
    }
    return masked.toString();
  }

  /** Whether this is a Helm template, of which only the fixed text is known. */
  public boolean isTemplate() {
    return template;
  }

  public String file() {
    return file;
  }

  /** The text of the whole file. */
  public String text() {
    return above + text + below;
  }

  /** The text of this document. */
  public String document() {
    return text;
  }

  /** A path from its parts; a part that is a list stands for its items. */
  public static List<String> path(Object... parts) {
    List<String> path = new ArrayList<>();
    for (Object part : parts) {
      if (part instanceof List<?> names) {
        names.forEach(name -> path.add(name.toString()));
      } else {
        path.add(part.toString());
      }
    }
    return List.copyOf(path);
  }

  /** The path of the innermost value that contains a place, or whose key does. */
  public List<String> pathAt(SourceLocation at) {
    int offset = Lines.offset(text(), at) - above.length();
    int index = text.codePointCount(0, Math.max(0, Math.min(offset, text.length())));
    List<String> path = new ArrayList<>();
    Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Optional<Node> here = Optional.of(root); here.isPresent() && seen.add(here.get()); ) {
      Optional<String> name = nameAt(here.get(), index);
      name.ifPresent(path::add);
      Node parent = here.get();
      here = name.flatMap(it -> YamlEditor.child(parent, it));
    }
    return path;
  }

  private static Optional<String> nameAt(Node node, int index) {
    String name = null;
    if (node instanceof MappingNode mapping) {
      for (NodeTuple tuple : mapping.getValue()) {
        name = tuple.getKeyNode().getStartMark().getIndex() <= index ? YamlEditor.key(tuple) : name;
      }
    } else if (node instanceof SequenceNode sequence) {
      for (int i = 0; i < sequence.getValue().size(); i++) {
        int start = sequence.getValue().get(i).getStartMark().getIndex();
        name = start <= index && start >= node.getStartMark().getIndex() ? "" + i : name;
      }
    }
    return Optional.ofNullable(name);
  }

  private Optional<Node> node(List<String> path) {
    return editor().at(path);
  }

  /** Whether the path leads to a value, null included. */
  public boolean has(List<String> path) {
    return node(path).isPresent();
  }

  /** The value of the scalar at a path. */
  public Optional<String> scalar(List<String> path) {
    return node(path).filter(ScalarNode.class::isInstance).map(it -> ((ScalarNode) it).getValue());
  }

  /** Whether the path leads to a literal or folded block of text. */
  boolean isBlock(List<String> path) {
    return node(path).orElse(root) instanceof ScalarNode scalar
        && (scalar.getScalarStyle() == ScalarStyle.LITERAL
            || scalar.getScalarStyle() == ScalarStyle.FOLDED);
  }

  /** The characters of the scalar at a path, with its quotes. */
  public Span span(List<String> path) {
    Node node = node(path).orElseThrow();
    return new Span(
        file,
        above.length() + YamlEditor.index(text, node.getStartMark()),
        above.length() + YamlEditor.index(text, node.getEndMark()));
  }

  /** The lines of the entry at a path, from its key to the end of its value. */
  public Span lines(List<String> path) {
    Span lines = editor().lines(file, path);
    return new Span(file, above.length() + lines.start(), above.length() + lines.end());
  }

  /** Whether the path leads to a collection in brackets or braces. */
  boolean isFlow(List<String> path) {
    return node(path).filter(YamlEditor::isFlow).isPresent();
  }

  /** The keys of the mapping at a path. */
  public List<String> keys(List<String> path) {
    return node(path).orElse(null) instanceof MappingNode mapping
        ? mapping.getValue().stream().map(YamlEditor::key).toList()
        : List.of();
  }

  /** The paths of the items of the list at a path. */
  public List<List<String>> items(List<String> path) {
    List<List<String>> items = new ArrayList<>();
    if (node(path).orElse(null) instanceof SequenceNode sequence) {
      sequence.getValue().forEach(unused -> items.add(path(path, items.size())));
    }
    return items;
  }

  /** The path that a new last item of a list gets. */
  public List<String> nextItem(List<String> list) {
    return path(list, items(list).size());
  }

  /**
   * Sets a value, and adds the collections that lead to it.
   *
   * @param value as it is written, with quotes if it needs any
   * @throws EditRefused if that would change an anchor or hide what a merge key supplies
   */
  public YamlSource set(List<String> path, String value) {
    Node here = root;
    for (int i = 0; i < path.size(); i++) {
      Optional<Node> next = YamlEditor.child(here, path.get(i));
      if (next.isEmpty()) {
        if (i < path.size() - 1 && isMerged(here, path.get(i), 0)) {
          throw shared(path.get(i));
        }
        if (here instanceof ScalarNode && (isTemplate() || !YamlEditor.isNull(here))) {
          throw new EditRefused(path.get(Math.max(0, i - 1)) + " in " + file + " is computed");
        }
        break;
      }
      if (next.get().getStartMark().getIndex() < here.getStartMark().getIndex()) {
        throw shared(path.get(i));
      }
      here = next.get();
    }
    return with(editor().set(path, new YamlEditor.Value(value, List.of())));
  }

  private EditRefused shared(String key) {
    return new EditRefused(key + " in " + file + " comes from an anchor that others may share");
  }

  private static boolean isMerged(Node node, String key, int depth) {
    Node merged = depth < 8 ? YamlEditor.child(node, "<<").orElse(null) : null;
    List<Node> sources =
        merged instanceof SequenceNode list
            ? list.getValue()
            : merged == null ? List.of() : List.of(merged);
    return sources.stream()
        .anyMatch(it -> YamlEditor.child(it, key).isPresent() || isMerged(it, key, depth + 1));
  }

  /** Copies a tree of this document to a path of another document, or of the same. */
  public YamlSource copy(List<String> from, YamlSource into, List<String> to) {
    if (scalar(from).isPresent()) {
      String written = span(from).in(text());
      if (written.contains("\n") || written.startsWith("&")) {
        throw new EditRefused(String.join(".", from) + " in " + file + " cannot be copied");
      }
      return into.set(to, written);
    }
    if (isFlow(from)
        && !items(from).isEmpty()
        && !span(from).in(text()).matches("(?s)&.*|.*\\n.*")) {
      return into.set(to, span(from).in(text()));
    }
    YamlSource copied = into;
    for (String key : keys(from)) {
      copied = copy(path(from, key), copied, path(to, key));
    }
    for (List<String> item : items(from)) {
      copied = copy(item, copied, copied.nextItem(to));
    }
    return copied;
  }

  /** Removes an entry or an item of a block collection, with its lines. */
  public YamlSource remove(List<String> path) {
    return with(editor().removed(path));
  }

  /** Removes an entry or an item, and the collection that it leaves empty. */
  YamlSource prune(List<String> path) {
    List<String> parent = path.subList(0, path.size() - 1);
    boolean only = keys(parent).size() + items(parent).size() == 1;
    return remove(only && !parent.isEmpty() ? parent : path);
  }

  /** Renames the last key of a path. */
  public YamlSource rename(List<String> path, String key) {
    return with(editor().renamed(path, key));
  }

  /** Adds a document after this one, and returns the new one. */
  public YamlSource addDocument(String key, String value) {
    String end = Lines.ending(text);
    String before = above + (text.endsWith("\n") ? text : text + end);
    return new YamlSource(file, before, "---" + end + key + ": " + value + end, below);
  }

  private YamlSource with(String changed) {
    return new YamlSource(file, above, changed, below);
  }

  boolean isJson() {
    return file.toLowerCase(Locale.ROOT).endsWith(".json");
  }

  private YamlEditor editor() {
    return new YamlEditor(
        text, Optional.of(root), new AnyShape(), YamlStyle.of(text + above, isJson()));
  }

  /** Numbers are indexes. In a template, a line above a required key is outside all conditions. */
  private static final class AnyShape implements YamlShape {
    private static final Map<String, String> ABOVE =
        Map.of(
            "strategy",
            "template",
            "podManagementPolicy",
            "template",
            "affinity",
            "containers",
            "securityContext",
            "containers",
            "terminationGracePeriodSeconds",
            "containers",
            "startupProbe",
            "livenessProbe",
            "publishNotReadyAddresses",
            "clusterIP");

    @Override
    public boolean isItem(String name) {
      return name.matches("\\d{1,6}");
    }

    @Override
    public YamlShape below(String name) {
      return new AnyShape();
    }

    @Override
    public boolean precedes(String added, String existing) {
      return existing.equals(ABOVE.get(added));
    }
  }
}
