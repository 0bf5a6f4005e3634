package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.Map;
import java.util.Optional;

/** Asks what each outage does to each function, and which facts are kept twice. */
@JsonClassDescription(
    "Asks what each outage does to each function, and which facts are kept twice.")
public record GridRequest(
    @JsonPropertyDescription(
            "Directory of the repository, relative to the root; the root itself by default.")
        Optional<String> path,
    @JsonPropertyDescription(
            "Name of the system, if the repository holds the design records of several.")
        Optional<String> system,
    @JsonPropertyDescription(AgentRights.FORMAT) @JsonDeserialize(using = NestedAnswers.class)
        Map<String, String> answers) {
  public GridRequest {
    answers = Absent.map(answers);
  }
}
