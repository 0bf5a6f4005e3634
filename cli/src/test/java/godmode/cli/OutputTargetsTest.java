package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import godmode.engine.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputTargetsTest {
  private static void refused(String message, String... formats) {
    assertThatThrownBy(() -> OutputTargets.of(List.of(formats)))
        .isInstanceOf(UserError.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void text_is_printed_unless_another_format_is() {
    assertThat(OutputTargets.of(List.of()).isTextOnly()).isTrue();
    assertThat(OutputTargets.of(List.of("json=a.json", "sarif=b=c.sarif")).isTextOnly()).isTrue();
    assertThat(OutputTargets.of(List.of("json=a.json")).outputs()).hasSize(2);
    assertThat(OutputTargets.of(List.of("json", "sarif=a")).isTextOnly()).isFalse();
    assertThat(OutputTargets.of(List.of("json", "sarif=a")).outputs()).hasSize(2);
  }

  @Test
  void one_document_at_most_goes_to_standard_output() {
    refused("only one format can go to standard output", "json", "text");
  }

  @Test
  void rejects_unknown_formats_and_empty_file_names() {
    refused("unknown format 'yaml'; use one of calm, checkstyle, github", "yaml");
    refused("unknown format ''", "=x");
    refused("--format json= names no file", "json=");
  }
}
