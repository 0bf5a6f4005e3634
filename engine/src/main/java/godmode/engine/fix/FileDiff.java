package godmode.engine.fix;

import godmode.core.fact.SourceLocation;
import godmode.core.review.Edit;
import godmode.core.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;

/** The difference between two texts of a file. Lines keep their endings. */
final class FileDiff {
  private static final int CONTEXT = 3;

  private final String file;
  private final List<String> before;
  private final List<String> after;
  private final EditList runs;
  private boolean lacksContext;

  FileDiff(String file, String before, String after) {
    this.file = file;
    this.before = lines(before);
    this.after = lines(after);
    this.runs = new HistogramDiff().diff(RawTextComparator.DEFAULT, raw(before), raw(after));
  }

  private static List<String> lines(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)", 0));
  }

  private static RawText raw(String text) {
    return new RawText(text.getBytes(StandardCharsets.UTF_8));
  }

  /** A changed line gives only its changed words, and other runs give whole lines. */
  List<Edit> edits() {
    List<Edit> edits = new ArrayList<>();
    for (var run : runs) {
      if (run.getLengthA() == run.getLengthB()) {
        for (int i = 0; i < run.getLengthA(); i++) {
          int line = run.getBeginA() + i;
          edits.add(trimmed(line, before.get(line), after.get(run.getBeginB() + i)));
        }
      } else {
        edits.add(
            trimmed(
                run.getBeginA(),
                String.join("", before.subList(run.getBeginA(), run.getEndA())),
                String.join("", after.subList(run.getBeginB(), run.getEndB()))));
      }
    }
    return edits;
  }

  private Edit trimmed(int line, String old, String now) {
    int shorter = Math.min(old.length(), now.length());
    int head = 0;
    while (head < shorter && old.charAt(head) == now.charAt(head)) {
      head++;
    }
    while (head > 0 && head < old.length() && isInWord(old.charAt(head - 1))) {
      head--;
    }
    int tail = 0;
    while (tail < shorter - head
        && old.charAt(old.length() - 1 - tail) == now.charAt(now.length() - 1 - tail)) {
      tail++;
    }
    while (tail > 0 && isInWord(old.charAt(old.length() - tail))) {
      tail--;
    }
    return new Edit(
        place(line, old.substring(0, head)),
        place(line, old.substring(0, old.length() - tail)),
        now.substring(head, now.length() - tail));
  }

  private static boolean isInWord(char c) {
    return Character.isLetterOrDigit(c) || Character.isSurrogate(c) || c == '_';
  }

  private SourceLocation place(int line, String passed) {
    int start = passed.lastIndexOf('\n') + 1;
    return new SourceLocation(
        file,
        line + 1 + (int) passed.chars().filter(c -> c == '\n').count(),
        1 + passed.codePointCount(start, passed.length()));
  }

  /** Whether the new text of an edit has a part of a secret. */
  boolean addsSecret() {
    List<Edit> edits = edits();
    for (var run : runs) {
      for (int i = run.getBeginB(); i < run.getEndB(); i++) {
        BitSet hidden = hidden(after, i);
        int start = hidden.nextSetBit(0);
        for (; start >= 0; start = hidden.nextSetBit(hidden.nextClearBit(start))) {
          String secret = after.get(i).substring(start, hidden.nextClearBit(start));
          if (edits.stream().anyMatch(edit -> edit.text().contains(secret))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Whether an added or removed line holds a secret. */
  boolean changesSecretLine() {
    for (var run : runs) {
      for (int i = 0; i < Math.max(run.getLengthA(), run.getLengthB()); i++) {
        if ((i < run.getLengthA() && isSecret(before, run.getBeginA() + i))
            || (i < run.getLengthB() && isSecret(after, run.getBeginB() + i))) {
          return true;
        }
      }
    }
    return false;
  }

  private static BitSet hidden(List<String> lines, int index) {
    return Secrets.hidden(lines.stream().map(String::stripTrailing).toList(), index, -1);
  }

  private static boolean isSecret(List<String> lines, int index) {
    return !hidden(lines, index).isEmpty();
  }

  /** The hunks in unified format. Context ends at a secret, and changed lines are masked. */
  String hunks() {
    StringBuilder out = new StringBuilder();
    int shown = 0;
    for (int first = 0; first < runs.size(); ) {
      int last = first;
      while (last + 1 < runs.size() && isJoined(last)) {
        last++;
      }
      int begin = runs.get(first).getBeginA();
      int end = runs.get(last).getEndA();
      int above = context(begin - 1, -1, begin - shown);
      int next = last + 1 < runs.size() ? runs.get(last + 1).getBeginA() : before.size();
      int below = context(end, 1, next - end);
      lacksContext |= below == 0 && end < before.size();
      out.append("@@ -")
          .append(range(begin - above, end + below))
          .append(" +")
          .append(range(runs.get(first).getBeginB() - above, runs.get(last).getEndB() + below))
          .append(" @@\n");
      int from = begin - above;
      for (var run : runs.subList(first, last + 1)) {
        print(' ', before, from, run.getBeginA(), out);
        print('-', before, run.getBeginA(), run.getEndA(), out);
        print('+', after, run.getBeginB(), run.getEndB(), out);
        from = run.getEndA();
      }
      shown = end + below;
      print(' ', before, from, shown, out);
      first = last + 1;
    }
    return out.toString();
  }

  /** Whether a hunk that was printed has no context below it, which {@code git apply} minds. */
  boolean lacksContext() {
    return lacksContext;
  }

  private boolean isJoined(int index) {
    int from = runs.get(index).getEndA();
    int to = runs.get(index + 1).getBeginA();
    boolean joined = to - from <= 2 * CONTEXT;
    for (int i = from; joined && i < to; i++) {
      joined = !isSecret(before, i);
    }
    return joined;
  }

  private int context(int from, int step, int available) {
    int count = 0;
    while (count < Math.min(CONTEXT, available) && !isSecret(before, from + count * step)) {
      count++;
    }
    return count;
  }

  private static String range(int begin, int end) {
    return (end == begin ? begin : begin + 1) + "," + (end - begin);
  }

  private static void print(char sign, List<String> lines, int from, int to, StringBuilder out) {
    for (int i = from; i < to; i++) {
      String line = lines.get(i);
      out.append(sign).append(Secrets.mask(line, hidden(lines, i)));
      if (!line.endsWith("\n")) {
        out.append("\n\\ No newline at end of file\n");
      }
    }
  }
}
