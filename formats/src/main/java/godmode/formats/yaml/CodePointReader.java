package godmode.formats.yaml;

import java.util.Arrays;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Constant;

/**
 * Feeds SnakeYAML's scanner from an array. The library's own reader copies its window every 1,024
 * characters, which takes quadratic time on a long value.
 */
final class CodePointReader extends StreamReader {
  private final int[] codePoints;
  private int index;
  private int documentStart;
  private int line;
  private int column;

  CodePointReader(String text) {
    super("");
    char[] characters = text.toCharArray();
    int[] found = new int[characters.length];
    int count = 0;
    for (int at = 0; at < characters.length; at++) {
      found[count] = characters[at];
      if (Character.isHighSurrogate(characters[at])) {
        found[count] = Character.codePointAt(characters, at);
        at += Character.charCount(found[count]) - 1;
      }
      count++;
    }
    this.codePoints = count == found.length ? found : Arrays.copyOf(found, count);
  }

  @Override
  public Mark getMark() {
    return new Mark("", index, line, column, codePoints, index);
  }

  @Override
  public void forward(int length) {
    for (int i = 0; i < length && index < codePoints.length; i++) {
      int c = codePoints[index++];
      if (c >= ' ' && c <= '~') {
        column++;
      } else if (Constant.LINEBR.has(c)
          || (c == '\r' && index < codePoints.length && peek() != '\n')) {
        line++;
        column = 0;
      } else if (c != '\uFEFF') {
        column++;
      }
    }
  }

  @Override
  public int peek() {
    return peek(0);
  }

  @Override
  public int peek(int ahead) {
    return index + ahead < codePoints.length ? codePoints[index + ahead] : 0;
  }

  @Override
  public String prefix(int length) {
    return new String(codePoints, index, Math.min(length, codePoints.length - index));
  }

  @Override
  public String prefixForward(int length) {
    String prefix = prefix(length);
    index = Math.min(index + length, codePoints.length);
    column += length;
    return prefix;
  }

  @Override
  public int getColumn() {
    return column;
  }

  @Override
  public int getLine() {
    return line;
  }

  @Override
  public int getIndex() {
    return index;
  }

  @Override
  public int getDocumentIndex() {
    return index - documentStart;
  }

  @Override
  public void resetDocumentIndex() {
    documentStart = index;
  }
}
