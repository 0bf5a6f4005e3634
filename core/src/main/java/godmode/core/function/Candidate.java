package godmode.core.function;

import godmode.core.dependency.SystemFunction;
import java.util.List;
import java.util.stream.Stream;

/** A named group of entries that could be proposed as a function. */
record Candidate(Phrase name, Kind kind, List<SystemFunction> members) {
  /** What kind of work it is, from the least to the most important. */
  enum Kind {
    /** It is there for operators or developers. */
    TOOL,
    /** Background work that has no name of its own, in a service that also answers requests. */
    SIDE_WORK,
    READING,
    BACKGROUND,
    /** Requests that may read or change. */
    USE,
    CHANGING
  }

  /** One function for two groups that have the same name. */
  Candidate with(Candidate other) {
    return new Candidate(
        name.weight() < other.name.weight() ? other.name : name,
        kind.compareTo(other.kind) < 0 ? other.kind : kind,
        Stream.concat(members.stream(), other.members.stream()).distinct().toList());
  }
}
