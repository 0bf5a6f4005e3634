package godmode.engine.check;

import godmode.core.evidence.Component;
import godmode.core.evidence.ExistenceEvidenceKind;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.core.evidence.Topology;
import godmode.core.evidence.UnreadInput;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.fact.Facts;
import godmode.core.failure.Change;
import godmode.core.failure.ChangeDirection;
import godmode.formats.RepositoryPath;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input that a change touches and that cannot be read, so that the comparison is incomplete.
 *
 * @param inputs the first one of each file
 * @param hidesStores whether the current revision has unread input that the earlier one could read
 */
record UnreadChanges(List<UnreadInput> inputs, boolean hidesStores) {
  /** Files that give values to the modules and charts of their folder without being named. */
  private static final Pattern IMPLICIT_INPUT =
      Pattern.compile(".*\\.(tf|tofu|tfvars|hcl)(\\.json)?|values.*\\.ya?ml|\\.env");

  private static final Pattern NO_PATH = Pattern.compile("[^\\w./$-]+");

  /** What can stand before a path: {@code $values/}, or the slash after an interpolation. */
  private static final Pattern ROOT = Pattern.compile("^(\\$\\w*)?/");

  /**
   * Finds them.
   *
   * @param changed the paths of the files that were added, edited or deleted
   */
  static UnreadChanges of(
      Set<String> changed, Topology before, Topology after, RepositorySnapshot snapshot) {
    Set<List<String>> earlier =
        unread(before).map(UnreadChanges::withoutLine).collect(Collectors.toSet());
    TouchedFiles touched = new TouchedFiles(changed, snapshot);
    Map<String, UnreadInput> byFile = new LinkedHashMap<>();
    boolean hidesStores = false;
    for (UnreadInput input : unread(after).toList()) {
      String file = input.at().file();
      boolean isNew = !earlier.contains(withoutLine(input));
      hidesStores |= isNew;
      if (isNew || touched.contains(file)) {
        byFile.putIfAbsent(file, input);
      }
    }
    unreadStores(after)
        .filter(input -> touched.contains(input.at().file()))
        .forEach(input -> byFile.putIfAbsent(input.at().file(), input));
    // What was unreadable before a repair cannot be compared either.
    unread(before)
        .filter(input -> changed.contains(input.at().file()))
        .forEach(
            input ->
                byFile.putIfAbsent(
                    input.at().file(),
                    new UnreadInput(
                        input.at(),
                        "in the earlier revision, " + input.why(),
                        /* isDetail= */ false,
                        /* isAdvisory= */ false,
                        input.isLeftOut())));
    return new UnreadChanges(List.copyOf(byFile.values()), hidesStores);
  }

  private static Stream<UnreadInput> unread(Topology topology) {
    return topology.unread().stream().filter(it -> !it.isDetail());
  }

  /** Stores of which not even the size is known, such as those of a module from elsewhere. */
  private static Stream<UnreadInput> unreadStores(Topology topology) {
    return topology.components().stream()
        .filter(it -> it.type().keepsState() && it.presence() == ExistenceEvidenceKind.DEPLOYED)
        .flatMap(
            store ->
                whySizeIsUnknown(store).stream()
                    .flatMap(
                        why ->
                            store.detectionSites().stream()
                                .map(site -> new UnreadInput(site.at(), why))));
  }

  private static Optional<String> whySizeIsUnknown(Component store) {
    for (Facts facts : store.facts().values()) {
      if (facts.get(Attributes.MEMBERS) instanceof Fact.Unknown<Integer> size && !size.isAbsent()) {
        return Optional.of("the size of " + store.id() + " is unknown: " + size.why());
      }
    }
    return Optional.empty();
  }

  private static List<String> withoutLine(UnreadInput input) {
    return List.of(input.at().file(), input.step());
  }

  /** Tells whether a file changed, or one that it names or reads implicitly. */
  private static final class TouchedFiles {
    private final Set<String> changed;
    private final Set<String> foldersOfImplicitInput;
    private final RepositorySnapshot snapshot;
    private final Map<String, Boolean> known = new HashMap<>();

    TouchedFiles(Set<String> changed, RepositorySnapshot snapshot) {
      this.changed = changed;
      this.snapshot = snapshot;
      this.foldersOfImplicitInput =
          changed.stream()
              .filter(path -> IMPLICIT_INPUT.matcher(RepositoryPath.name(path)).matches())
              .map(RepositoryPath::folder)
              .collect(Collectors.toSet());
    }

    boolean contains(String path) {
      return changed.contains(path)
          || foldersOfImplicitInput.contains(RepositoryPath.folder(path))
          || known.computeIfAbsent(path, this::namesChangedFile);
    }

    /** A path is relative to the file or, as in Argo CD, to the root of the repository. */
    private boolean namesChangedFile(String path) {
      String text = snapshot.file(path).flatMap(SourceFile::text).orElse("");
      return NO_PATH
          .splitAsStream(text)
          .filter(word -> word.contains("."))
          .map(word -> ROOT.matcher(word).replaceFirst(""))
          .flatMap(
              word ->
                  Stream.of(RepositoryPath.folder(path), "")
                      .flatMap(from -> RepositoryPath.resolve(from, word).stream()))
          .anyMatch(changed::contains);
    }
  }

  /** A store or a client that is missing may only have become unreadable. */
  Change qualify(Change change) {
    if (!hidesStores) {
      return change;
    }
    if (change.topic().equals("removed")) {
      return change.undecided(change.component() + " was removed, or can no longer be read");
    }
    return change.direction() == ChangeDirection.BETTER && change.topic().equals("users")
        ? change.undecided(change.message() + ", as far as the files can be read")
        : change;
  }
}
