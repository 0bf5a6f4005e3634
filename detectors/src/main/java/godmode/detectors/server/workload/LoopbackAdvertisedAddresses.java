package godmode.detectors.server.workload;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Addresses that a server hands to its clients and that only work on its own machine. Clients of
 * Kafka, Pulsar or a replica set use the address from the first response for everything else.
 */
public final class LoopbackAdvertisedAddresses {
  private static final Pattern LOCAL =
      Pattern.compile("(?i)(^|[/@'\":, ])(localhost|127\\.0\\.0\\.1|\\[::1])(?=[:/'\", ]|$)");

  /** The settings by catalog id, with dots for all separators, in lower case. */
  private static final Map<String, Pattern> SETTINGS =
      Map.of(
          "kafka", Pattern.compile("(.*\\.)?advertised\\.(listeners|host\\.name)"),
          "redpanda", Pattern.compile("advertise\\.kafka\\.addr"),
          "pulsar", Pattern.compile("(.*\\.)?advertised\\.?address"),
          "rocketmq", Pattern.compile("brokerip1"),
          "redis", Pattern.compile("(.*\\.)?(cluster|replica|slave)\\.announce\\.(ip|host(name)?)"),
          "cassandra", Pattern.compile("(.*\\.)?broadcast\\.(rpc\\.)?address"),
          "cockroachdb", Pattern.compile("advertise(\\.(addr|host))?"),
          "elasticsearch", Pattern.compile("network\\.publish\\.host"),
          "nats", Pattern.compile("client\\.advertise"));

  private static final Pattern LISTENER = Pattern.compile("(\\w+)://([^:/,]*|\\[[^]]*]):(\\d+)");
  private static final Pattern REPLICA_SET =
      Pattern.compile(
          "(?s)(rs\\.initiate|replSetInitiate).*?['\"]?host['\"]?\\s*:\\s*(['\"][^'\"]+['\"])");

  private LoopbackAdvertisedAddresses() {}

  /**
   * The address that clients elsewhere cannot reach.
   *
   * @param technology catalog id of the server
   * @param settings of the server
   * @param ports at which clients on other machines or in other containers connect
   */
  public static Optional<ObservedValue<String>> unreachable(
      String technology, List<RawSetting> settings, Set<Integer> ports) {
    if (technology.equals("mongodb") && !ports.isEmpty()) {
      return replicaSet(settings);
    }
    Pattern wanted = SETTINGS.get(technology);
    if (wanted == null || ports.isEmpty()) {
      return Optional.empty();
    }
    Optional<RawSetting> advertised =
        settings.stream().filter(s -> wanted.matcher(key(s)).matches()).findFirst();
    boolean listed = advertised.filter(s -> LISTENER.matcher(s.value()).find()).isPresent();
    return listed
        ? advertised.flatMap(setting -> listener(setting, settings, ports))
        : advertised
            .filter(setting -> LOCAL.matcher(setting.value()).find())
            .map(setting -> observed(setting.value(), setting));
  }

  /**
   * The same where the files only declare ports, and do not show which one clients use. One
   * listener that they can reach is then enough.
   */
  public static Optional<ObservedValue<String>> unreachableOnAllPorts(
      String technology, List<RawSetting> settings, Set<Integer> declared) {
    return unreachable(technology, settings, declared)
        .filter(
            found ->
                settings.stream()
                    .filter(setting -> setting.at().equals(found.at()))
                    .flatMap(setting -> LISTENER.matcher(setting.value()).results())
                    .filter(listener -> declared.contains(Integer.valueOf(listener.group(3))))
                    .allMatch(listener -> LOCAL.matcher(listener.group(2)).find()));
  }

  private static Optional<ObservedValue<String>> replicaSet(List<RawSetting> settings) {
    for (RawSetting setting : settings) {
      Matcher member = REPLICA_SET.matcher(setting.value());
      if (member.find() && LOCAL.matcher(member.group(2)).find()) {
        return Optional.of(observed(member.group(2).replaceAll("['\"]", ""), setting));
      }
    }
    return Optional.empty();
  }

  /** Of several listeners, the one that has the port at which clients connect. */
  private static Optional<ObservedValue<String>> listener(
      RawSetting advertised, List<RawSetting> settings, Set<Integer> ports) {
    String bound =
        settings.stream()
            .filter(setting -> key(setting).matches("(kafka\\.)?(cfg\\.)?listeners"))
            .map(RawSetting::value)
            .findFirst()
            .orElse(advertised.value());
    Matcher each = LISTENER.matcher(bound);
    while (each.find()) {
      if (ports.contains(Integer.valueOf(each.group(3)))) {
        Matcher told = LISTENER.matcher(advertised.value());
        while (told.find()) {
          if (told.group(1).equals(each.group(1)) && LOCAL.matcher(told.group(2)).find()) {
            return Optional.of(observed(told.group(2) + ":" + told.group(3), advertised));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static ObservedValue<String> observed(String address, RawSetting setting) {
    return ObservedValue.stated(Attributes.ADVERTISED_ADDRESS, address, setting.at());
  }

  private static String key(RawSetting setting) {
    return setting.key().toLowerCase(Locale.ROOT).replaceAll("[_-]", ".");
  }
}
