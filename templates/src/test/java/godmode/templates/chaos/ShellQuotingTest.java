package godmode.templates.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.templates.Hostile;
import org.junit.jupiter.api.Test;

class ShellQuotingTest {
  @Test
  void quoting_keeps_any_text_as_one_word() {
    assertThat(ShellQuoting.word("orders-db")).isEqualTo("'orders-db'");
    assertThat(ShellQuoting.word("a'; rm -rf /; '")).isEqualTo("'a'\\''; rm -rf /; '\\'''");
    assertThat(ShellQuoting.word("two\nlines")).isEqualTo("'two\\nlines'");
  }

  @Test
  void hostile_names_stay_inside_their_quotes_and_on_their_line() {
    assertThat(Hostile.NAMES)
        .allSatisfy(
            name -> {
              String inside = ShellQuoting.word(name).replace("'\\''", "");
              assertThat(inside).startsWith("'").endsWith("'").doesNotContain("\n", "\r");
              assertThat(inside.substring(1, inside.length() - 1)).doesNotContain("'");
              assertThat(ShellQuoting.comment(name).lines()).hasSize(1);
              assertThat(ShellQuoting.slug(name)).matches("[a-z0-9]+(-[a-z0-9]+)*");
            });
  }
}
