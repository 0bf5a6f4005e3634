package godmode.core.secret;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The secrets of one file, including those whose name stands on another line. */
public final class FileSecrets {
  /** How many lines away from {@code value:} its {@code name:} may stand. */
  private static final int NEIGHBORS = 3;

  /** Shorter secrets are not searched for in other texts. */
  private static final int LENGTH_MIN = 6;

  private static final Pattern KEY =
      Pattern.compile("\\s*+(?:- ++){0,8}[\"']?([\\w./$-]++)[\"']?\\s*+:(?!\\S)");
  private static final Pattern NAME_ENTRY =
      Pattern.compile("\\b(?:name|key)[\"']?\\s*+[:=]\\s*+[\"']?([\\w.-]++)");
  private static final Pattern VALUE_ENTRY =
      Pattern.compile("\\b(?:value|default)[\"']?\\s*+[:=]\\s*+[\"']?");
  private static final Pattern LAST_NAME =
      Pattern.compile("(?<![\\w.${-])([\\w.-]++)[\"')\\]]*+\\s*+([=(,+\\\\]?)\\s*+$");
  private static final Pattern OPTION = Pattern.compile("[\\s\"']*+(- ++[\"']?)?-\\S");
  private static final Pattern KIND =
      Pattern.compile("^\\s*+(?:- )?[\"']?kind[\"']?:\\s*+[\"']?\\w*Secret");
  private static final Pattern VALUE_START =
      Pattern.compile("\\s*+(?:- ++){0,8}(?:[\"']?[\\w./$-]++[\"']?\\s*+:\\s++)?[\"']?");
  private static final String SEPARATORS = " \t\n\u000B\f\r\"',;:=/@()[]{}";

  private final List<String> lines;
  private final List<BitSet> hidden = new ArrayList<>();

  /** The secret values, by their first characters. */
  private final Map<String, Set<String>> values = new HashMap<>();

  private record Key(int indent, boolean secret) {}

  /** Scans the lines of a file. */
  public FileSecrets(List<String> lines) {
    this.lines = lines;
    Set<String> candidates = new HashSet<>();
    Deque<Key> keys = new ArrayDeque<>();
    boolean inSecretObject = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (i == 0 || line.startsWith("---")) {
        inSecretObject = isSecretObject(i);
      }
      BitSet bits = LineSecrets.in(line);
      hideNamedElsewhere(i, bits);
      candidates.addAll(spans(line, bits));
      if (!line.isBlank() && isBelowSecretKey(line, keys, inSecretObject)) {
        hideRest(line, VALUE_START, bits);
        spans(line, bits).stream().filter(SecretNames::looksRandom).forEach(candidates::add);
      }
      hidden.add(bits);
    }
    remember(candidates);
  }

  private boolean isSecretObject(int start) {
    for (int i = start; i < lines.size() && (i == start || !lines.get(i).startsWith("---")); i++) {
      if (lines.get(i).contains("Secret") && KIND.matcher(lines.get(i)).find()) {
        return true;
      }
    }
    return false;
  }

  /** Updates the stack of enclosing keys, and returns whether one of them is secret. */
  private static boolean isBelowSecretKey(String line, Deque<Key> keys, boolean inSecretObject) {
    int indent = line.length() - line.stripLeading().length();
    while (!keys.isEmpty() && keys.getFirst().indent() >= indent) {
      keys.removeFirst();
    }
    boolean below = !keys.isEmpty() && keys.getFirst().secret();
    Matcher key = KEY.matcher(line);
    if (key.lookingAt()) {
      String name = key.group(1);
      boolean data = inSecretObject && (name.equals("data") || name.equals("stringData"));

      boolean secret = data || (SecretNames.isSecret(name) && !SecretNames.isSection(name));
      keys.addFirst(new Key(key.start(1), below || secret));
    }
    return below;
  }

  /** A value after {@code --requirepass} on the line above, or next to {@code name: PASSWORD}. */
  private void hideNamedElsewhere(int index, BitSet bits) {
    String line = lines.get(index);
    String above = index == 0 ? "" : tail(lines.get(index - 1));
    Matcher last = LAST_NAME.matcher(above);
    if (SecretNames.mayOccurIn(above)
        && last.find()
        && SecretNames.isSecret(last.group(1))
        && continues(last, line)) {
      hideRest(line, VALUE_START, bits);
    }
    if ((line.contains("value") || line.contains("default"))
        && VALUE_ENTRY.matcher(line).find()
        && hasSecretName(index)) {
      hideRest(line, VALUE_ENTRY, bits);
    }
  }

  /**
   * Whether a line holds the value of the option, or the string argument, that ends the one above.
   */
  private static boolean continues(Matcher above, String line) {
    return above.group(1).startsWith("-")
        ? !OPTION.matcher(line).lookingAt()
        : !above.group(2).isEmpty() && line.strip().startsWith("\"");
  }

  private static String tail(String line) {
    return line.substring(Math.max(0, line.length() - 60));
  }

  /** Whether the list item that a line belongs to has a secret {@code name:}. */
  private boolean hasSecretName(int index) {
    int start = index;
    while (start > 0 && index - start < NEIGHBORS && !startsItem(start)) {
      start--;
    }
    for (int i = start;
        i < lines.size() && i <= index + NEIGHBORS && (i <= index || !startsItem(i));
        i++) {
      for (Matcher name = NAME_ENTRY.matcher(lines.get(i)); name.find(); ) {
        if (SecretNames.isSecret(name.group(1))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean startsItem(int index) {
    String line = lines.get(index).stripLeading();
    return line.startsWith("- ") || line.startsWith("{");
  }

  private static void hideRest(String line, Pattern before, BitSet bits) {
    Matcher start = before.matcher(line);
    int from = start.find() ? start.end() : 0;
    int to = line.stripTrailing().length();
    if (from < to
        && !SecretNames.isHarmless(trimmed(line.substring(from, to)))
        && !line.endsWith(":")) {
      bits.set(from, to);
    }
  }

  private static List<String> spans(String line, BitSet bits) {
    List<String> spans = new ArrayList<>();
    for (int start = bits.nextSetBit(0); start >= 0; ) {
      int end = bits.nextClearBit(start);
      spans.add(trimmed(line.substring(start, end)));
      start = bits.nextSetBit(end);
    }
    return spans;
  }

  private static String trimmed(String value) {
    int end = value.contains(" #") ? value.indexOf(" #") : value.length();
    while (end > 0 && " \"',;)]}\\".indexOf(value.charAt(end - 1)) >= 0) {
      end--;
    }
    return value.startsWith("$") && value.length() > end ? value : value.substring(0, end);
  }

  /**
   * Keeps the values that can be replaced wherever they occur. A password such as {@code postgres},
   * or one that is also the name of a database, cannot: that would garble the report and reveal it.
   */
  private void remember(Set<String> candidates) {
    candidates.removeIf(value -> value.length() < LENGTH_MIN || isOrdinary(value));
    if (!candidates.stream().allMatch(SecretNames::looksRandom)) {
      for (int i = 0; i < lines.size(); i++) {
        StringTokenizer words =
            new StringTokenizer(Secrets.mask(lines.get(i), hidden.get(i)), SEPARATORS);
        while (words.hasMoreTokens()) {
          String word = words.nextToken();
          if (candidates.contains(word) && !SecretNames.looksRandom(word)) {
            candidates.remove(word);
          }
        }
      }
    }
    for (String value : candidates) {
      values.computeIfAbsent(value.substring(0, LENGTH_MIN), unused -> new HashSet<>()).add(value);
    }
  }

  private static boolean isOrdinary(String value) {
    return value.matches("[A-Za-z][a-z ]*+|\\d++");
  }

  /** The secret characters of a line, counted from 0. */
  public BitSet hidden(int index) {
    BitSet bits = occurrences(lines.get(index));
    bits.or(hidden.get(index));
    return bits;
  }

  /** Replaces the secrets of this file wherever they occur in a text. */
  public String redact(String text) {
    return values.isEmpty() ? text : Secrets.mask(text, occurrences(text));
  }

  private BitSet occurrences(String text) {
    BitSet bits = new BitSet();
    for (int i = 0; i + LENGTH_MIN <= text.length(); i++) {
      for (String value : values.getOrDefault(text.substring(i, i + LENGTH_MIN), Set.of())) {
        if (text.startsWith(value, i)) {
          bits.set(i, i + value.length());
        }
      }
    }
    return bits;
  }
}
