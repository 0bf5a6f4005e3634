package godmode.engine.fix;

import godmode.formats.edit.Span;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;

/** New text for a range of a file. A file that does not exist yet counts as empty. */
record Splice(Span range, String text) {
  /** The line break, comma and indentation before an entry (group 1), and its key (group 2). */
  private static final Pattern ENTRY = Pattern.compile("(\\W*+)([^:=\\n]*+)");

  /** The splices that turn one text into another, in the order of the text. */
  static List<Splice> between(String file, String before, String after) {
    return between(file, before, after, /* prefixLength= */ 0, /* suffixLength= */ 0);
  }

  /** The same, if this many characters at the start and at the end are known to be unchanged. */
  static List<Splice> between(
      String file, String before, String after, int prefixLength, int suffixLength) {
    Splice wholeChange =
        trimmed(
            file,
            prefixLength,
            before.substring(prefixLength, before.length() - suffixLength),
            after.substring(prefixLength, after.length() - suffixLength));
    // Replacing an empty range with nothing means that the texts are equal.
    if (wholeChange.start() == wholeChange.end() && wholeChange.text.isEmpty()) {
      return List.of();
    }
    String oldText = wholeChange.range.in(before);
    // A change with at most one line break is too small to be split into lines.
    if (oldText.indexOf('\n') == oldText.lastIndexOf('\n')) {
      return List.of(wholeChange);
    }
    int[] oldLineStarts = lineStarts(oldText);
    int[] newLineStarts = lineStarts(wholeChange.text);
    List<Splice> splices = new ArrayList<>();
    for (var edit : changedLines(oldText, wholeChange.text)) {
      // In JGit's edits, A is the range of lines in the old text, and B that in the new one.
      int start = oldLineStarts[edit.getBeginA()];
      splices.add(
          trimmed(
              file,
              wholeChange.start() + start,
              oldText.substring(start, oldLineStarts[edit.getEndA()]),
              wholeChange.text.substring(
                  newLineStarts[edit.getBeginB()], newLineStarts[edit.getEndB()])));
    }
    return splices;
  }

  /**
   * The splice that turns the old text, which starts at an offset of the file, into the new one,
   * without their common start and end.
   */
  private static Splice trimmed(String file, int offset, String oldText, String newText) {
    int shorter = Math.min(oldText.length(), newText.length());
    int prefixLength = commonHead(oldText, newText, shorter);
    int suffixLength = commonTail(oldText, newText, shorter - prefixLength);
    return new Splice(
        new Span(file, offset + prefixLength, offset + oldText.length() - suffixLength),
        newText.substring(prefixLength, newText.length() - suffixLength));
  }

  /** Compares blocks of halving size, which is much quicker than single characters. */
  private static int commonHead(String oldText, String newText, int limit) {
    int prefixLength = 0;
    for (int blockSize = 4096; blockSize > 0; blockSize /= 2) {
      while (prefixLength + blockSize <= limit
          && isSame(oldText, prefixLength, newText, prefixLength, blockSize)) {
        prefixLength += blockSize;
      }
    }
    return prefixLength;
  }

  private static int commonTail(String oldText, String newText, int limit) {
    int suffixLength = 0;
    for (int blockSize = 4096; blockSize > 0; blockSize /= 2) {
      while (suffixLength + blockSize <= limit
          && isSame(
              oldText,
              oldText.length() - suffixLength - blockSize,
              newText,
              newText.length() - suffixLength - blockSize,
              blockSize)) {
        suffixLength += blockSize;
      }
    }
    return suffixLength;
  }

  private static boolean isSame(
      String oldText, int oldStart, String newText, int newStart, int length) {
    return oldText
        .substring(oldStart, oldStart + length)
        .equals(newText.substring(newStart, newStart + length));
  }

  /** Where each line starts, followed by the end of the text. */
  static int[] lineStarts(String text) {
    // One more line than line breaks, and one entry for the end of the text.
    int[] starts = new int[(int) text.chars().filter(c -> c == '\n').count() + 2];
    Arrays.fill(starts, 1, starts.length, text.length());
    int line = 1;
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
      starts[line++] = end + 1;
    }
    return starts;
  }

  static EditList changedLines(String oldText, String newText) {
    return new HistogramDiff().diff(RawTextComparator.DEFAULT, raw(oldText), raw(newText));
  }

  private static RawText raw(String text) {
    return new RawText(text.getBytes(StandardCharsets.UTF_8));
  }

  String file() {
    return range.file();
  }

  int start() {
    return range.start();
  }

  int end() {
    return range.end();
  }

  /** How many characters the text gains. */
  int growth() {
    return text.length() - (end() - start());
  }

  Splice moved(int distance) {
    return new Splice(new Span(file(), start() + distance, end() + distance), text);
  }

  /**
   * Whether both can be applied. At one place, only different entries of the same collection can:
   * two edits that open the same key would write it twice.
   */
  boolean isCompatibleWith(Splice other) {
    // Ranges that do not even touch are independent.
    if (end() < other.start() || other.end() < start()) {
      return true;
    }
    Matcher entry = ENTRY.matcher(text);
    Matcher otherEntry = ENTRY.matcher(other.text);
    // Both must be insertions with the same indentation and different keys.
    return start() == end()
        && other.start() == other.end()
        && entry.lookingAt()
        && otherEntry.lookingAt()
        && !entry.group(1).isEmpty()
        && entry.group(1).equals(otherEntry.group(1))
        && !entry.group(2).equals(otherEntry.group(2));
  }
}
