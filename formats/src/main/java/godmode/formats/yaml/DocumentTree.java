package godmode.formats.yaml;

import godmode.core.evidence.ProblemKind;
import godmode.core.fact.SourceLocation;
import godmode.formats.ReadProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Builds the tree of one document from the parser's events.
 *
 * <p>It avoids SnakeYAML's node graph, which cannot distinguish explicit from implicit tags, has
 * its own alias limits, and silently keeps the last of two duplicate keys.
 */
final class DocumentTree {
  private static final String STANDARD_TAGS = "tag:yaml.org,2002:";
  private static final String MERGE = "<<";

  /** Aliased text counts toward the limit too, because readers process each copy. */
  private static final int CHARACTERS_PER_NODE = 20;

  /** Many detectors look at every word of a command. Linux has the same limit for one argument. */
  private static final int COMMAND_LENGTH_MAX = 128 * 1024;

  private static final Set<String> COMMANDS = Set.of("command", "args", "entrypoint");

  private final Parser parser;
  private final MarkLocator locator;
  private final List<ReadProblem> problems;
  private final List<ReadProblem> notices;
  private final long nodesMax;
  private final Map<String, ConfigNode> anchors = new HashMap<>();
  private long nodes;
  private int depth;

  DocumentTree(
      Parser parser,
      MarkLocator locator,
      List<ReadProblem> problems,
      List<ReadProblem> notices,
      long nodesMax) {
    this.problems = problems;
    this.parser = parser;
    this.locator = locator;
    this.notices = notices;
    this.nodesMax = nodesMax;
  }

  /** The next value. */
  ConfigNode value() {
    Event event = parser.getEvent();
    if (event instanceof AliasEvent alias) {
      return alias(alias);
    }
    SourceLocation at = locator.place(event.getStartMark());
    count(at, 1);
    ConfigNode value;
    if (event instanceof ScalarEvent scalar) {
      value = tagged(scalar(scalar), scalar.getTag());
    } else {
      CollectionStartEvent start = (CollectionStartEvent) event;
      forget(start);
      depth++;
      checkDepth(at, depth);
      value = tagged(event.is(Event.ID.MappingStart) ? mapping(at) : sequence(at), start.getTag());
      depth--;
    }
    remember((NodeEvent) event, value);
    return value;
  }

  /**
   * The next value, with a notice if it only looks like the number, word or entry that it is not.
   */
  private ConfigNode checkedValue() {
    ConfigNode value = value();
    if (value.isScalar() && !value.quoted() && SyntaxErrors.hasFalseSpace(value.written())) {
      notices.add(new ReadProblem(value.place(), SyntaxErrors.FALSE_SPACES));
    }
    return value;
  }

  private ConfigNode alias(AliasEvent alias) {
    SourceLocation at = locator.place(alias.getStartMark());
    ConfigNode target = anchors.get(alias.getAnchor());
    if (target == null) {
      throw new RejectedDocumentException(
          at,
          "not valid YAML: an alias has no anchor before it; define the anchor, or quote a value"
              + " that starts with *",
          ProblemKind.LOST_DOCUMENT);
    }
    count(at, target.nodes() + target.characters() / CHARACTERS_PER_NODE);
    checkDepth(at, depth + target.depth());
    return target;
  }

  /**
   * An anchor that is being defined hides an older one of the same name, so that no value contains
   * itself.
   */
  private void forget(NodeEvent event) {
    if (event.getAnchor() != null) {
      anchors.remove(event.getAnchor());
    }
  }

  private void remember(NodeEvent event, ConfigNode value) {
    if (event.getAnchor() != null) {
      anchors.put(event.getAnchor(), value);
    }
  }

  private ConfigNode scalar(ScalarEvent event) {
    SourceLocation at = locator.place(event.getStartMark());
    ScalarStyle style = event.getScalarStyle();
    boolean plain = style == ScalarStyle.PLAIN;
    SourceLocation textAt = at;
    if (style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED) {
      textAt = locator.below(event.getStartMark());
    } else if (!plain) {
      textAt = locator.behind(event.getStartMark());
    }
    boolean text = !plain || (STANDARD_TAGS + "str").equals(event.getTag());
    ConfigNode value = ConfigNode.scalar(at, textAt, event.getValue(), text);
    if (value.isUnresolved()) {
      problems.add(new ReadProblem(at, value.reason() + " and was skipped; shorten it"));
    }
    return value;
  }

  private ConfigNode sequence(SourceLocation at) {
    List<ConfigNode> items = new ArrayList<>();
    while (!parser.checkEvent(Event.ID.SequenceEnd)) {
      items.add(checkedValue());
    }
    parser.getEvent();
    return ConfigNode.sequence(at, items);
  }

  private ConfigNode mapping(SourceLocation at) {
    MappingEntries entries = new MappingEntries(notices, depth == 1);
    while (!parser.checkEvent(Event.ID.MappingEnd)) {
      ConfigNode key = value();
      if (key.isScalar() && !key.quoted() && SyntaxErrors.hasFalseSpace(key.written())) {
        throw new RejectedDocumentException(
            key.place(),
            SyntaxErrors.INVALID + "YAML: " + SyntaxErrors.FALSE_SPACES,
            ProblemKind.LOST_DOCUMENT);
      }
      ConfigNode value = checkedValue();
      if (key.isScalar() && !key.quoted() && key.written().equals(MERGE)) {
        count(value.place(), entries.merge(value));
      } else {
        entries.own(key, COMMANDS.contains(key.written()) ? command(value) : value);
      }
    }
    parser.getEvent();
    return ConfigNode.mapping(at, entries.inOrder());
  }

  private ConfigNode command(ConfigNode value) {
    if (value.isMapping() || value.characters() <= COMMAND_LENGTH_MAX) {
      return value;
    }
    String reason =
        String.format(Locale.ROOT, "a command is longer than %,d characters", COMMAND_LENGTH_MAX);
    problems.add(
        new ReadProblem(value.place(), reason + " and was skipped; move it into a script"));
    return ConfigNode.unresolved(value.place(), "", reason);
  }

  private static ConfigNode tagged(ConfigNode value, @Nullable String tag) {
    if (tag == null || tag.equals("!")) {
      return value;
    }
    String standard = tag.startsWith(STANDARD_TAGS) ? tag.substring(STANDARD_TAGS.length()) : "";
    return switch (standard) {
      case "str", "int", "float", "bool", "null", "map", "seq" -> value;
      case "" -> value.withTag(tag);
      default -> value.withTag("!!" + standard);
    };
  }

  private void count(SourceLocation at, long more) {
    nodes += more;
    if (nodes > nodesMax) {
      throw new RejectedDocumentException(
          at,
          String.format(
              Locale.ROOT,
              "more than %,d values after expanding aliases, document skipped; use fewer aliases or"
                  + " split the file",
              YamlReader.NODES_MAX));
    }
  }

  private static void checkDepth(SourceLocation at, int depth) {
    if (depth > YamlReader.NESTING_MAX) {
      throw new RejectedDocumentException(
          at,
          "values are nested deeper than "
              + YamlReader.NESTING_MAX
              + " levels, document skipped; flatten it");
    }
  }
}
