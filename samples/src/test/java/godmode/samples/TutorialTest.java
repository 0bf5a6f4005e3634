package godmode.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial in an empty folder. Each {@code console} block is typed into a shell and
 * must print what it shows. Every other block is a file, which the sentence before it names.
 */
@Tag("once")
@Tag("slow")
class TutorialTest {
  private static final Path TUTORIAL = Path.of("../docs/tutorial.md");

  /** A fenced block, with the line that introduces it. */
  private static final Pattern BLOCK = Pattern.compile("(.*)\n\n```(\\w*)\n((?s:.*?))```");

  private static final Pattern FILE_INSTRUCTION =
      Pattern.compile("(Save this as|Add these lines to the end of) `([^`]+)`:$");

  /** A line after a prompt, and the lines up to the next prompt. */
  private static final Pattern COMMAND = Pattern.compile("(?m)^\\$ (.*)\n((?:(?!\\$ ).*\n)*)");

  private static final String OMITTED_LINES = "…";
  private static final String PRINT_EXIT_CODE = "echo $?";

  /** A command, and the output that the tutorial shows for it. */
  private record Step(String command, String shown) {}

  @Test
  void every_step_prints_what_the_tutorial_shows(@TempDir Path home)
      throws IOException, InterruptedException {
    List<Step> steps = steps(Files.readString(TUTORIAL));
    Path empty = Files.createDirectory(home.resolve("empty"));

    List<ReaderShell.Result> results =
        new ReaderShell(home).run(empty, steps.stream().map(Step::command).toList());

    for (int i = 0; i < steps.size(); i++) {
      ReaderShell.Result result = results.get(i);
      assertThat(shows(steps.get(i).shown(), result.output()))
          .withFailMessage(
              "$ %s%nprinted%n%s%nbut the tutorial shows%n%s",
              result.command(), result.output(), steps.get(i).shown())
          .isTrue();
      boolean codeIsShown =
          i + 1 < steps.size() && steps.get(i + 1).command().equals(PRINT_EXIT_CODE);
      if (!codeIsShown) {
        assertThat(result.code()).as(result.command() + "\n" + result.output()).isZero();
      }
    }
    assertThat(results)
        .filteredOn(result -> result.code() != 0)
        .extracting(ReaderShell.Result::command)
        .containsExactly("godmode check --since main");
  }

  @Test
  void an_ellipsis_stands_only_for_whole_lines() {
    assertThat(shows("a\n…\nd\n", "a\nb\nc\nd\n")).isTrue();
    assertThat(shows("a\n…\nd\n", "a\nb\ncd\n")).isFalse();
    assertThat(shows("a\nd\n", "a\nb\nd\n")).isFalse();
    assertThat(shows("", "a\n")).isFalse();
  }

  private static List<Step> steps(String page) {
    List<Step> steps = new ArrayList<>();
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      if (block.group(2).equals("console")) {
        assertThat(block.group(3)).startsWith("$ ");
        COMMAND
            .matcher(block.group(3))
            .results()
            .forEach(command -> steps.add(new Step(command.group(1), command.group(2))));
      } else {
        steps.add(writeFile(block.group(1), block.group(3)));
      }
    }
    return steps;
  }

  private static Step writeFile(String sentence, String content) {
    Matcher instruction = FILE_INSTRUCTION.matcher(sentence);
    assertThat(instruction.find()).as("'%s' names a file", sentence).isTrue();
    String redirection = instruction.group(1).startsWith("Save") ? ">" : ">>";
    return new Step(
        "cat " + redirection + instruction.group(2) + " <<'END'\n" + content + "END", "");
  }

  private static boolean shows(String shown, String printed) {
    return printed.matches(
        shown
            .lines()
            .map(line -> line.equals(OMITTED_LINES) ? "(?:.*\n)*" : Pattern.quote(line) + "\n")
            .collect(Collectors.joining()));
  }
}
