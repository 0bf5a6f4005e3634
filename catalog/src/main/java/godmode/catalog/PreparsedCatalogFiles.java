package godmode.catalog;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The catalog's files as maps, lists and strings. The build stores them in one file in the jar,
 * which loads ten times faster than parsing the YAML at every start. In that file, each value
 * starts with a type byte: an opening brace for a map, an opening bracket for a list, and a
 * quotation mark for a string.
 */
final class PreparsedCatalogFiles {
  private static final String FILE_NAME = "catalog.parsed";
  private static final String TECHNOLOGIES = "technologies";
  private static final String REPLICATION = "replication";
  private static final String RULES = "rules";
  private static final String ADVICE = "advice";

  /**
   * Files by folder and id. Read when it is first asked for; empty unless the program runs from a
   * jar.
   */
  private static final class Jar {
    static final Map<String, Map<String, Map<String, Object>>> FILES = read();

    private static Map<String, Map<String, Map<String, Object>>> read() {
      try (InputStream in = BundledFiles.inJar(FILE_NAME)) {
        return PreparsedCatalogFiles.read(in);
      } catch (IOException e) {
        throw new UncheckedIOException("the catalog cannot be read from the class path", e);
      }
    }
  }

  /** Decodes one value from the stream. */
  private interface Reading<T> {
    T from(DataInputStream in) throws IOException;
  }

  private PreparsedCatalogFiles() {}

  /** Writes the preparsed file. The build passes the folder of classes as the only argument. */
  public static void main(String[] args) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(Files.newOutputStream(Path.of(args[0], FILE_NAME))))) {
      // Map.of has another order in each JVM, and packages must be reproducible.
      write(
          new TreeMap<>(
              Map.of(
                  TECHNOLOGIES,
                  technologies(),
                  REPLICATION,
                  replication(),
                  RULES,
                  rules(),
                  ADVICE,
                  advice())),
          out);
    }
  }

  /** Technologies by id. */
  static Map<String, Map<String, Object>> technologies() throws IOException {
    Map<String, Map<String, Object>> parsed = Jar.FILES.get(TECHNOLOGIES);
    return parsed == null ? Catalog.parse(BundledFiles.technologies().all()) : parsed;
  }

  /** How products replicate, by family. */
  static Map<String, Map<String, Object>> replication() throws IOException {
    Map<String, Map<String, Object>> parsed = Jar.FILES.get(REPLICATION);
    return parsed == null ? Catalog.parse(BundledFiles.replication().all()) : parsed;
  }

  /** Heads and pages of rules by name. */
  static Map<String, Map<String, Object>> rules() throws IOException {
    Map<String, Map<String, Object>> parsed = Jar.FILES.get(RULES);
    return parsed == null ? DeclarativeRuleLoader.parse(BundledFiles.rules().all()) : parsed;
  }

  /** Recommendations by topic. */
  static Map<String, Map<String, Object>> advice() throws IOException {
    Map<String, Map<String, Object>> parsed = Jar.FILES.get(ADVICE);
    return parsed == null ? Catalog.parse(BundledFiles.advice().all()) : parsed;
  }

  private static void write(Object value, DataOutputStream out) throws IOException {
    if (value instanceof Map<?, ?> mapping) {
      out.writeByte('{');
      out.writeInt(mapping.size());
      for (Map.Entry<?, ?> entry : mapping.entrySet()) {
        out.writeUTF(String.valueOf(entry.getKey()));
        write(entry.getValue(), out);
      }
    } else if (value instanceof List<?> sequence) {
      out.writeByte('[');
      out.writeInt(sequence.size());
      for (Object element : sequence) {
        write(element, out);
      }
    } else {
      out.writeByte('"');
      out.writeUTF(String.valueOf(value));
    }
  }

  /**
   * Reads the file that {@link #main} wrote, and returns the documents by folder and id. An empty
   * stream gives an empty map.
   */
  static Map<String, Map<String, Map<String, Object>>> read(InputStream file) throws IOException {
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(file))) {
      // This consumes the type byte of the outermost map.
      return in.read() < 0
          ? Map.of()
          : entries(
              in,
              folderStream ->
                  entries(
                      skipTypeByte(folderStream),
                      documentStream ->
                          entries(skipTypeByte(documentStream), PreparsedCatalogFiles::value)));
    }
  }

  private static DataInputStream skipTypeByte(DataInputStream in) throws IOException {
    in.readByte();
    return in;
  }

  private static Object value(DataInputStream in) throws IOException {
    return switch (in.readByte()) {
      case '{' -> entries(in, PreparsedCatalogFiles::value);
      case '[' -> sequence(in);
      default -> in.readUTF();
    };
  }

  private static <T> Map<String, T> entries(DataInputStream in, Reading<T> valueReader)
      throws IOException {
    int size = in.readInt();
    Map<String, T> values = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) {
      values.put(in.readUTF(), valueReader.from(in));
    }
    return values;
  }

  private static List<Object> sequence(DataInputStream in) throws IOException {
    int size = in.readInt();
    List<Object> values = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      values.add(value(in));
    }
    return values;
  }
}
