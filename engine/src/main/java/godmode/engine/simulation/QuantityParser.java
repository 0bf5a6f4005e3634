package godmode.engine.simulation;

import godmode.engine.UserError;
import godmode.simulate.timed.network.Latency;
import godmode.simulate.timed.random.SplitMix64;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations, percentages and latencies. */
final class QuantityParser {

  /** Matches a time such as {@code 1.5ms}. Group 1 is the number, and group 2 the unit. */
  private static final Pattern TIME =
      Pattern.compile("(-?\\d{1,12}(?:\\.\\d{1,9})?)(ns|us|ms|s|m)");

  /** Matches a percentage such as {@code 0.5%}. Group 1 is the number. */
  private static final Pattern SHARE = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,4})?)%");

  private static final Map<String, Long> NANOS_BY_UNIT =
      Map.of("ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L, "m", 60_000_000_000L);

  /** 100 hours. */
  private static final long MAX_NANOS = 360_000_000_000_000L;

  private static final int PPM_PER_PERCENT = SplitMix64.MILLION / 100;

  private QuantityParser() {}

  /**
   * Parses a time of at most 100 hours into nanoseconds. Here and below, the option's name serves
   * only the error message.
   */
  static long time(String optionName, String text) {
    Matcher matcher = TIME.matcher(text);
    if (!matcher.matches()) {
      throw new UserError(optionName + " is '" + text + "'; use a time such as 300ms, 2s or 500us");
    }
    BigDecimal nanos =
        new BigDecimal(matcher.group(1))
            .multiply(BigDecimal.valueOf(nanosPerUnit(matcher.group(2))));
    if (nanos.abs().compareTo(BigDecimal.valueOf(MAX_NANOS)) > 0) {
      throw new UserError(optionName + " is '" + text + "'; the maximum is 6000m");
    }
    return nanos.setScale(0, RoundingMode.HALF_UP).longValue();
  }

  private static long nanosPerUnit(String unit) {
    return NANOS_BY_UNIT.getOrDefault(unit, 1L);
  }

  /** A positive duration. */
  static long positive(String optionName, String text) {
    long time = time(optionName, text);
    if (time < 1) {
      throw new UserError(optionName + " is '" + text + "'; use a time above 0");
    }
    return time;
  }

  /** A share in parts per million. */
  static int share(String optionName, String text) {
    Matcher matcher = SHARE.matcher(text);
    if (!matcher.matches() || new BigDecimal(matcher.group(1)).compareTo(new BigDecimal(100)) > 0) {
      throw new UserError(optionName + " is '" + text + "'; use a share such as 2% or 0.5%");
    }
    return new BigDecimal(matcher.group(1))
        .multiply(BigDecimal.valueOf(PPM_PER_PERCENT))
        .intValue();
  }

  /** A time as it would be written. */
  static String text(long nanos) {
    long second = nanosPerUnit("s");
    long milli = nanosPerUnit("ms");
    if (nanos % second == 0) {
      return nanos / second + "s";
    }
    return nanos % milli == 0 ? nanos / milli + "ms" : nanos + "ns";
  }

  /** Yes or no. */
  static boolean flag(String optionName, String text) {
    if (!text.equals("true") && !text.equals("false")) {
      throw new UserError(optionName + " is '" + text + "'; use true or false");
    }
    return text.equals("true");
  }

  /** A whole number from one to another. */
  static int number(String optionName, String text, int min, int max) {
    if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
      throw new UserError(
          String.format(
              Locale.ROOT,
              "%s is '%s'; use a whole number from %d to %d",
              optionName,
              text,
              min,
              max));
    }
    return Integer.parseInt(text);
  }

  /**
   * A latency: {@code 5ms}, {@code 30ms..40ms}, {@code exp:1ms:4ms} or {@code lognormal:5ms:0.5}.
   */
  static Latency latency(String optionName, String text) {
    try {
      List<String> parts = List.of(text.split(":", -1));
      if (parts.size() == 3 && parts.get(0).equals("exp")) {
        return new Latency.Exponential(
            time(optionName, parts.get(1)), positive(optionName, parts.get(2)));
      }
      if (parts.size() == 3 && parts.get(0).equals("lognormal")) {
        // Sigma is one digit with optional decimals, such as 0.5; the constructor checks its range.
        if (!parts.get(2).matches("\\d(\\.\\d{1,6})?")) {
          throw new UserError(optionName + " is '" + text + "'; use a sigma from 0 to 4");
        }
        return new Latency.LogNormal(
            positive(optionName, parts.get(1)), Double.parseDouble(parts.get(2)));
      }
      int rangeSeparator = text.indexOf("..");
      if (rangeSeparator > 0) {
        return new Latency.Uniform(
            time(optionName, text.substring(0, rangeSeparator)),
            time(optionName, text.substring(rangeSeparator + 2)));
      }
      return new Latency.Constant(time(optionName, text));
    } catch (IllegalArgumentException e) {
      throw new UserError(
          optionName
              + " is '"
              + text
              + "'; use a time such as 5ms, a range such as 30ms..40ms, exp:MINIMUM:MEAN, or"
              + " lognormal:MEDIAN:SIGMA with a sigma from 0 to 4");
    }
  }
}
