package godmode.detectors.server.workload;

import godmode.core.assembly.evidence.ObservedValue;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.fact.SourceLocation;
import godmode.formats.settings.RawSetting;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory that a process takes by its own settings, and that its container allows. */
public final class MemorySizes {

  /** Matches {@code 512Mi} or {@code 1.5g}. Group 1 is the number, and group 2 the unit. */
  private static final Pattern SIZE = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,6})?)\\s*([a-zA-Z]*)");

  /** Captures the size in a JVM option such as {@code -Xmx512m}. */
  private static final Pattern HEAP = Pattern.compile("-Xmx(\\d{1,12}[kKmMgGtT]?)\\b");

  private static final Pattern NODE_HEAP =
      Pattern.compile("--max[-_]old[-_]space[-_]size=(\\d{1,7})\\b");

  /** Settings of servers that reserve their largest part of memory. */
  private static final Pattern CACHE_SIZE_KEY =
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
    // Kubernetes writes decimal units in capitals; Compose and the JVM mean binary ones.
    long bytesPerUnit =
        switch (matcher.group(2)) {
          case "", "b", "B" -> 1;
          case "K" -> 1000;
          case "M" -> 1_000_000;
          case "G" -> 1_000_000_000;
          case "T" -> 1_000_000_000_000L;
          case "k", "kb", "ki", "kib", "Ki", "KB", "kB" -> 1024;
          case "m", "mb", "mi", "mib", "Mi", "MB" -> 1024 * 1024;
          case "g", "gb", "gi", "gib", "Gi", "GB" -> 1024 * 1024 * 1024;
          case "t", "tb", "ti", "tib", "Ti", "TB" -> 1024L * 1024 * 1024 * 1024;
          // An unknown unit gives the size 0, which is rejected below.
          default -> 0;
        };
    BigDecimal size = new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(bytesPerUnit));
    return Optional.of(size.divideToIntegralValue(MIB))
        .filter(
            wholeMebibytes ->
                wholeMebibytes.signum() > 0
                    && wholeMebibytes.compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) < 0)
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
      boolean isCacheSize =
          CACHE_SIZE_KEY
              .matcher(setting.key().toLowerCase(Locale.ROOT).replace('-', '_'))
              .matches();
      Optional<Integer> size =
          heap.find()
              // The JVM means binary units in either case, and the lower case selects those.
              ? mebibytes(heap.group(1).toLowerCase(Locale.ROOT))
              : isCacheSize ? mebibytes(withUnit(setting)) : Optional.empty();
      if (size.isPresent()) {
        return size.map(
            mebibytes -> ObservedValue.stated(Attributes.OWN_MEMORY, mebibytes, setting.at()));
      }
    }
    return Optional.empty();
  }

  /** The largest heap of Node.js, which it does not reserve at its start. */
  public static Optional<ObservedValue<Integer>> nodeHeap(List<RawSetting> settings) {
    return settings.stream()
        .flatMap(
            setting ->
                NODE_HEAP
                    .matcher(setting.value())
                    .results()
                    .map(
                        it ->
                            ObservedValue.stated(
                                Attributes.OWN_MEMORY, Integer.valueOf(it.group(1)), setting.at())))
        .findFirst();
  }

  private static String withUnit(RawSetting setting) {
    // MongoDB has the unit in the key: cacheSizeGB.
    boolean isInGigabytes = setting.key().toLowerCase(Locale.ROOT).endsWith("gb");
    return setting.value().toLowerCase(Locale.ROOT) + (isInGigabytes ? "g" : "");
  }
}
