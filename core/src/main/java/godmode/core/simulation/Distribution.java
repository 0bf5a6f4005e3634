package godmode.core.simulation;

import java.util.List;

/**
 * The distribution of one metric.
 *
 * @param isTime whether the values are nanoseconds instead of counts
 * @param isSkewed whether the histogram's buckets are logarithmic instead of linear
 * @param histogram the count per bucket, in ascending order
 */
public record Distribution(
    String name,
    boolean isTime,
    int count,
    double mean,
    long min,
    long p10,
    long p50,
    long p90,
    long p99,
    long max,
    boolean isSkewed,
    List<Integer> histogram) {
  public Distribution {
    histogram = List.copyOf(histogram);
  }
}
