package godmode.core.assembly.design;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.EnumSpelling;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a coding agent says about one cell. Answers whose cited code has changed never reach a
 * design.
 */
public record AgentAnswer(DeclaredNeeds.Outcome outcome, SourceLocation at, String note) {

  /** The path of a function's answers, below which the names of components follow. */
  public static final String CELLS = "functions.*.agent";

  /** The answers about a function, by the name of the component. */
  public static Map<String, AgentAnswer> cells(DeclaredValues declared, String function) {
    Map<String, AgentAnswer> answers = new LinkedHashMap<>();
    String section = DesignRecordKey.of(CELLS, function);
    for (String component : declared.keys(section)) {
      String path = DesignRecordKey.below(section, DesignRecordKey.key(component));
      String note = declared.text(path + ".note").orElse("");
      for (DeclaredNeeds.Outcome outcome : DeclaredNeeds.Outcome.values()) {
        if (declared.text(path + ".outcome").equals(Optional.of(EnumSpelling.of(outcome)))) {
          Citation.at(declared, path)
              .ifPresent(
                  it -> answers.put(component, new AgentAnswer(outcome, it.location(), note)));
        }
      }
    }
    return answers;
  }
}
