package godmode.core.requirement;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Small pieces of English that requirements, questions and documents share. */
public final class SharedPhrases {
  private SharedPhrases() {}

  /** {@code a, b and c}. */
  public static String list(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }

  /** {@code a, b, or c}, for clauses. */
  public static String alternatives(List<String> clauses) {
    int last = clauses.size() - 1;
    return last < 1
        ? String.join("", clauses)
        : String.join(", ", clauses.subList(0, last)) + ", or " + clauses.get(last);
  }

  /** The first names, and how many more there are. */
  public static String some(List<String> names, int shown) {
    int more = names.size() - shown;
    return more > 1
        ? String.join(", ", names.subList(0, shown)) + " and " + more + " more"
        : list(names);
  }

  /** {@code 1 member}, {@code 3 members}. */
  public static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** With a capital first letter. */
  public static String capitalized(String text) {
    return text.isEmpty()
        ? text
        : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /** In the largest unit of the design record that gives a whole number: {@code 5m}. */
  static String duration(Duration time) {
    long millis = time.toMillis();
    if (millis % 1000 != 0) {
      return millis + "ms";
    }
    long seconds = time.toSeconds();
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + "s";
    }
    if (seconds % 3600 != 0) {
      return time.toMinutes() + "m";
    }
    return seconds % 86_400 != 0 ? time.toHours() + "h" : time.toDays() + "d";
  }
}
