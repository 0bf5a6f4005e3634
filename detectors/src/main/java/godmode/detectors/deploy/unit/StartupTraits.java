package godmode.detectors.deploy.unit;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.resource.Trait;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The traits that decide whether the files of a container get another owner when it starts. */
public final class StartupTraits {
  /** Group 1 is the user in {@code chown -R 1000:1000}, if it is written out. */
  private static final Pattern RECURSIVE_CHOWN =
      Pattern.compile("\\bchown\\s+(?:-\\w*R\\w*|--recursive)\\s+[\"']?(\\w+)");

  private static final Pattern ANY_PERMISSION_CHANGE =
      Pattern.compile("\\b(chown|chmod|setfacl)\\b");

  private StartupTraits() {}

  /**
   * The trait of a container whose files a command gives another owner or other permissions.
   *
   * @param awaited the commands that end before the container starts, and that have its volume
   * @param others the commands of the container itself, and of any other that has its volume
   */
  public static Optional<Trait> chown(
      List<String> awaited, List<String> others, SourceLocation at) {
    return awaited.stream()
        .map(RECURSIVE_CHOWN::matcher)
        .filter(Matcher::find)
        .map(it -> it.group(1))
        .findFirst()
        .or(
            () ->
                Stream.concat(awaited.stream(), others.stream())
                    .filter(ANY_PERMISSION_CHANGE.asPredicate())
                    .map(unused -> "")
                    .findFirst())
        .map(user -> new Trait(Trait.Kind.STARTUP, Trait.CHOWN, user, at));
  }

  /** A trait that only says that a field is written. */
  public static Optional<Trait> ifWritten(String key, Optional<ConfigNode> field) {
    return field.map(it -> new Trait(Trait.Kind.STARTUP, key, "", it.place()));
  }
}
