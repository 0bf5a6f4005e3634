package godmode.engine.fix;

import godmode.formats.edit.EditRefused;
import godmode.formats.edit.EditedSnapshot;
import godmode.formats.edit.YamlSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What the volume claims of a repository say about a new one. */
final class ExistingClaims {
  private static final Pattern CLASS =
      Pattern.compile("(?m)^ *storageClassName: *[\"']?([\\w.-]+)");

  private static final Pattern DECLARED_CLAIM =
      Pattern.compile("(?ms)^kind: PersistentVolumeClaim\\b.{0,300}?^ +name: *[\"']?([\\w.-]+)");
  private static final Pattern USED_CLAIM =
      Pattern.compile("(?m)^[^#\\n]*claimName: *[\"']?([\\w.-]+)");

  private ExistingClaims() {}

  static void requireAllUsed(EditedSnapshot files) {
    Set<String> declared = new TreeSet<>();
    Set<String> used = new HashSet<>();
    for (var file : files.files()) {
      String text = YamlSource.isYaml(file.path()) ? file.text().orElse("") : "";
      DECLARED_CLAIM.matcher(text).results().forEach(it -> declared.add(it.group(1)));
      USED_CLAIM.matcher(text).results().forEach(it -> used.add(it.group(1)));
    }
    declared.removeAll(used);
    if (!declared.isEmpty()) {
      throw new EditRefused(
          "the unused claim " + declared.iterator().next() + " may be meant for the data");
    }
  }

  /** The class that all claims of the repository name, unless it creates its volumes by hand. */
  static Optional<String> storageClass(EditedSnapshot files) {
    Set<String> names = new HashSet<>();
    for (var file : files.files()) {
      String text = YamlSource.isYaml(file.path()) ? file.text().orElse("") : "";
      if (text.lines().anyMatch(it -> it.strip().equals("kind: PersistentVolume"))) {
        return Optional.empty();
      }
      CLASS.matcher(text).results().forEach(it -> names.add(it.group(1)));
    }
    return names.size() == 1 ? names.stream().findFirst() : Optional.empty();
  }
}
