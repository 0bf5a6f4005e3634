package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DownloadProgressTest {
  @Test
  void a_message_keeps_its_digest_and_loses_its_password() {
    String digest = "sha256:" + "0123456789abcdef".repeat(4);
    String message = "its digest is " + digest + ", unlike https://ann:hunter2@charts.example/db";

    assertThat(DownloadProgress.redactedExceptDigests(message))
        .contains("its digest is " + digest + ", unlike")
        .doesNotContain("hunter2");
  }
}
