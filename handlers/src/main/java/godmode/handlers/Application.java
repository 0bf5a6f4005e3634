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
 * @param owners the containers or modules that run the files; several if containers are built from
 *     the same files
 * @param presumedOwners the components that probably run the files, although no build and no name
 *     ties them to the files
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

  /**
   * Whether it is only a guess that a component runs this code: the component merely has an image
   * of the same name, or is a presumed owner.
   */
  boolean isPresumed(Runner runner) {
    return runner.isOnlyByImage()
        || presumedOwners.stream().anyMatch(it -> it.id().equals(runner.name()));
  }

  /** The version of a library that a dependency file beside or above the code pins. */
  Optional<String> versionOf(Library library, ParsedRepository repository) {
    // The shortest folder path among the source files is the application's top folder.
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
              // A file at the repository's root, or in or above the top folder, applies to the
              // code.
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
