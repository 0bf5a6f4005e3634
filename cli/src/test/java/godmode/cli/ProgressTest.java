package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.engine.analysis.Phase;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressTest {
  @Test
  void timings_list_each_phase_and_leave_the_report_alone(@TempDir Path folder) throws IOException {
    Repository shop =
        new Repository(folder)
            .with(
                "compose.yaml",
                "services: {db: {image: 'postgres:17', command: '-c fsync=off'}}\n");

    Repository.Run plain = shop.validate("--format=sarif", "--preview");
    Repository.Run timed = shop.validate("--format=sarif", "--preview", "--timings");

    assertThat(timed.out()).isEqualTo(plain.out());
    assertThat(timed.code()).isEqualTo(plain.code());
    List<String> activities =
        Stream.concat(Stream.of(Phase.values()).map(Phase::activity), Stream.of("total")).toList();
    assertThat(timed.err().substring(plain.err().length()).lines())
        .map(line -> line.replaceFirst("^godmode: +\\d+ ms ", ""))
        .isEqualTo(activities);
  }

  @Test
  void slow_work_shows_a_line_and_erases_it() throws IOException {
    StringWriter err = new StringWriter();
    try (Progress progress = new Progress(new PrintWriter(err), true, false)) {
      assertThat(progress.during(Phase.LOAD, err::toString)).isEmpty();
      progress.during(
          Phase.LIST,
          () -> {
            progress.enter(Phase.READ);
            for (int i = 0; i < 1000 && err.toString().isEmpty(); i++) {
              LockSupport.parkNanos(20_000_000);
            }
            return err;
          });

      assertThat(err.toString()).matches("(\rgodmode: reading files \\(\\d+ s\\))+\r {28,}\r");
    }
  }
}
