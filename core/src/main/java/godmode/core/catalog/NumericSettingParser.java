package godmode.core.catalog;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses numeric settings with an optional unit: {@code 3}, {@code 10s}, {@code 2gb}. */
public final class NumericSettingParser {
  private static final Pattern WRITTEN =
      Pattern.compile("([+-]?\\d{1,30}(?:\\.\\d{1,9})?)\\s*([a-zµ]*)");

  /** Durations in milliseconds, sizes in bytes. */
  private static final Map<String, BigDecimal> UNITS =
      Map.ofEntries(
          Map.entry("ms", BigDecimal.ONE),
          Map.entry("s", BigDecimal.valueOf(1000)),
          Map.entry("sec", BigDecimal.valueOf(1000)),
          Map.entry("m", BigDecimal.valueOf(60_000)),
          Map.entry("min", BigDecimal.valueOf(60_000)),
          Map.entry("h", BigDecimal.valueOf(3_600_000)),
          Map.entry("d", BigDecimal.valueOf(86_400_000)),
          Map.entry("b", BigDecimal.ONE),
          Map.entry("k", BigDecimal.valueOf(1L << 10)),
          Map.entry("kb", BigDecimal.valueOf(1L << 10)),
          Map.entry("mb", BigDecimal.valueOf(1L << 20)),
          Map.entry("g", BigDecimal.valueOf(1L << 30)),
          Map.entry("gb", BigDecimal.valueOf(1L << 30)));

  private NumericSettingParser() {}

  /**
   * The number in a text.
   *
   * @param unit of a number that is written without one; empty if it is a plain number
   */
  public static Optional<BigDecimal> of(String text, String unit) {
    Matcher matcher = WRITTEN.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      return Optional.empty();
    }
    String written = matcher.group(2).isEmpty() ? unit : matcher.group(2);
    Optional<BigDecimal> factor =
        written.isEmpty() ? Optional.of(BigDecimal.ONE) : Optional.ofNullable(UNITS.get(written));
    return factor.map(new BigDecimal(matcher.group(1))::multiply);
  }
}
