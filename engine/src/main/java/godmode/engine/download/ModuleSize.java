package godmode.engine.download;

import godmode.formats.archive.TarArchive;
import java.io.IOException;

/** Keeps a module that is being unpacked within the limits of an archive. */
final class ModuleSize {
  private long bytes;
  private int entries;

  /** Counts one more file or folder. */
  void add(long entryBytes) throws IOException {
    bytes += entryBytes;
    if (bytes > TarArchive.BYTES_MAX) {
      throw new IOException("it unpacks to more than " + (TarArchive.BYTES_MAX >> 20) + " MiB");
    }
    if (++entries > TarArchive.FILES_MAX) {
      throw new IOException("it has more than " + TarArchive.FILES_MAX + " files");
    }
  }
}
