package godmode.detectors.server.settings;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Host names inside membership lists. */
public final class MemberHosts {

  /**
   * Matches the ports of a ZooKeeper member (group 1) and the client address after them: {@code
   * zoo1:2888:3888;zoo1:2181}.
   */
  private static final Pattern CLIENT_ADDRESS =
      Pattern.compile("(:\\d+:\\d+(?::\\w+)?);[^\\s,;:]*:?\\d+(?=[\\s,]|$)");

  /**
   * Matches numbered hosts, as MinIO writes them: <code>minio{1...4}</code>. The groups are prefix,
   * first number, last number and suffix.
   */
  private static final Pattern RANGE =
      Pattern.compile("([^{]*)\\{(\\d{1,3})\\.\\.\\.(\\d{1,3})}(.*)");

  private MemberHosts() {}

  /**
   * The members that a list names, with their ports: between commas, semicolons or blanks, and
   * without an id or name before them, as in {@code 1@kafka-1:9093} or {@code a=http://a:2380}.
   */
  public static List<String> in(String text) {
    return Stream.of(CLIENT_ADDRESS.matcher(text).replaceAll("$1").split("[,;\\s\\[\\]\"']+", -1))
        .map(item -> withoutScheme(item.replaceFirst("^[^@]*@", "").replaceFirst("^[^:=]*=", "")))
        .flatMap(MemberHosts::expanded)
        // An item of only digits and colons is a leftover port or id.
        .filter(item -> !item.replace(":", "").matches("\\d*"))
        .toList();
  }

  private static Stream<String> expanded(String address) {
    Matcher range = RANGE.matcher(address);
    return range.matches()
        ? IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
            .mapToObj(number -> range.group(1) + number + range.group(4))
        : Stream.of(address);
  }

  /** {@code http://etcd-0.etcd:2380/} is {@code etcd-0.etcd}. */
  static String withoutPort(String address) {
    return withoutScheme(address).replaceFirst("[:;].*$", "");
  }

  /** An address without scheme and path. */
  static String withoutScheme(String address) {
    return address.strip().replaceFirst("^[A-Za-z][A-Za-z0-9+.-]*://", "").replaceFirst("/.*$", "");
  }
}
