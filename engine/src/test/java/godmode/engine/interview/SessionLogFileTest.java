package godmode.engine.interview;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.record.ExclusiveLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionLogFileTest {
  @TempDir Path folder;

  @Test
  void the_first_row_comes_after_the_header() throws IOException {
    Path file = folder.resolve("new/results.tsv");

    append(file, "a\tb\n", "1\t2\n");
    append(file, "a\tb\n", "3\t4\n");

    assertThat(Files.readString(file)).isEqualTo("a\tb\n1\t2\n3\t4\n");
  }

  @Test
  void a_truncated_row_does_not_corrupt_the_next_one() throws IOException {
    Path file = folder.resolve("results.tsv");
    Files.writeString(file, "a\tb\n1\t");

    append(file, "a\tb\n", "3\t4\n");

    assertThat(Files.readString(file)).isEqualTo("a\tb\n1\t\n3\t4\n");
  }

  @Test
  void rows_written_concurrently_are_all_complete() throws Exception {
    Path file = folder.resolve("results.tsv");
    String row = "x".repeat(3000) + "\n";
    ExecutorService both = Executors.newFixedThreadPool(2);
    List<Callable<Boolean>> sessions = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      sessions.add(() -> appended(file, row));
    }
    for (Future<Boolean> session : both.invokeAll(sessions)) {
      assertThat(session.get()).isTrue();
    }
    both.shutdown();

    List<String> lines = Files.readAllLines(file);
    assertThat(lines).hasSize(41);
    assertThat(lines.subList(1, 41)).containsOnly("x".repeat(3000));
  }

  private static boolean appended(Path file, String row) throws IOException {
    append(file, "header\n", row);
    return true;
  }

  private static void append(Path file, String header, String row) throws IOException {
    try (ExclusiveLock lock = new SessionLogFile(file).lock().orElseThrow()) {
      SessionLogFile.append(lock, header, row);
    }
  }
}
