package godmode.engine.agent;

import godmode.core.assembly.design.AgentAnswer;
import godmode.core.assembly.design.Citation;
import godmode.core.assembly.design.DeclaredValues;
import godmode.core.assembly.design.DeclaredValues.Declared;
import godmode.core.assembly.design.DesignRecordKey;
import godmode.core.facts.fact.FactOrigin;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One answer of a coding agent: a group of fields in the design record that share a citation.
 *
 * @param fields the values by their path below that of the answer
 */
public record CitedAnswer(Subject subject, String path, Map<String, Declared> fields) {

  static final String DIGEST = "digest";

  /** What an answer is about. */
  public enum Subject {
    CELL(AgentAnswer.CELLS + ".*"),
    PAIR("pairs.*.agent"),
    LINE("page.lines.*.agent");

    private final String pattern;

    Subject(String pattern) {
      this.pattern = pattern;
    }

    /** The path of the answer to which a field belongs. */
    private Optional<String> answerOf(String field) {
      List<String> expected = DesignRecordKey.split(pattern);
      List<String> names = DesignRecordKey.split(field);
      boolean matches =
          names.size() >= expected.size()
              && IntStream.range(0, expected.size())
                  .allMatch(
                      i -> expected.get(i).equals("*") || expected.get(i).equals(names.get(i)));
      return matches
          ? Optional.of(
              names.stream()
                  .limit(expected.size())
                  .map(DesignRecordKey::key)
                  .collect(Collectors.joining(".")))
          : Optional.empty();
    }
  }

  public static boolean isField(String path) {
    return Stream.of(Subject.values()).anyMatch(it -> it.answerOf(path).isPresent());
  }

  public static List<CitedAnswer> allOf(DeclaredValues declared) {
    Map<String, CitedAnswer> answers = new LinkedHashMap<>();
    declared
        .all()
        .forEach(
            (field, value) -> {
              for (Subject subject : Subject.values()) {
                subject
                    .answerOf(field)
                    .ifPresent(
                        path -> {
                          List<String> names = DesignRecordKey.split(field);
                          answers
                              .computeIfAbsent(
                                  path,
                                  unused -> new CitedAnswer(subject, path, new LinkedHashMap<>()))
                              .fields
                              .put(
                                  String.join(
                                      ".",
                                      names.subList(
                                          DesignRecordKey.split(path).size(), names.size())),
                                  value);
                        });
              }
            });
    return List.copyOf(answers.values());
  }

  /** The declarations without some answers. */
  public static DeclaredValues without(DeclaredValues declared, Collection<CitedAnswer> answers) {
    Set<String> paths = answers.stream().map(CitedAnswer::path).collect(Collectors.toSet());
    Map<String, Declared> rest = new LinkedHashMap<>(declared.all());
    rest.keySet()
        .removeIf(
            field ->
                Stream.of(Subject.values())
                    .anyMatch(it -> it.answerOf(field).filter(paths::contains).isPresent()));
    return DeclaredValues.of(rest);
  }

  static DeclaredValues declarations(Collection<CitedAnswer> answers) {
    Map<String, Declared> values = new LinkedHashMap<>();
    answers.forEach(
        it -> it.fields.forEach((field, value) -> values.put(it.path + "." + field, value)));
    return DeclaredValues.of(values);
  }

  /** The key at a position of its path, such as the name of the function at 1. */
  public String name(int position) {
    return DesignRecordKey.split(path).get(position);
  }

  public Optional<String> text(String field) {
    return Optional.ofNullable(fields.get(field)).map(Declared::text);
  }

  Optional<Citation> citation() {
    return text(Citation.FIELD).flatMap(Citation::parse);
  }

  boolean isWithdrawal() {
    return text(Citation.FIELD).equals(Optional.of(DeclaredValues.NO_NEEDS));
  }

  FactOrigin origin() {
    return fields.values().iterator().next().origin();
  }

  CitedAnswer with(String field, String text) {
    Map<String, Declared> changed = new LinkedHashMap<>(fields);
    changed.put(field, new Declared(text, origin()));
    return new CitedAnswer(subject, path, changed);
  }

  /**
   * Whether both say the same about the same lines. New words alone do not show that the code was
   * read again.
   */
  boolean repeats(CitedAnswer other) {
    return path.equals(other.path)
        && citation().equals(other.citation())
        && Stream.concat(fields.keySet().stream(), other.fields.keySet().stream())
            .filter(it -> !Set.of(DIGEST, Citation.FIELD, "note", "fact").contains(it))
            .allMatch(it -> text(it).equals(other.text(it)));
  }

  String complaint(String problem) {
    return origin().place().map(it -> it + ": ").orElse("") + path + ": " + problem;
  }
}
