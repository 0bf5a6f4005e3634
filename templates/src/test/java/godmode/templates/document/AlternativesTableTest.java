package godmode.templates.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlternativesTableTest {
  private static List<String> marked(String topic, String chosen) {
    return AlternativesTable.of(topic, Map.of("it", chosen)).getRows().stream()
        .map(row -> row.get(0).text())
        .filter(name -> name.startsWith("✔ "))
        .map(name -> name.replaceAll("✔ | \\(it\\)", ""))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"locks", "election", "consensus", "conflicts", "crdts", "sharding"})
  void every_row_has_a_cell_for_every_column(String topic) {
    Table comparison = AlternativesTable.of(topic, Map.of());

    assertThat(comparison.getRows()).hasSizeGreaterThan(3);
    assertThat(comparison.getRows())
        .allSatisfy(row -> assertThat(row).noneMatch(cell -> cell.text().isBlank()));
  }

  @Test
  void the_chosen_alternative_is_marked_under_any_of_its_names() {
    assertThat(marked("locks", "redisson")).containsExactly("Redis SET NX");
    assertThat(marked("locks", "ShedLock on a database")).containsExactly("database lock");
    assertThat(marked("locks", "Chubby")).isEmpty();
    assertThat(marked("election", "kubernetes-lease")).containsExactly("Kubernetes Lease");
    assertThat(marked("consensus", "paxos")).containsExactly("Paxos");
    assertThat(marked("consensus", "multi-paxos")).containsExactly("Multi-Paxos");
    assertThat(marked("conflicts", "last-writer-wins")).containsExactly("last-writer-wins");
    assertThat(marked("sharding", "consistent-hashing")).containsExactly("consistent hashing");
  }

  @Test
  void every_record_value_has_a_row() {
    assertThat(
            List.of(
                "raft",
                "paxos",
                "multi-paxos",
                "fast-paxos",
                "flexible-paxos",
                "epaxos",
                "zab",
                "none"))
        .allSatisfy(word -> assertThat(marked("consensus", word)).hasSize(1));
    assertThat(List.of("hash", "range", "consistent-hashing", "geographic", "directory"))
        .allSatisfy(word -> assertThat(marked("sharding", word)).hasSize(1));
    assertThat(List.of("last-writer-wins", "merge", "version-vectors", "crdt", "home-region"))
        .allSatisfy(word -> assertThat(marked("conflicts", word)).hasSize(1));
  }
}
