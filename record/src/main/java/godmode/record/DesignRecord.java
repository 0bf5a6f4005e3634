package godmode.record;

import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads {@code .godmode/<system>.design.yaml} and answers files: one schema for both. */
public final class DesignRecord {
  private DesignRecord() {}

  /** What a text is. */
  public enum Kind {
    /** The design record; it names its schema. */
    RECORD,
    /** A part of one, in YAML or JSON; nobody need know what is not about CAP. */
    ANSWERS,
    /** A part of one that the program made, or a record that has not begun. */
    PART
  }

  /**
   * A text that was read.
   *
   * @param declarations what could be used; all of it only if there are no problems
   * @param problems everything that is wrong, in the order of the text
   * @param notKnown where answers say that nobody knows, by path
   * @param schema the version of the format that the text has
   */
  public record ReadResult(
      DeclaredValues declarations,
      List<ValidationError> problems,
      Map<String, SourceLocation> notKnown,
      int schema) {
    public ReadResult {
      problems = List.copyOf(problems);
      notKnown = new LinkedHashMap<>(notKnown);
    }
  }

  /**
   * Reads a text.
   *
   * @param file what problems and origins call it
   */
  public static ReadResult read(String file, String text, Kind kind) {
    DesignRecordMigration upgrade =
        DesignRecordMigration.of(
            file, text, kind == Kind.RECORD && !text.isBlank() ? 0 : DesignRecordSchema.VERSION);
    if (upgrade.problem().isPresent()) {
      return new ReadResult(
          DeclaredValues.NONE, List.of(upgrade.problem().get()), Map.of(), upgrade.from());
    }
    ValidatingReader.Read read =
        ValidatingReader.read(
            file,
            upgrade.text(),
            DesignRecordSchema.shape(),
            kind == Kind.RECORD,
            kind == Kind.ANSWERS);
    List<ValidationError> problems = new ArrayList<>(read.problems());
    decided(read.declarations(), problems);
    problems.sort(Comparator.comparing(ValidationError::at));
    return new ReadResult(
        upgrade.placed(read.declarations(), text), problems, read.notKnown(), upgrade.from());
  }

  /** The text of a record in today's format; comments and order stay. A blank one stays blank. */
  public static String upgraded(String file, String text) {
    return text.isBlank() ? text : DesignRecordMigration.of(file, text, 0).text();
  }

  /** What was decided has to be a field; {@code orders.partition} is one of a class of data. */
  private static void decided(DeclaredValues declarations, List<ValidationError> problems) {
    for (String field : declarations.keys("decided")) {
      if (DesignRecordSchema.kindAt(field).isEmpty()
          && DesignRecordSchema.kindAt("data." + field).isEmpty()) {
        String path = DesignRecordKey.of("decided.*", field);
        declarations.all().entrySet().stream()
            .filter(entry -> entry.getKey().startsWith(path))
            .flatMap(entry -> entry.getValue().origin().place().stream())
            .findFirst()
            .ifPresent(at -> problems.add(new ValidationError(at, path, unknown(field))));
      }
    }
  }

  private static String unknown(String field) {
    return "decided names "
        + ValidationMessages.quote(field)
        + ", which is no field"
        + nearest(field).map(near -> "; did you mean " + near + "?").orElse("; take it out");
  }

  private static Optional<String> nearest(String field) {
    return DesignRecordSchema.shape()
        .nearest(field)
        .or(
            () ->
                DesignRecordSchema.shape()
                    .nearest("data." + field)
                    .map(near -> near.substring("data.".length())));
  }
}
