package godmode.simulate.timed.experiment;

import java.util.ArrayList;
import java.util.List;

/**
 * The nodes other than servers. Faults do not affect them, and they can reach every server.
 *
 * @param names of those that are always there: {@code lock}
 * @param clients whether the plan's clients follow them
 */
public record NonServerNodes(List<String> names, boolean clients) {
  /** Clients, as many as a plan says. */
  public static final NonServerNodes CLIENTS = new NonServerNodes(List.of(), true);

  /** No supporting nodes. */
  public static final NonServerNodes NOBODY = new NonServerNodes(List.of(), false);

  public NonServerNodes {
    names = List.copyOf(names);
  }

  /** These and no clients. */
  public static NonServerNodes only(String... names) {
    return new NonServerNodes(List.of(names), false);
  }

  /** Their names, where there are this many clients. */
  public List<String> named(int count) {
    List<String> all = new ArrayList<>(names);
    for (int client = 1; clients && client <= count; client++) {
      all.add("c" + client);
    }
    return all;
  }
}
