package godmode.engine.life;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.assembly.evidence.Mishap.Kind;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A rule that was released before the model reports a part of what the model knows. */
final class OlderRulesTest {
  @TempDir Path folder;

  static Stream<Arguments> cases() {
    String postgres =
        "services: {db: {image: '%s', volumes: ['db:/var/lib/postgresql/data']}}\nvolumes: {db: {}}";
    String probed =
        Manifests.deployment(1, "livenessProbe: {exec: {command: [pg_isready]}}")
            .replace("example.org/web:1", "postgres:16");
    return Stream.of(
        Arguments.of(
            postgres.formatted("postgres"), Kind.MOVING_TAG, "floating-major-version", true),
        Arguments.of(
            postgres.formatted("postgres:bookworm"),
            Kind.MOVING_TAG,
            "floating-major-version",
            false),
        Arguments.of(
            postgres.formatted("postgis/postgis"),
            Kind.MOVING_TAG,
            "floating-major-version",
            false),
        Arguments.of(
            Manifests.deployment(2, "args: [serve]"), Kind.EARLY_TRAFFIC, "unready-traffic", true),
        Arguments.of(
            Manifests.deployment(1, "args: [serve]"), Kind.EARLY_TRAFFIC, "unready-traffic", false),
        Arguments.of(probed, Kind.KILLED_RECOVERY, "impatient-liveness", true));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void only_what_was_released_is_a_finding(String text, Kind kind, String rule, boolean isFinding) {
    Days days =
        Days.of(
            folder,
            Map.of(text.startsWith("services") ? "compose.yaml" : "production/web.yaml", text));

    assertThat(days.lines(kind)).hasSize(1);
    assertThat(days.review().findings().stream().filter(it -> it.rule().equals(rule)))
        .hasSize(isFinding ? 1 : 0);
  }
}
