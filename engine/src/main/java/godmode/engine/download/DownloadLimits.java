package godmode.engine.download;

import java.time.Duration;

/**
 * Limits on the size and duration of the download of one chart or module.
 *
 * @param archiveBytes the size of the largest archive or Git pack
 * @param indexBytes the size of the largest index of a chart repository
 * @param silence how long a server may send nothing
 * @param time how long all requests may take together
 */
record DownloadLimits(long archiveBytes, long indexBytes, Duration silence, Duration time) {
  static final DownloadLimits STANDARD =
      new DownloadLimits(64L << 20, 256L << 20, Duration.ofSeconds(30), Duration.ofMinutes(5));
}
