package godmode.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.engine.operation.SimulateResponse.Measure;
import org.junit.jupiter.api.Test;

class ShardSpreadTest {
  @Test
  void a_lookup_table_fills_four_shards_evenly_and_moves_a_fifth_of_the_keys_to_a_new_one() {
    assertThat(ShardSpread.of("directory", 4, true).measures())
        .extracting(Measure::most)
        .containsExactly(100.0, 25.0, 20.0);
  }
}
