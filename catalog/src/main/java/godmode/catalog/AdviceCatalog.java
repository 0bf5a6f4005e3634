package godmode.catalog;

import godmode.catalog.AdviceTopic.Algorithm;
import godmode.catalog.AdviceTopic.Alternative;
import godmode.catalog.AdviceTopic.Choice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bundled recommendations, by topic. */
public final class AdviceCatalog {
  private final SortedMap<String, AdviceTopic> topics;

  private AdviceCatalog(SortedMap<String, AdviceTopic> topics) {
    this.topics = topics;
  }

  /** Reads them all. */
  public static AdviceCatalog load() {
    SortedMap<String, AdviceTopic> topics = new TreeMap<>();
    try {
      for (Map.Entry<String, String> file : BundledFiles.advice().all().entrySet()) {
        topics.put(file.getKey(), topic(file.getKey(), file.getValue()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the advice cannot be read from the class path", e);
    }
    return new AdviceCatalog(topics);
  }

  private static AdviceTopic topic(String name, String text) {
    try {
      return new YamlSection("", CatalogYaml.read(text)).as(file -> topic(name, file));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalStateException("advice/" + name + ".yaml: " + e.getMessage(), e);
    }
  }

  private static AdviceTopic topic(String name, YamlSection file) {
    SortedMap<String, Algorithm> algorithms = new TreeMap<>();
    for (Map.Entry<String, Algorithm> one :
        file.listByName("algorithms", AdviceCatalog::algorithm)) {
      algorithms.put(one.getKey(), one.getValue());
    }
    return new AdviceTopic(
        name,
        file.text("concept"),
        file.text("simulate"),
        algorithms,
        file.list("choices", AdviceCatalog::choice));
  }

  private static Map.Entry<String, Algorithm> algorithm(String name, YamlSection in) {
    return Map.entry(name, new Algorithm(in.text("generate"), in.text("simulate")));
  }

  private static Choice choice(YamlSection in) {
    List<Alternative> others = new ArrayList<>();
    Map<String, String> reasons = in.textByWord("instead-of");
    for (String other : in.keys("instead-of")) {
      others.add(new Alternative(other, reasons.getOrDefault(other, "")));
    }
    return new Choice(
        in.textsByWord("when"),
        in.text("choose"),
        in.text("because"),
        others,
        in.texts("generate"));
  }

  /** By name, sorted. */
  public SortedMap<String, AdviceTopic> topics() {
    return topics;
  }
}
