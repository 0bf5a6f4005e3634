package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Optional;

/** Asks for advice on one topic of distributed systems. */
@JsonClassDescription("Asks for advice on one topic of distributed systems.")
public record SkillRequest(
    @JsonProperty(required = true) @JsonPropertyDescription("What the request is about.")
        Topic topic,
    @JsonPropertyDescription("What to do; analyze by default.") Optional<Action> action,
    @JsonPropertyDescription("Short for the algorithm of the system.") Optional<String> algorithm,
    @JsonAlias({"parameters", "params"}) @JsonPropertyDescription("What is known of the system.")
        Optional<SystemDescription> system,
    @JsonPropertyDescription("Language of generated code; java by default.")
        Optional<Language> language) {

  /** Returns the system description, with the top-level {@code algorithm} field merged into it. */
  SystemDescription described() {
    SystemDescription description = system.orElse(SystemDescription.NOTHING);
    if (algorithm.isEmpty() || algorithm.equals(description.algorithm())) {
      return description;
    }
    if (description.algorithm().isPresent()) {
      throw Refused.value(
          "algorithm",
          "algorithm is '"
              + algorithm.get()
              + "', but system.algorithm is '"
              + description.algorithm().get()
              + "'; remove one of them",
          java.util.List.of(description.algorithm().get()));
    }
    return description.running(algorithm.get());
  }
}
