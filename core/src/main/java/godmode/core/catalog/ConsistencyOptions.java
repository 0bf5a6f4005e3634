package godmode.core.catalog;

import java.util.List;
import java.util.Optional;

/** The levels a client can choose, for reads, writes and transactions. */
public record ConsistencyOptions(
    Optional<Levels> read,
    Optional<Levels> write,
    Optional<Levels> isolation,
    SourceCitations provenance) {

  /**
   * The levels that a client can choose for one kind of operation.
   *
   * @param levels the levels, weakest first; empty when the level cannot be chosen
   * @param standard the default level
   */
  public record Levels(List<String> levels, String standard, Optional<String> note) {
    public Levels {
      levels = List.copyOf(levels);
    }
  }
}
