package godmode.cli;

import godmode.engine.UserError;
import godmode.engine.operation.Refused;
import godmode.engine.operation.Workspace;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options for the directory that a server reads, and whether it may write there. */
@SuppressWarnings("NullAway.Init") // picocli fills the fields
final class ServedDirectoryOptions {
  @Option(
      names = "--root",
      paramLabel = "DIR",
      defaultValue = "",
      description = "Only this directory may be read (default: the current one).")
  private Path root;

  @Option(
      names = "--allow-write",
      description = "Let requests write design records and documents below --root.")
  private boolean isWriteAllowed;

  /** The directory, which must exist. */
  Workspace workspace() {
    try {
      return Workspace.confined(root.toAbsolutePath(), isWriteAllowed);
    } catch (Refused missing) {
      throw new UserError("--root " + root + " does not exist; name a directory");
    }
  }
}
