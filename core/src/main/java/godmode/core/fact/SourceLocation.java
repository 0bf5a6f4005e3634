package godmode.core.fact;

import java.util.Comparator;

/**
 * A location in a file of the repository.
 *
 * @param file path relative to the reviewed directory, with {@code /} on every system
 * @param line the first line is 1
 * @param column the first column is 1
 */
public record SourceLocation(String file, int line, int column)
    implements Comparable<SourceLocation> {
  private static final Comparator<SourceLocation> ORDER =
      Comparator.comparing(SourceLocation::file)
          .thenComparingInt(SourceLocation::line)
          .thenComparingInt(SourceLocation::column);

  public SourceLocation {
    if (line < 1 || column < 1) {
      throw new IllegalArgumentException("lines and columns start at 1: " + file + ":" + line);
    }
  }

  /** The start of a file, for evidence about the file as a whole. */
  public static SourceLocation startOf(String file) {
    return new SourceLocation(file, 1, 1);
  }

  /**
   * Compares the line first, because large repositories call this millions of times and lines
   * differ more often than files.
   */
  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof SourceLocation place
            && line == place.line
            && column == place.column
            && file.equals(place.file));
  }

  @Override
  public int hashCode() {
    return (file.hashCode() * 31 + line) * 31 + column;
  }

  @Override
  public int compareTo(SourceLocation other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return file + ":" + line;
  }
}
