package godmode.engine.life;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.judgment.risk.Risk;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FirstRisksTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "8, always, no-backup-found one-host unlimited-log",
    "8, on-failure, no-backup-found one-host missed-boot:db unlimited-log",
    "latest, on-failure, no-backup-found moving-tag:db missed-boot:db one-host unlimited-log"
  })
  void a_usual_risk_yields_its_place_only_to_a_specific_one(
      String tag, String restart, String ids) {
    String compose =
        "services: {db: {image: 'mongo:%s', restart: %s, volumes: ['db:/data/db']}}\nvolumes: {db: {}}"
            .formatted(tag, restart);

    assertThat(
            Days.of(folder, Map.of("compose.yaml", compose)).system().risks().stream()
                .map(Risk::id))
        .containsExactly(ids.split(" ", -1));
  }
}
