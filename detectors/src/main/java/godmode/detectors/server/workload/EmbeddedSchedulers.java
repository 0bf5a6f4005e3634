package godmode.detectors.server.workload;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Commands that start scheduled work in every instance that runs them. */
public final class EmbeddedSchedulers {

  /**
   * A command that starts a scheduler.
   *
   * @param label the name by which people know it
   */
  private record Command(Pattern pattern, String label) {
    static Command of(String regex, String label) {
      return new Command(Pattern.compile(regex), label);
    }
  }

  private static final List<Command> SCHEDULER_COMMANDS =
      List.of(
          Command.of("\\bcelery\\b.*\\bworker\\b.*\\s(-B|--beat)\\b", "celery worker -B"),
          Command.of("\\bcelery\\b.*\\s(-B|--beat)\\b.*\\bworker\\b", "celery worker -B"),
          // RedBeat takes a lock in Redis, so only one of its instances schedules.
          Command.of("\\bcelery\\b.*\\bbeat\\b(?!.*(redbeat|RedBeat))", "celery beat"),
          Command.of("\\bartisan\\s+schedule:(work|run)\\b", "artisan schedule:work"),
          Command.of("\\bclockwork\\s+\\S*clock\\S*\\.rb\\b", "clockwork"),
          Command.of("(^|\\s|/)(supercronic|yacron|go-crond)(\\s|$)", "supercronic"),
          Command.of("(^|\\s|/)crond?\\s+(-f|-n|--foreground)\\b", "cron"));

  /** Matches {@code gunicorn app -w 4}. Group 3 is the number of workers. */
  private static final Pattern WORKERS =
      Pattern.compile(
          "\\b(gunicorn|uvicorn|hypercorn|puma)\\b.*\\s(-w|--workers)[ =]?(\\d{1,3})\\b");

  /** Matches {@code pm2 start app.js -i max}. Group 3 is the number of instances. */
  private static final Pattern PM2 =
      Pattern.compile("\\bpm2(-runtime)?\\b.*\\s(-i|--instances)[ =]?(max|0|-1|\\d{1,3})\\b");

  private EmbeddedSchedulers() {}

  /** The scheduler that a command starts. */
  public static Optional<String> in(List<String> command) {
    String text = String.join(" ", command);
    return SCHEDULER_COMMANDS.stream()
        .filter(scheduler -> scheduler.pattern().matcher(text).find())
        .map(Command::label)
        .findFirst();
  }

  /** How many processes with the same program a command starts, if it says that. */
  public static Optional<Integer> processes(List<String> command) {
    String text = String.join(" ", command);
    Matcher matcher = WORKERS.matcher(text);
    if (!matcher.find()) {
      matcher = PM2.matcher(text);
      if (!matcher.find()) {
        return Optional.empty();
      }
    }
    String number = matcher.group(3);
    // The values max, 0 and -1 depend on the number of cores, and are taken for two.
    return Optional.of(number.matches("[1-9]\\d*") ? Integer.parseInt(number) : 2);
  }
}
