package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks for runs of a protocol under faults, or for a search with a model. */
@JsonClassDescription("Asks for runs of a protocol under faults, or for a search with a model.")
public record SimulateRequest(
    @JsonProperty(required = true)
        @JsonPropertyDescription("A protocol such as raft, or a model such as quorum-register.")
        String name,
    @Range(min = 1, max = 25)
        @JsonPropertyDescription("Number of servers of a protocol; 5 by default.")
        Optional<Integer> nodes,
    @Range(min = 1, max = 1000)
        @JsonPropertyDescription(
            "Number of runs of a protocol, each with the next seed; 5 by default.")
        Optional<Integer> runs,
    @Range(min = 0, max = Integer.MAX_VALUE)
        @JsonPropertyDescription("Seed of the first run; 1 by default.")
        Optional<Integer> seed,
    @JsonPropertyDescription(
            "Kinds of faults, such as partition or crash; by default all that the protocol"
                + " tolerates.")
        List<String> faults,
    @JsonPropertyDescription("A safety mechanism that is removed, to see what it prevents.")
        Optional<String> without,
    @JsonPropertyDescription("Numbers of the protocol or model by name, such as read-quorum: 2.")
        Map<String, String> with) {
  public SimulateRequest {
    // Jackson passes null for a field that the request omits.
    faults = Absent.list(faults);
    with = Absent.map(with);
  }
}
