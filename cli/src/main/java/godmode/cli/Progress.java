package godmode.cli;

import godmode.core.report.AutomaticFixes;
import godmode.core.review.Finding;
import godmode.core.review.Patch;
import godmode.engine.analysis.Phase;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;

/** Times the phases of a review, and shows the current one at a terminal after one second. */
final class Progress implements AutoCloseable {
  private static final Duration DELAY = Duration.ofSeconds(1);
  private static final Duration PERIOD = Duration.ofMillis(200);

  private final PrintWriter err;
  private final boolean timings;
  private final Timer timer = new Timer("progress", true);
  private final Map<Phase, Long> nanos = new EnumMap<>(Phase.class);
  private final long started = System.nanoTime();
  private long phaseStarted = started;
  private Phase phase = Phase.OTHER;
  private int lineWidth;

  /** Work that prints nothing. */
  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException;
  }

  /**
   * @param terminal whether to show the progress line
   * @param timings whether {@link #close} prints the time of each phase
   */
  Progress(PrintWriter err, boolean terminal, boolean timings) {
    this.err = err;
    this.timings = timings;
    if (terminal) {
      timer.schedule(
          new TimerTask() {
            @Override
            public void run() {
              draw();
            }
          },
          DELAY.toMillis(),
          PERIOD.toMillis());
    }
  }

  /** Runs work. The line is shown only meanwhile, so it never mixes with a report or a prompt. */
  <T> T during(Phase first, Work<T> work) throws IOException {
    switchTo(first);
    try {
      return work.run();
    } finally {
      switchTo(Phase.OTHER);
    }
  }

  /** The same edits; their verification is shown and timed when a report asks for it. */
  AutomaticFixes following(AutomaticFixes fixes) {
    return new AutomaticFixes() {
      @Override
      public boolean hasEdit(Finding finding) {
        return fixes.hasEdit(finding);
      }

      @Override
      public List<Patch> verified() {
        switchTo(Phase.VERIFY);
        try {
          return fixes.verified();
        } finally {
          switchTo(Phase.OTHER);
        }
      }
    };
  }

  /** Follows the engine within {@link #during}. Further reviews count as comparing or verifying. */
  synchronized void enter(Phase next) {
    if (phase != Phase.OTHER && phase != Phase.COMPARE && phase != Phase.VERIFY) {
      switchTo(next);
    }
  }

  private synchronized void switchTo(Phase next) {
    long now = System.nanoTime();
    nanos.merge(phase, now - phaseStarted, Long::sum);
    phaseStarted = now;
    phase = next;
    if (next == Phase.OTHER && lineWidth > 0) {
      err.print("\r" + " ".repeat(lineWidth) + "\r");
      err.flush();
      lineWidth = 0;
    }
  }

  private synchronized void draw() {
    if (phase != Phase.OTHER) {
      long seconds = Duration.ofNanos(System.nanoTime() - started).toSeconds();
      String line = "godmode: " + phase.activity() + " (" + seconds + " s)";
      lineWidth = Math.max(lineWidth, line.length());
      err.print("\r" + line + " ".repeat(lineWidth - line.length()));
      err.flush();
    }
  }

  @Override
  public synchronized void close() {
    timer.cancel();
    switchTo(Phase.OTHER);
    if (timings) {
      long sinceStart = System.nanoTime() - started;
      long total = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()).toNanos();
      nanos.put(Phase.START, Math.max(0, total - sinceStart));
      nanos.forEach((each, took) -> printTime(took, each.activity()));
      printTime(nanos.values().stream().mapToLong(Long::longValue).sum(), "total");
    }
  }

  private void printTime(long took, String activity) {
    err.printf(Locale.ROOT, "godmode: %6d ms %s%n", Duration.ofNanos(took).toMillis(), activity);
  }
}
