package godmode.templates.page;

import godmode.core.facts.fact.Conclusion;
import godmode.core.facts.fact.SourceLocation;
import java.util.List;

/** A line about what is not established: an open question or a dashed arrow. */
public record Question(LineId id, List<SourceLocation> places, List<Text> cells) implements Line {
  @Override
  public List<Conclusion> conclusions() {
    return List.of();
  }
}
