package godmode.engine.setup;

import godmode.engine.UserError;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The revision of godmode that CI jobs run. They download its release, or build it if it has none.
 *
 * @param address the HTTP URL of the Git repository, without credentials
 * @param revision a tag, a branch or a commit
 */
public record PinnedRelease(String address, String revision) {
  private static final String GITHUB = "https://github.com/";
  private static final Pattern OWNER_AND_NAME = Pattern.compile("[A-Za-z0-9-]+/[\\w.-]+");

  /**
   * Matches a URL such as {@code ssh://git.example.com:22/team/godmode}. The groups are the scheme,
   * the host, the port and the path. The host needs a dot, and credentials do not match.
   */
  private static final Pattern URL =
      Pattern.compile("(https?|ssh|git)://([\\w-]+(?:\\.[\\w-]+)+)(:\\d+)?((?:/[\\w.~-]+)+)/?");

  /**
   * Matches {@code acme/godmode@v1.2}. Group 1 is the repository, and group 2 the optional
   * revision.
   */
  private static final Pattern WITH_REVISION = Pattern.compile("([^@]+)(?:@(\\w[\\w./-]*))?");

  /**
   * Reads the value of {@code --from}: {@code OWNER/NAME} on github.com or a URL, optionally
   * followed by {@code @REVISION}.
   *
   * @param ownRevision the revision of this program, for a value that names none
   * @throws UserError if the value has another form
   */
  public static PinnedRelease of(String text, Optional<String> ownRevision) {
    Matcher matcher = WITH_REVISION.matcher(text);
    Optional<String> address = matcher.matches() ? address(matcher.group(1)) : Optional.empty();
    if (address.isEmpty()) {
      // The value is not repeated, because it may contain a password.
      throw new UserError(
          "--from does not name a repository; use OWNER/NAME or OWNER/NAME@TAG for github.com, or"
              + " https://HOST/PATH@TAG without credentials");
    }
    return new PinnedRelease(
        address.get(),
        Optional.ofNullable(matcher.group(2))
            .or(() -> ownRevision)
            .orElseThrow(
                () ->
                    new UserError(
                        "--from " + text + " does not name a revision; use " + text + "@TAG")));
  }

  /** A commit of a Git remote; empty if other machines cannot reach the remote by that URL. */
  public static Optional<PinnedRelease> at(String remote, String commit) {
    return httpAddress(remote)
        // A full commit ID has 40 digits with SHA-1, and 64 with SHA-256.
        .filter(address -> commit.matches("[0-9a-f]{40,64}"))
        .map(address -> new PinnedRelease(address, commit));
  }

  private static Optional<String> address(String repository) {
    return httpAddress(
        OWNER_AND_NAME.matcher(repository).matches() ? GITHUB + repository : repository);
  }

  /** CI jobs have no SSH key, so other protocols become HTTPS. */
  private static Optional<String> httpAddress(String remote) {
    Matcher url = URL.matcher(remote);
    // A CI job cannot reach a loopback address, and ".." would lead to another repository.
    if (!url.matches() || url.group(2).startsWith("127.") || url.group(4).contains("/../")) {
      return Optional.empty();
    }
    // The port of an SSH or Git URL is dropped, because it is not that of HTTPS.
    String address =
        url.group(1).startsWith("http")
            ? remote.replaceFirst("/$", "")
            : "https://" + url.group(2) + url.group(4);
    // GitHub names an action without ".git".
    return Optional.of(address.startsWith(GITHUB) ? address.replaceFirst("\\.git$", "") : address);
  }

  /** The value of {@code uses} in a GitHub workflow; empty if the repository is elsewhere. */
  Optional<String> action() {
    return address.startsWith(GITHUB)
        ? Optional.of(address.substring(GITHUB.length()) + "@" + revision)
        : Optional.empty();
  }

  /** The revision as a YAML string; without quotes, {@code 1.10} would be a number. */
  String yamlRevision() {
    // A tag such as v1.10 cannot be read as a number.
    return revision.matches("v\\d.*") ? revision : "'" + revision + "'";
  }
}
