package godmode.detectors.server.workload;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.formats.settings.RawSetting;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory that a process takes by its own settings, and that its container allows. */
public final class MemorySizes {
  private static final Pattern SIZE = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,6})?)\\s*([a-zA-Z]*)");
  private static final Pattern HEAP = Pattern.compile("-Xmx(\\d{1,12}[kKmMgGtT]?)\\b");

  /** Settings of servers that reserve their largest part of memory. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(.*_)?(maxmemory|innodb_buffer_pool_size|shared_buffers)|(storage\\.wiredtiger\\."
              + "engineconfig\\.|wiredtiger)cachesizegb");

  private static final BigDecimal MIB = BigDecimal.valueOf(1024 * 1024);

  private MemorySizes() {}

  /** A quantity of Kubernetes or Compose in MiB; without a unit it is in bytes. */
  public static Optional<Integer> mebibytes(String written) {
    Matcher matcher = SIZE.matcher(written.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long unit =
        switch (matcher.group(2)) {
          case "", "b", "B" -> 1;
          case "K" -> 1000;
          case "M" -> 1_000_000;
          case "G" -> 1_000_000_000;
          case "T" -> 1_000_000_000_000L;
          case "k", "kb", "Ki", "KB", "kB" -> 1024;
          case "m", "mb", "Mi", "MB" -> 1024 * 1024;
          case "g", "gb", "Gi", "GB" -> 1024 * 1024 * 1024;
          case "t", "tb", "Ti", "TB" -> 1024L * 1024 * 1024 * 1024;
          default -> 0;
        };
    BigDecimal size = new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unit));
    return Optional.of(size.divideToIntegralValue(MIB))
        .filter(n -> n.signum() > 0 && n.compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) < 0)
        .map(BigDecimal::intValue);
  }

  /** The limit of a container. */
  public static Optional<ObservedValue<Integer>> limit(String written, SourceLocation at) {
    return mebibytes(written).map(size -> ObservedValue.stated(Attributes.MEMORY_LIMIT, size, at));
  }

  /** The heap of a Java program, or the cache of a database. */
  public static Optional<ObservedValue<Integer>> own(List<RawSetting> settings) {
    for (RawSetting setting : settings) {
      Matcher heap = HEAP.matcher(setting.key() + " " + setting.value());
      boolean reserved =
          RESERVED.matcher(setting.key().toLowerCase(Locale.ROOT).replace('-', '_')).matches();
      Optional<Integer> size =
          heap.find()
              ? mebibytes(heap.group(1).toLowerCase(Locale.ROOT))
              : reserved ? mebibytes(inBytes(setting)) : Optional.empty();
      if (size.isPresent()) {
        return size.map(n -> ObservedValue.stated(Attributes.OWN_MEMORY, n, setting.at()));
      }
    }
    return Optional.empty();
  }

  private static String inBytes(RawSetting setting) {
    boolean gigabytes = setting.key().toLowerCase(Locale.ROOT).endsWith("gb");
    return setting.value().toLowerCase(Locale.ROOT) + (gigabytes ? "g" : "");
  }
}
