package godmode.detectors.server.workload;

import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.Attributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tasks of Celery that stay unacknowledged: those that wait for a countdown, and those that are
 * acknowledged late while they run. Redis and SQS deliver them to another worker after the
 * visibility timeout.
 *
 * @see <a
 *     href="https://docs.celeryq.dev/en/stable/getting-started/backends-and-brokers/redis.html">
 *     Celery, Visibility timeout</a>
 */
final class CeleryRedelivery {
  private static final String PRODUCT = "(\\d{1,9}(?:\\s*\\*\\s*\\d{1,9}){0,4})";
  private static final Pattern VISIBILITY =
      Pattern.compile("visibility_timeout['\"]?\\s*[:=]\\s*" + PRODUCT);
  private static final Pattern COUNTDOWN = Pattern.compile("\\bcountdown\\s*=\\s*" + PRODUCT);
  private static final Pattern LIMIT =
      Pattern.compile("(?i)\\b(?:celeryd?_)?(?:task_)?time_limit\\s*=\\s*" + PRODUCT);
  private static final Pattern LATE = Pattern.compile("(?i)acks_late\\s*=\\s*True");
  private static final Pattern BROKER = Pattern.compile("(?i)broker\\w*\\s*[=:].{0,80}(redis|sqs)");

  private static final Duration STANDARD = Duration.ofHours(1);

  private CeleryRedelivery() {}

  /** The longest time and the timeout, where both are known. */
  static List<ObservedValue<?>> in(List<SourceFile> files) {
    Optional<ObservedValue<Duration>> visible = Optional.empty();
    Optional<ObservedValue<Duration>> longest = Optional.empty();
    boolean late = files.stream().anyMatch(file -> finds(LATE, file));
    boolean redelivers = false;
    for (SourceFile file : files) {
      String text = file.name().endsWith(".py") ? file.text().orElse("") : "";
      redelivers |= BROKER.matcher(text).find();
      Matcher timeout = VISIBILITY.matcher(text);
      if (timeout.find()) {
        visible =
            Optional.of(
                ObservedValue.stated(
                    Attributes.VISIBILITY_TIMEOUT,
                    product(timeout.group(1)),
                    PoolAndSchedulerScanner.place(file, text, timeout.start())));
      }
      for (Pattern pattern : late ? List.of(COUNTDOWN, LIMIT) : List.of(COUNTDOWN)) {
        Matcher taken = pattern.matcher(text);
        while (text.contains("celery") && taken.find()) {
          Duration time = product(taken.group(1));
          if (longest.filter(known -> known.value().compareTo(time) >= 0).isEmpty()) {
            longest =
                Optional.of(
                    ObservedValue.stated(
                        Attributes.TASK_DURATION,
                        time,
                        PoolAndSchedulerScanner.place(file, text, taken.start())));
          }
        }
      }
    }
    if (longest.isEmpty() || !(redelivers || visible.isPresent())) {
      return List.of();
    }
    List<ObservedValue<?>> observed = new ArrayList<>();
    observed.add(longest.get());
    observed.add(
        visible.orElse(
            ObservedValue.byDefault(Attributes.VISIBILITY_TIMEOUT, STANDARD, longest.get().at())));
    return observed;
  }

  private static boolean finds(Pattern pattern, SourceFile file) {
    return file.name().endsWith(".py") && pattern.matcher(file.text().orElse("")).find();
  }

  private static Duration product(String written) {
    long seconds =
        Arrays.stream(written.split("\\*", -1))
            .mapToLong(factor -> Long.parseLong(factor.strip()))
            .reduce(1, (a, b) -> Math.min(Integer.MAX_VALUE, a * b));
    return Duration.ofSeconds(seconds);
  }
}
