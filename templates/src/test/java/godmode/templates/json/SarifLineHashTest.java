package godmode.templates.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SarifLineHashTest {
  private static final String LONG = "a".repeat(120);

  @Test
  void spaces_and_the_lines_above_do_not_matter() {
    String hash = SarifLineHash.of(List.of("x: 1", LONG), 1).orElseThrow();

    assertThat(SarifLineHash.of(List.of("# new", "", "  x:\t1", LONG), 3)).contains(hash);
    assertThat(SarifLineHash.of(List.of("x: 2", LONG), 1)).isNotEmpty().get().isNotEqualTo(hash);
  }

  @Test
  void the_hash_is_a_polynomial_over_a_hundred_characters() {
    long sum = 0;
    for (char c : "a".repeat(100).toCharArray()) {
      sum = sum * 37 + c;
    }
    assertThat(SarifLineHash.of(List.of(LONG), 1)).contains(Long.toHexString(sum) + ":1");
  }

  @Test
  void equal_lines_are_counted() {
    List<String> lines = new ArrayList<>(List.of(LONG, LONG, LONG));

    assertThat(SarifLineHash.of(lines, 2).orElseThrow()).endsWith(":2");
  }

  @Test
  void no_hash_is_computed_near_the_end_of_the_file() {
    assertThat(SarifLineHash.of(List.of("x: 1"), 1)).isEmpty();
    assertThat(SarifLineHash.of(List.of(LONG), 2)).isEmpty();
  }
}
