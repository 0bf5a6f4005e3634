package godmode.samples;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.cli.Godmode;
import godmode.cli.ManPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the program can print of the manual, it prints; {@code -Dgolden=accept} rewrites it. */
class ManualTest {
  private static final Path MANUAL = Path.of("../docs/manual");

  @Test
  void the_table_of_rules_is_what_the_program_prints() throws IOException {
    assertIsCommitted(MANUAL.resolve("rules.md"), printed("rules", "--format", "markdown"));
  }

  @Test
  void the_pages_for_man_are_printed_from_the_commands() throws IOException {
    Path folder = Path.of("../docs/man");
    Map<String, String> pages = ManPage.all();
    for (Map.Entry<String, String> page : pages.entrySet()) {
      assertIsCommitted(folder.resolve(page.getKey()), page.getValue());
      assertThat(page.getValue().lines().filter(line -> line.startsWith(".")))
          .allMatch(line -> line.matches("\\.(TH|SH|SS|TP|B)( .*)?"));
    }
    assertThat(pages.get("godmode-distributed.1"))
        .contains(".SS Parts\n.TP\n.B \\-\\-cap\n", ".SH EXIT STATUS\n.TP\n.B 0\n");
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(pages.keySet());
    }
  }

  private static void assertIsCommitted(Path page, String printed) throws IOException {
    if ("accept".equals(System.getProperty("golden"))) {
      Files.createDirectories(page.toAbsolutePath().getParent());
      Files.writeString(page, printed);
    }
    assertThat(page).exists().content().isEqualTo(printed);
  }

  private static String printed(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Godmode.run(
            new PrintWriter(out),
            new PrintWriter(err),
            new Godmode.RunContext(Clock.systemUTC(), false, false, ""),
            arguments);
    assertThat(err.toString()).isEmpty();
    assertThat(code).isZero();
    return out.toString();
  }
}
