package godmode.templates.simulation;

import java.util.Locale;

/** Formats the durations and numbers of a run for display. */
public final class DurationFormat {
  private static final double NANOS_PER_MILLI = 1e6;

  private DurationFormat() {}

  /** A length of time: 3.21 ms, or 1.204 s. */
  public static String length(long nanos) {
    double millis = nanos / NANOS_PER_MILLI;
    return millis >= 1_000
        ? String.format(Locale.ROOT, "%.3f s", millis / 1_000)
        : String.format(Locale.ROOT, "%.2f ms", millis);
  }

  /** A moment: milliseconds from the beginning. */
  public static String moment(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / NANOS_PER_MILLI);
  }

  /** Formats a measured value: nanoseconds if {@code isTime}, or else a plain count. */
  public static String value(long value, boolean isTime) {
    return isTime ? length(value) : String.format(Locale.ROOT, "%,d", value);
  }
}
