package godmode.core.facts.resource;

import java.util.List;

/**
 * What a value is made of, so that two revisions can be compared although the value is unknown.
 * Only the address of a resource in it may be printed.
 *
 * @param name a text, the name of an operation, or the address of a resource
 * @param attribute which attribute of a resource is meant; empty for the resource as a whole
 */
public record Formula(Kind kind, String name, String attribute, List<Formula> parts) {
  /** The attribute that no two resources have in common, in any of its spellings. */
  public static final String ID = "id";

  /** Precedes the attribute in the name of a field that a {@link Kind#TRIGGER} watches. */
  public static final String WATCHED = "watched ";

  /** How the parts give the value. */
  public enum Kind {
    TEXT,
    /** The texts of the parts, one after the other. */
    JOIN,
    SET,
    /** An operation whose result depends on all its parts. */
    FUNCTION,
    /** An operation that may ignore some of its parts, or an input from outside the files. */
    CHOICE,
    /** An attribute that a resource gets at its creation. A part is a value that it equals. */
    REFERENCE,
    /** A resource or argument whose update counts, as in {@code replace_triggered_by}. */
    TRIGGER
  }

  public Formula {
    parts = List.copyOf(parts);
  }

  public static Formula of(Kind kind, String name, List<Formula> parts) {
    return new Formula(kind, name, /* attribute= */ "", parts);
  }

  public static Formula text(String text) {
    return of(Kind.TEXT, text, List.of());
  }
}
