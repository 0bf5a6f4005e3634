package godmode.detectors.deploy.charts;

import godmode.core.catalog.ChartVersion;
import godmode.core.catalog.PublicChart;
import godmode.core.fact.SourceLocation;
import godmode.formats.helm.ExternalChart;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The effective values of one chart version: the configured values over its defaults. */
final class ChartValues {
  /** What a template, a shell or a decryption fills in. */
  private static final Pattern EXPRESSION =
      Pattern.compile("\\{\\{|\\$[{(]|\\$[A-Za-z_]|<%|^ENC\\[");

  private static final int MEMBERS_MAX = 10_000;

  private final ExternalChart chart;
  private final PublicChart facts;
  private final ChartVersion version;
  private final boolean hasDefaults;
  private final List<ConfigNode> used = new ArrayList<>();
  private Optional<String> gap = Optional.empty();

  /**
   * Creates the values for one query, and records which ones it reads.
   *
   * @param hasDefaults whether the defaults that the catalog knows are those of this chart
   */
  ChartValues(ExternalChart chart, PublicChart facts, ChartVersion version, boolean hasDefaults) {
    this.chart = chart;
    this.facts = facts;
    this.version = version;
    this.hasDefaults = hasDefaults;
  }

  /** The way in which the chart is set up; empty where that is not known, or none fits. */
  Optional<PublicChart.Servers> servers() {
    for (PublicChart.Servers servers : facts.servers()) {
      if (servers.from().compareTo(version) <= 0) {
        boolean holds = holds(servers.when());
        if (gap.isPresent()) {
          return Optional.empty();
        }
        if (holds) {
          return Optional.of(servers);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether all conditions hold, stopping at the first that does not. */
  boolean holds(List<String> conditions) {
    return conditions.stream().allMatch(this::holds);
  }

  private boolean holds(String condition) {
    if (condition.equals("true") || condition.equals("false")) {
      return condition.equals("true");
    }
    String[] sides = condition.split("=", 2);
    Optional<ConfigNode> found = value(sides[0]);
    if (found.isEmpty()) {
      return false;
    }
    ConfigNode value = found.get();
    if (sides.length == 1) {
      return value.flag().orElse(false);
    }
    boolean isSomething = !value.isScalar() || !value.text().orElse("").isEmpty();
    boolean isEmpty = value.isMapping() && value.entries().isEmpty();
    return sides[1].equals("*")
        ? isSomething && !isEmpty
        : value.text().orElse("").equalsIgnoreCase(sides[1]);
  }

  /** The value of an attribute by the first entry that has it and whose conditions hold. */
  Optional<String> fact(String attribute) {
    for (PublicChart.ConditionalFacts entry : facts.facts()) {
      String value = entry.says().get(attribute);
      if (value != null && holds(entry.when())) {
        return value.startsWith("$")
            ? value(value.substring(1)).flatMap(ConfigNode::text)
            : Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /** The sum of several numbers. */
  Optional<Integer> sum(List<String> terms) {
    int sum = 0;
    for (String term : terms) {
      if (term.matches("\\d+")) {
        sum += Integer.parseInt(term);
        continue;
      }
      for (ConfigNode value : items(term)) {
        Optional<Long> number = value.number().filter(n -> n >= 0 && n <= MEMBERS_MAX);
        if (number.isEmpty()) {
          miss(term + " is no number");
          return Optional.empty();
        }
        sum += number.get().intValue();
      }
    }
    return gap.isPresent() || terms.isEmpty() ? Optional.empty() : Optional.of(sum);
  }

  /** The values of all items for {@code racks[].members}, and else the one value. */
  private List<ConfigNode> items(String path) {
    int list = path.indexOf("[].");
    if (list < 0) {
      return value(path).stream().toList();
    }
    Optional<ConfigNode> written = chart.value(path.substring(0, list));
    if (written.isEmpty()) {
      return standard(path).stream().toList();
    }
    List<ConfigNode> found = new ArrayList<>();
    for (ConfigNode item : written.get().items()) {
      Optional<ConfigNode> own = item.get(path.substring(list + 3)).filter(ConfigNode::isScalar);
      own.ifPresentOrElse(found::add, () -> miss("an item of " + path + " has none"));
    }
    if (found.isEmpty()) {
      miss(path + " cannot be read");
    }
    used.addAll(found);
    return found;
  }

  /** What is written under a path, or else the default; empty where neither is known. */
  Optional<ConfigNode> value(String path) {
    Optional<ConfigNode> written = chart.value(path);
    if (written.isEmpty()) {
      return standard(path);
    }
    ConfigNode value = written.get();
    if (value.isUnresolved()) {
      miss(value.reason());
      return Optional.empty();
    }
    if (value.isScalar() && EXPRESSION.matcher(value.written()).find()) {
      miss(path + " has no value in the repository");
      return Optional.empty();
    }
    used.add(value);
    return written;
  }

  private Optional<ConfigNode> standard(String path) {
    Optional<String> standard =
        hasDefaults ? facts.defaultAt(path, version) : Optional.<String>empty();
    if (standard.isEmpty()) {
      miss("no values file sets " + path);
    }
    return standard.map(text -> ConfigNode.scalar(chart.at(), text, false));
  }

  /** The configured or known value, without recording a gap if there is neither. */
  Optional<ConfigNode> ifKnown(String path) {
    Optional<String> before = gap;
    Optional<ConfigNode> found = value(path);
    gap = before;
    return found;
  }

  /** Whether the repository or the catalog knows a value. */
  boolean knows(String path) {
    return chart.value(path).isPresent()
        || (hasDefaults && facts.defaultAt(path, version).isPresent());
  }

  private void miss(String why) {
    gap = gap.or(() -> Optional.of(why));
  }

  /** An answer with the reasons for it. */
  <T> ResolvedChartValue<T> tell(Optional<T> value) {
    SourceLocation at = used.isEmpty() ? chart.at() : used.get(used.size() - 1).place();
    return new ResolvedChartValue<>(
        gap.isPresent() ? Optional.empty() : value, at, !used.isEmpty(), gap);
  }
}
