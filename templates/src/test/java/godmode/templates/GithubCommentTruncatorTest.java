package godmode.templates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GithubCommentTruncatorTest {
  @Test
  void a_comment_that_fits_is_left_as_it_is() {
    assertThat(GithubCommentTruncator.truncate("a\nb\n")).isEqualTo("a\nb\n");
  }

  @Test
  void a_long_comment_is_cut_between_lines_and_open_markup_is_closed() {
    String cut =
        GithubCommentTruncator.truncate(
            "head\n<details><summary>x</summary>\n```\n" + "line\n".repeat(20_000));

    assertThat(cut).hasSizeLessThanOrEqualTo(65_536).startsWith("head\n");
    assertThat(cut).containsPattern("line\n```\n</details>\n\n\\*\\*The rest is cut");
  }
}
