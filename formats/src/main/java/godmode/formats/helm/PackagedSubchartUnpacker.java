package godmode.formats.helm;

import godmode.core.evidence.ParseCache;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SkippedFile;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.RepositoryPath;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * A view of the repository in which packaged subcharts are unpacked: {@code charts/lib-1.0.0.tgz}
 * appears as a folder of that name.
 */
final class PackagedSubchartUnpacker implements RepositorySnapshot {
  /** Unpacked archives of one repository take no more than this, in bytes. */
  private static final long BYTES_MAX = 64L * 1024 * 1024;

  private static final int FILES_MAX = 10_000;

  /** Larger files are no templates and no values, in bytes. */
  private static final int FILE_BYTES_MAX = 5 * 1024 * 1024;

  private static final int BLOCK = 512;

  private final RepositorySnapshot all;
  private final Map<String, SourceFile> packed = new TreeMap<>();
  private final List<SourceFile> files;
  private long room = BYTES_MAX;

  private PackagedSubchartUnpacker(RepositorySnapshot all, List<SourceFile> archives) {
    this.all = all;
    for (SourceFile archive : archives) {
      Optional<Map<String, SourceFile>> content =
          archive.bytes().map(bytes -> unpack(archive.path(), bytes));
      content.ifPresent(packed::putAll);
      if (content.filter(Map::isEmpty).isPresent()) {
        archive.reportProblem(
            SourceLocation.startOf(archive.path()),
            "is damaged or too large to unpack; run `helm dependency build`, or unpack it");
      }
    }
    List<SourceFile> together = new ArrayList<>(all.files());
    together.addAll(packed.values());
    together.sort(Comparator.comparing(SourceFile::path));
    this.files = List.copyOf(together);
  }

  /** Returns the snapshot with packaged charts unpacked, or unchanged if there are none. */
  static RepositorySnapshot unpacked(RepositorySnapshot all) {
    List<SourceFile> archives =
        all.files().stream()
            .filter(file -> file.name().endsWith(".tgz"))
            .filter(file -> RepositoryPath.name(file.folder()).equals("charts"))
            .filter(
                file ->
                    all.file(
                            RepositoryPath.join(RepositoryPath.folder(file.folder()), "Chart.yaml"))
                        .isPresent())
            .toList();
    return archives.isEmpty() ? all : new PackagedSubchartUnpacker(all, archives);
  }

  /** Yields nothing for a broken or oversized archive, whose chart is then reported as absent. */
  private Map<String, SourceFile> unpack(String archive, byte[] bytes) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      Map<String, SourceFile> found = new TreeMap<>();
      String longName = "";
      while (packed.size() + found.size() < FILES_MAX) {
        byte[] header = in.readNBytes(BLOCK);
        if (header.length < BLOCK || header[0] == 0) {
          return found;
        }
        int size = size(header);
        byte[] content = in.readNBytes(size);
        in.skipNBytes((BLOCK - size % BLOCK) % BLOCK);
        room -= size;
        if (content.length < size || room < 0) {
          return Map.of();
        }
        char type = (char) header[156];
        String name = longName.isEmpty() ? name(header) : longName;
        longName = type == 'L' ? text(content, 0, size) : "";
        // The top folder is named after the chart.
        String inside = name.substring(name.indexOf('/') + 1);
        if ((type == '0' || type == 0) && size <= FILE_BYTES_MAX && !inside.isEmpty()) {
          RepositoryPath.resolve(archive, inside)
              .filter(path -> path.startsWith(archive + "/"))
              .ifPresent(path -> found.put(path, new PackedFile(path, content)));
        }
      }
      return Map.of();
    } catch (IOException | NumberFormatException e) {
      return Map.of();
    }
  }

  private static int size(byte[] header) throws IOException {
    long size = Long.parseLong("0" + text(header, 124, 12).strip(), 8);
    if (size > BYTES_MAX) {
      throw new IOException("too large");
    }
    return (int) size;
  }

  /** With its prefix, as POSIX archives have it. */
  private static String name(byte[] header) {
    String prefix = text(header, 257, 5).equals("ustar") ? text(header, 345, 155) : "";
    String name = text(header, 0, 100);
    return prefix.isEmpty() ? name : prefix + "/" + name;
  }

  private static String text(byte[] bytes, int from, int length) {
    int end = from;
    while (end < from + length && bytes[end] != 0) {
      end++;
    }
    return new String(bytes, from, end - from, StandardCharsets.UTF_8);
  }

  private static final class PackedFile implements SourceFile {
    private final String path;
    private final byte[] content;

    PackedFile(String path, byte[] content) {
      this.path = path;
      this.content = content;
    }

    @Override
    public String path() {
      return path;
    }

    @Override
    public long size() {
      return content.length;
    }

    @Override
    public Optional<String> text() {
      String text = new String(content, StandardCharsets.UTF_8);
      return text.indexOf('\0') < 0 ? Optional.of(text) : Optional.empty();
    }

    @Override
    public Optional<byte[]> bytes() {
      return Optional.of(content);
    }
  }

  @Override
  public List<SourceFile> files() {
    return files;
  }

  @Override
  public Optional<SourceFile> file(String path) {
    return Optional.ofNullable(packed.get(path)).or(() -> all.file(path));
  }

  @Override
  public List<String> valuesFiles() {
    return all.valuesFiles();
  }

  @Override
  public List<SkippedFile> skipped() {
    return all.skipped();
  }

  @Override
  public ParseCache cache() {
    return all.cache();
  }
}
