package godmode.engine.download;

import java.io.IOException;

/** A reference that is not pinned, or of a kind that is left to Helm and Terraform. */
final class NotDownloadable extends IOException {
  private static final long serialVersionUID = 1;

  NotDownloadable(String reason) {
    super(reason);
  }
}
