package godmode.handlers;

import godmode.core.evidence.SourceFile;
import godmode.detectors.app.clients.ApplicationFolders;
import godmode.formats.ParsedRepository;
import godmode.handlers.library.Library;
import godmode.handlers.tree.Language;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source files in one language that some components run.
 *
 * @param owners several if containers are built from the same files
 * @param presumedOwners those that no build and no name ties to the files
 */
record Application(
    Language language,
    List<SourceFile> files,
    List<ApplicationFolders.Owner> owners,
    List<ApplicationFolders.Owner> presumedOwners) {

  /** Creates an application whose owners are still to be added. */
  Application(Language language, List<SourceFile> files) {
    this(language, files, new ArrayList<>(), new ArrayList<>());
  }

  List<ApplicationFolders.Owner> allOwners() {
    return Stream.concat(owners.stream(), presumedOwners.stream()).toList();
  }

  boolean isPresumed(Runner runner) {
    return runner.isOnlyByImage()
        || presumedOwners.stream().anyMatch(it -> it.id().equals(runner.name()));
  }

  /** The version of a library that a dependency file beside or above the code pins. */
  Optional<String> versionOf(Library library, ParsedRepository repository) {
    String rootFolder =
        files.stream()
            .map(SourceFile::folder)
            .min(Comparator.comparingInt(String::length))
            .orElse("");
    for (String name : library.packages()) {
      // Matches celery==5.3, "bullmq": "^5.1", sarama v1.42 and "MassTransit" Version="8.1"; group
      // 1 is the version.
      Pattern pinnedVersion =
          Pattern.compile(
              "(?i)(?<![\\w-])"
                  + Pattern.quote(name)
                  + "(?:\"? ?(?:[=~]=|[:=] \"[\\^~]?|v)|\" Version=\")(\\d{1,9}(?:\\.\\d{1,9})*)");
      Optional<String> version =
          repository.files().ending("txt", "toml", "json", "mod", "csproj").stream()
              .filter(
                  file ->
                      file.name()
                          .matches("requirements.*|pyproject.toml|package.json|go.mod|.*csproj"))
              .filter(
                  it -> it.folder().isEmpty() || (rootFolder + "/").startsWith(it.folder() + "/"))
              // The nearest dependency file comes first.
              .sorted(Comparator.comparingInt(it -> -it.folder().length()))
              .flatMap(it -> pinnedVersion.matcher(it.text().orElse("")).results())
              .map(it -> it.group(1))
              .findFirst();
      if (version.isPresent()) {
        return version;
      }
    }
    return Optional.empty();
  }
}
