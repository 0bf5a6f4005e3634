package godmode.formats.ansible;

import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The groups of hosts in one inventory file, as INI or YAML. */
public final class Inventory {
  private static final Pattern PATH =
      Pattern.compile(
          "(.*/)?(hosts|inventory[^/.]*|inventor(y|ies)/([^/]+/)?[^/.]+)(\\.(ini|ya?ml))?");
  private static final Pattern SECTION = Pattern.compile("\\[([\\w.-]+)(:\\w+)?].*");
  private static final Pattern RANGE = Pattern.compile("(.*)\\[(\\d{1,4}):(\\d{1,4})](.*)");

  /**
   * The hosts of a group.
   *
   * @param at where the group begins
   */
  public record Hosts(int count, SourceLocation at) {}

  private record Group(SourceLocation at, Set<String> hosts, Set<String> children) {}

  private final Map<String, Group> groups = new HashMap<>();

  private Inventory() {}

  /** Empty if the file is not named like an inventory. */
  public static Optional<Inventory> read(SourceFile file) {
    if (!PATH.matcher(file.path()).matches() || file.path().contains("_vars/")) {
      return Optional.empty();
    }
    Inventory inventory = new Inventory();
    if (file.name().endsWith("ml")) {
      YamlReader.probe(file).roots().forEach(inventory::tree);
    } else {
      inventory.lines(file);
    }
    return Optional.of(inventory);
  }

  private void tree(ConfigNode named) {
    for (ConfigNode.Entry entry : named.entries()) {
      Group group = group(entry.key(), entry.keyPlace());
      entries(entry.value(), "hosts").forEach(host -> group.hosts().add(host.key()));
      entries(entry.value(), "children").forEach(child -> group.children().add(child.key()));
      entry.value().at("children").ifPresent(this::tree);
    }
  }

  private static List<ConfigNode.Entry> entries(ConfigNode group, String key) {
    return group.at(key).map(ConfigNode::entries).orElse(List.of());
  }

  private void lines(SourceFile file) {
    Set<String> names = new HashSet<>();
    int number = 0;
    for (String line : file.text().orElse("").lines().map(String::strip).toList()) {
      number++;
      Matcher section = SECTION.matcher(line);
      if (section.matches() && ":vars".equals(section.group(2))) {
        names = new HashSet<>();
      } else if (section.matches()) {
        Group group = group(section.group(1), new SourceLocation(file.path(), number, 1));
        names = section.group(2) == null ? group.hosts() : group.children();
      } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith(";")) {
        names.add(line.split("\\s", 2)[0]);
      }
    }
  }

  private Group group(String name, SourceLocation at) {
    return groups.computeIfAbsent(name, unused -> new Group(at, new HashSet<>(), new HashSet<>()));
  }

  /** With those of its children; empty if it has none, or some are not listed in this file. */
  public Optional<Hosts> of(String name) {
    Set<String> hosts = new HashSet<>();
    Set<String> seen = new HashSet<>(List.of(name));
    for (Deque<String> open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
      Group group = groups.get(open.pop());
      if (group == null) {
        return Optional.empty();
      }
      hosts.addAll(group.hosts());
      group.children().stream().filter(seen::add).forEach(open::add);
    }
    return Optional.ofNullable(groups.get(name))
        .filter(group -> !hosts.isEmpty() && hosts.stream().allMatch(host -> count(host) > 0))
        .map(group -> new Hosts(hosts.stream().mapToInt(Inventory::count).sum(), group.at()));
  }

  /** {@code db[01:03]} is three hosts; 0 for other ranges and for expressions. */
  private static int count(String host) {
    Matcher range = RANGE.matcher(host);
    if (range.matches() && (range.group(1) + range.group(4)).matches("[\\w.-]*")) {
      return Integer.parseInt(range.group(3)) - Integer.parseInt(range.group(2)) + 1;
    }
    return host.matches("[\\w.:@-]*") ? 1 : 0;
  }
}
