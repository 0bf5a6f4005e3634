package godmode.formats.helm;

import godmode.core.fact.SourceLocation;
import godmode.formats.ReadProblem;
import godmode.formats.RelevantKubernetesKinds;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import godmode.formats.yaml.YamlFile;
import godmode.formats.yaml.YamlReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Parses rendered output as YAML, locating each value at its template line. */
final class RenderedYamlParser {

  private static final Set<String> IDENTIFYING =
      Set.of("image", "kind", "apiVersion", "spec", "template", "containers");

  private static final Set<String> METADATA = Set.of("labels", "annotations", "namespace");

  /** The kind of the document being read. */
  private String kind = "";

  private final String file;
  private final String text;
  private final List<SourceMappedOutput.Segment> pieces;
  private final boolean hasDoubts;
  private final int[] lineStarts;
  private final Set<ReadProblem> problems = new LinkedHashSet<>();

  RenderedYamlParser(String file, SourceMappedOutput output) {
    this.file = file;
    this.text = output.text();
    this.pieces = output.pieces();
    this.hasDoubts = pieces.stream().anyMatch(piece -> !piece.doubt().isEmpty());
    IntStream.Builder starts = IntStream.builder().add(0);
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
      starts.add(end + 1);
    }
    this.lineStarts = starts.build().toArray();
  }

  /** Its documents; those whose existence is in doubt are left out. */
  List<ConfigNode> documents() {
    YamlFile yaml = YamlReader.read(SourceLocation.startOf(file), text);
    for (ReadProblem problem : yaml.problems()) {
      problems.add(
          new ReadProblem(moved(problem.at()), "in the rendered template: " + problem.what()));
    }
    List<ConfigNode> documents = new ArrayList<>();
    for (ConfigNode root : yaml.roots()) {
      kind = root.text("kind").orElse("");
      String doubt = doubt(root.place());
      if (doubt.isEmpty()) {
        ConfigNode known = known(root);
        report(known, "");
        documents.add(known);
      } else if (root.isMapping()) {
        unknown(moved(root.place()), doubt, true);
      }
    }
    return documents;
  }

  /** What could not be read or computed. */
  List<ReadProblem> problems() {
    return List.copyOf(problems);
  }

  private void unknown(SourceLocation at, String reason, boolean canHideComponent) {
    if (!reason.endsWith(ChartFinder.UNREADABLE)) {
      problems.add(
          new ReadProblem(
              at,
              "Helm expression with no value: " + reason,
              !canHideComponent || !RelevantKubernetesKinds.isRelevant(kind)));
    }
  }

  /** Maps a tree to template locations and marks its unknown values as unresolved. */
  private ConfigNode known(ConfigNode node) {
    if (node.isScalar() && UnknownValueMarkers.isIn(node.written())) {
      return ConfigNode.unresolved(
          moved(node.place()),
          UnknownValueMarkers.shown(node.written()),
          UnknownValueMarkers.reason(node.written()).orElse("part of it is unknown"));
    }
    if (node.isSequence()) {
      List<ConfigNode> items = new ArrayList<>();
      for (ConfigNode item : node.items()) {
        items.add(certain(item, item.place()));
      }
      return ConfigNode.sequence(moved(node.place()), items);
    }
    if (!node.isMapping()) {
      return ConfigTreeCopier.moved(node, this::moved);
    }
    List<ConfigNode.Entry> entries = new ArrayList<>();
    Optional<String> more = Optional.empty();
    for (ConfigNode.Entry entry : node.entries()) {
      if (UnknownValueMarkers.isIn(entry.key())) {
        more = UnknownValueMarkers.reason(entry.key());
        unknown(moved(entry.keyPlace()), more.orElse(""), true);
      } else {
        SourceLocation at = moved(entry.keyPlace());
        entries.add(
            new ConfigNode.Entry(entry.key(), at, certain(entry.value(), entry.keyPlace())));
      }
    }
    SourceLocation here = moved(node.place());
    if (more.isPresent() && node.at("replicas").isEmpty() && node.at("template").isPresent()) {
      // An unknown block may set the number, so its absence proves nothing.
      entries.add(
          new ConfigNode.Entry("replicas", here, ConfigNode.unresolved(here, "", more.get())));
    }
    return ConfigNode.mapping(here, entries);
  }

  private ConfigNode certain(ConfigNode value, SourceLocation at) {
    String doubt = doubt(at);
    return doubt.isEmpty()
        ? known(value)
        : ConfigNode.unresolved(
            moved(value.place()), UnknownValueMarkers.shown(value.written()), doubt);
  }

  /** Images and whole blocks can hide a component. Other unknown values are details. */
  private void report(ConfigNode node, String key) {
    boolean block = node.written().isEmpty();
    if (node.isUnresolved() && !Functions.isOfChance(node.reason())) {
      unknown(node.place(), node.reason(), block || IDENTIFYING.contains(key));
    }
    node.items().forEach(item -> report(item, key));
    for (ConfigNode.Entry entry : node.entries()) {
      boolean secret = kind.equals("Secret") && Set.of("data", "stringData").contains(entry.key());
      if (!secret && !METADATA.contains(entry.key())) {
        report(entry.value(), entry.key());
      }
    }
  }

  private String doubt(SourceLocation place) {
    return hasDoubts ? piece(offset(place)).map(SourceMappedOutput.Segment::doubt).orElse("") : "";
  }

  private int offset(SourceLocation place) {
    int line = Math.max(0, Math.min(lineStarts.length - 1, place.line() - 1));
    return Math.min(text.length(), lineStarts[line] + place.column() - 1);
  }

  /** The line of the output that a character stands in, from 0. */
  private int line(int offset) {
    int found = Arrays.binarySearch(lineStarts, offset);
    return found >= 0 ? found : -found - 2;
  }

  private Optional<SourceMappedOutput.Segment> piece(int offset) {
    int low = 0;
    int high = pieces.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (pieces.get(middle).start() <= offset) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return pieces.isEmpty() ? Optional.empty() : Optional.of(pieces.get(low));
  }

  /** The template location that produced an output location. */
  private SourceLocation moved(SourceLocation place) {
    int offset = offset(place);
    Optional<SourceMappedOutput.Segment> piece = piece(offset);
    if (piece.isEmpty()) {
      return SourceLocation.startOf(file);
    }
    SourceMappedOutput.Segment found = piece.get();
    if (!found.follows()) {
      return new SourceLocation(file, found.line(), found.column());
    }
    int breaks = line(offset) - line(found.start());
    int column =
        breaks == 0
            ? found.column() + offset - found.start()
            : offset - lineStarts[line(offset)] + 1;
    return new SourceLocation(file, found.line() + breaks, column);
  }
}
