package godmode.cli;

import godmode.engine.setup.PinnedRelease;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** The Git remote and the commit that this program was built from; each is empty if unknown. */
record BuildOrigin(String repository, String commit) {
  /** Reads the file that the build puts next to the jars. */
  static BuildOrigin ofProgram() throws IOException {
    try {
      Path jar =
          Path.of(BuildOrigin.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return read(jar.resolveSibling("origin.properties"));
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  static BuildOrigin read(Path file) throws IOException {
    Properties values = new Properties();
    if (Files.isRegularFile(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        values.load(in);
      }
    }
    return new BuildOrigin(values.getProperty("repository", ""), values.getProperty("commit", ""));
  }

  /**
   * The release that CI jobs run: the one that the user named, else this build.
   *
   * @param fromOption the value of {@code --from}
   * @param version this program's version, whose tag is used if the commit is unknown
   */
  Optional<PinnedRelease> release(Optional<String> fromOption, Optional<String> version) {
    Optional<String> revision =
        commit.isEmpty()
            ? version.map(number -> "v" + number.replace("-SNAPSHOT", ""))
            : Optional.of(commit);
    return fromOption
        .map(text -> PinnedRelease.of(text, revision))
        .or(() -> PinnedRelease.at(repository, commit));
  }
}
