package godmode.cli;

import godmode.engine.UserError;
import godmode.patterns.CodeGenerator;
import godmode.templates.ValueFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder that receives generated files.
 *
 * @param root of the project; it need not be there
 */
record GeneratedCodeFolder(Path root) {
  /** What it is called. */
  String name() {
    Path name = root.toAbsolutePath().normalize().getFileName();
    return name == null ? "" : name.toString();
  }

  /** Whether there is no project yet: the folder is missing, or has nothing that one sees. */
  boolean isEmpty() throws IOException {
    Path folder = root.toAbsolutePath();
    if (!Files.exists(folder)) {
      return true;
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.allMatch(file -> file.getFileName().toString().startsWith("."));
    }
  }

  /** The text of the first of these files that is there. */
  Optional<String> text(String... names) throws IOException {
    for (String name : names) {
      if (Files.isRegularFile(root.resolve(name))) {
        return Optional.of(Files.readString(root.resolve(name)));
      }
    }
    return Optional.empty();
  }

  /** All or nothing: half a pattern does not compile. */
  void refuseWhatIsThere(List<CodeGenerator.SourceFile> files, boolean force) {
    List<String> there =
        files.stream()
            .map(CodeGenerator.SourceFile::path)
            .filter(path -> Files.exists(root.resolve(path), LinkOption.NOFOLLOW_LINKS))
            .toList();
    if (!there.isEmpty() && !force) {
      throw new UserError(
          ValueFormat.count(there.size(), "file")
              + (there.size() == 1 ? " already exists" : " already exist")
              + "; nothing was written, use --force to overwrite: "
              + String.join(", ", there));
    }
  }

  /** What a person can put right is no defect of ours: permissions, a file in the way. */
  void write(CodeGenerator.SourceFile file) {
    Path path = root.resolve(file.path());
    try {
      Files.createDirectories(path.toAbsolutePath().getParent());
      Files.writeString(path, file.text());
    } catch (IOException failure) {
      throw new UserError(
          path
              + " cannot be written ("
              + failure.getClass().getSimpleName()
              + ": "
              + failure.getMessage()
              + "); the files listed above were written");
    }
  }
}
