package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import godmode.engine.UserError;
import godmode.engine.setup.PinnedRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildOriginTest {
  private static final String COMMIT = "a".repeat(40);
  private static final Optional<String> VERSION = Optional.of("1.2.0");

  @ParameterizedTest
  @CsvSource({
    "https://github.com/acme/godmode.git, https://github.com/acme/godmode",
    "ssh://github.com/acme/godmode.git, https://github.com/acme/godmode",
    "ssh://git.example.com:2222/a/b/godmode.git, https://git.example.com/a/b/godmode.git",
    "https://git.example.com:8443/godmode/, https://git.example.com:8443/godmode",
    "https://user:secret@git.example.com/godmode, ''",
    "http://localhost/godmode, ''",
    "http://127.0.0.1:8080/godmode, ''",
    "file:///srv/godmode, ''",
    "/srv/godmode, ''",
    "clones/godmode, ''",
    "'', ''"
  })
  void jobs_use_this_build_if_other_machines_can_fetch_it(
      String remote, String address, @TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("origin"), "repository=" + remote + "\ncommit=" + COMMIT);

    assertThat(BuildOrigin.read(file).release(Optional.empty(), VERSION))
        .isEqualTo(
            address.isEmpty() ? Optional.empty() : Optional.of(new PinnedRelease(address, COMMIT)));
  }

  @Test
  void a_repository_without_a_revision_gets_the_commit_or_else_the_version() {
    Optional<String> from = Optional.of("acme/fork");

    assertThat(new BuildOrigin("", COMMIT).release(from, VERSION))
        .contains(new PinnedRelease("https://github.com/acme/fork", COMMIT));
    assertThat(new BuildOrigin("", "").release(from, VERSION))
        .contains(new PinnedRelease("https://github.com/acme/fork", "v1.2.0"));
  }

  @Test
  void credentials_are_refused_and_not_repeated() {
    for (String from :
        new String[] {"https://u:secret@a.example/b", "https://secret@a.example/b@v1"}) {
      assertThatThrownBy(() -> PinnedRelease.of(from, VERSION))
          .isInstanceOf(UserError.class)
          .hasMessageNotContaining("secret");
    }
  }
}
