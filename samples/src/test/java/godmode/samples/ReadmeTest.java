package godmode.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the README's commands for a copy of the sample into a shell, and compares what the README
 * shows with the results. {@code -Dgolden=accept} rewrites the comment that it quotes.
 */
@Tag("once")
class ReadmeTest {
  private static final Path README = Path.of("../README.md");
  private static final String SECTION = "## Try it on a copy of the sample\n";
  private static final Pattern QUOTATION = Pattern.compile("(?m)^> ### .*\n(>.*\n)*");

  @TempDir static Path home;
  private static List<ReaderShell.Result> results;

  @BeforeAll
  static void run_the_readme_commands() throws IOException, InterruptedException {
    ReaderShell shell = new ReaderShell(home);
    Tree.copy(Path.of("tickets"), shell.checkout().resolve("samples/tickets"));
    String fromSection = Files.readString(README).split(SECTION, 2)[1];
    List<String> commands = new ArrayList<>();
    for (String line : blockLines("sh", fromSection.substring(0, fromSection.indexOf("\n## ")))) {
      commands.add(line);
      if (line.startsWith("godmode check")) {
        commands.add("git diff --unified=0");
      }
    }
    commands.add("git ls-tree -r --name-only HEAD");
    results = shell.run(shell.checkout(), commands);
  }

  @Test
  void the_change_is_blocked_and_the_other_commands_succeed() {
    assertThat(result("godmode check").code()).isEqualTo(1);
    // Without a terminal, the interview leaves its questions open and still writes the page.
    assertThat(result("godmode distributed").code()).isEqualTo(3);
    assertThat(results).filteredOn(result -> result.code() != 0).hasSize(2);
  }

  @Test
  void the_page_is_committed() {
    assertThat(result("git ls-tree").output().lines())
        .contains("docs/distributed/tickets-cap-analysis.md", ".godmode/tickets.design.yaml");
  }

  @Test
  void the_diff_is_the_change_that_the_commands_make() throws IOException {
    assertThat(result("git diff").output().lines().filter(line -> line.matches("[-+] .*")))
        .isNotEmpty()
        .containsExactlyElementsOf(blockLines("diff", Files.readString(README)));
  }

  @Test
  void the_quoted_comment_is_the_one_that_godmode_writes() throws IOException {
    String quoted =
        result("godmode check")
            .output()
            .lines()
            .skip(1) // an invisible mark by which the job finds its comment again
            .map(line -> ("> " + line).stripTrailing() + "\n")
            .collect(Collectors.joining());
    if ("accept".equals(System.getProperty("golden"))) {
      Matcher quotation = QUOTATION.matcher(Files.readString(README));
      Files.writeString(README, quotation.replaceFirst(Matcher.quoteReplacement(quoted)));
    }

    assertThat(QUOTATION.matcher(Files.readString(README)).results().map(match -> match.group()))
        .containsExactly(quoted);
  }

  private static ReaderShell.Result result(String commandStart) {
    return results.stream()
        .filter(result -> result.command().startsWith(commandStart))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the README has no command " + commandStart));
  }

  /** The lines of all fenced blocks in this language. */
  private static List<String> blockLines(String language, String markdown) {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(markdown)
        .results()
        .flatMap(block -> block.group(1).lines())
        .toList();
  }
}
