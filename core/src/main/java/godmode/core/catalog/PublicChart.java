package godmode.core.catalog;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A public Helm chart: what it deploys for which values. Paths select values; {@code
 * racks[].members} selects one in every item. A condition is a path to a boolean, {@code
 * path=value}, or {@code path=*} for any value.
 *
 * @param name the publisher's name for it; not unique across publishers
 * @param publisher the common name of the repository: {@code bitnami}
 * @param technology the technology of its servers; empty for a chart without servers, such as an
 *     operator
 * @param repositories where it is offered: host and path, without scheme and without its name
 * @param read the version that was read
 * @param servers the first match applies
 * @param defaults by path, in the order of the versions
 * @param settings values that are settings of the server, by path
 * @param texts paths to texts that are files of the server, and to mappings of its settings
 * @param isPlain whether omitted values have the product's default
 * @param aliases further names of what it deploys; {@code {name}} and {@code {release}} are
 *     placeholders, and other words in braces refer to values
 * @param subcharts bundled subcharts, each with its condition; they are configured under their
 *     names
 * @param facts the attributes that its values determine; the first match per attribute applies
 * @param coordinator servers that it deploys for its own use, configured by the same values
 */
public record PublicChart(
    String name,
    String publisher,
    Optional<String> technology,
    List<String> repositories,
    ChartVersion read,
    List<Servers> servers,
    SortedMap<String, List<Default>> defaults,
    SortedMap<String, String> settings,
    List<String> texts,
    boolean isPlain,
    List<String> aliases,
    SortedMap<String, String> subcharts,
    List<ConditionalFacts> facts,
    Optional<PublicChart> coordinator,
    SourceCitations provenance) {

  /**
   * Facts that hold under conditions.
   *
   * @param says values by attribute; {@code $path} refers to a chart value
   */
  public record ConditionalFacts(List<String> when, SortedMap<String, String> says) {}

  /** The chart's default from a version on; {@code ?} if it is unknown. */
  public record Default(ChartVersion from, String value) {}

  /**
   * One way to set it up. Several numbers are summed; a number may stand for itself.
   *
   * @param from first version that is set up in that way
   * @param when conditions that must all hold
   * @param members those with data
   * @param voters those that vote, where others do than the members
   * @param arbiters those that vote and have no data
   * @param sentinels how many Sentinels watch it
   * @param quorum how many Sentinels have to agree
   * @param persistent conditions under which all data is on volumes; empty where it has none
   * @param spread values that keep members on different nodes, highest precedence first
   * @param budget where the disruption budget is configured; {@code .} at the top
   * @param shards how many shards there are, if each has that many members
   * @param shardReplicas how many replicas each primary has, if the members are divided into shards
   * @param voterGroup storage, spread and budget of voters that hold no data
   * @param anyMember Services that select the primary and its replicas alike
   */
  public record Servers(
      ChartVersion from,
      List<String> when,
      List<String> members,
      List<String> voters,
      List<String> arbiters,
      Optional<String> sentinels,
      Optional<String> quorum,
      List<String> persistent,
      List<String> spread,
      Optional<String> budget,
      Optional<String> shards,
      Optional<String> shardReplicas,
      Optional<Servers> voterGroup,
      List<String> anyMember) {
    public Servers {
      when = List.copyOf(when);
      members = List.copyOf(members);
      voters = List.copyOf(voters);
      arbiters = List.copyOf(arbiters);
      persistent = List.copyOf(persistent);
      spread = List.copyOf(spread);
    }
  }

  public PublicChart {
    repositories = List.copyOf(repositories);
    servers = List.copyOf(servers);
    defaults = Collections.unmodifiableSortedMap(new TreeMap<>(defaults));
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    texts = List.copyOf(texts);
    aliases = List.copyOf(aliases);
    subcharts = Collections.unmodifiableSortedMap(new TreeMap<>(subcharts));
  }

  /** The versions at which the chart's behavior changes, including the first. */
  public SortedSet<ChartVersion> changeVersions() {
    SortedSet<ChartVersion> turns = new TreeSet<>();
    turns.add(ChartVersion.FIRST);
    servers.forEach(one -> turns.add(one.from()));
    defaults.values().forEach(values -> values.forEach(one -> turns.add(one.from())));
    return turns;
  }

  /** All value paths that affect its servers. */
  public Set<String> paths() {
    Set<String> paths = new TreeSet<>(settings.keySet());
    paths.addAll(texts);
    paths.addAll(defaults.keySet());
    for (Servers one : servers) {
      paths.addAll(one.members());
      paths.addAll(one.spread());
      one.when().forEach(condition -> paths.add(condition.replaceFirst("=.*", "")));
      one.persistent().forEach(condition -> paths.add(condition.replaceFirst("=.*", "")));
    }
    return paths;
  }

  /** The default at a path in a version; empty if it is unknown. */
  public Optional<String> defaultAt(String path, ChartVersion version) {
    Optional<String> found = Optional.empty();
    for (Default one : defaults.getOrDefault(path, List.of())) {
      if (one.from().compareTo(version) <= 0) {
        found = Optional.of(one.value()).filter(value -> !value.equals("?"));
      }
    }
    return found;
  }
}
