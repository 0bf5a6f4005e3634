package godmode.dev;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A copy of a checkout in which Helm, Helmfile and Kustomize run none of its code. It has no
 * executable file, hook, plugin, encrypted values or remote resource. The functions that run a
 * program or ask a secret store are misspelled, so Helmfile refuses a file that calls one.
 */
final class RenderingCopy {

  /** Matches the files that may hold code for these tools; all others are copied unchanged. */
  private static final Pattern FILES_TO_EDIT =
      Pattern.compile(".*(\\.(ya?ml|gotmpl|tpl)|Kustomization)");

  /** Recognizes a Helmfile by its content, because a base may have any name and only one key. */
  private static final Pattern HELMFILE =
      Pattern.compile(
          "(?m)^(releases|helmfiles|templates|helmDefaults|environments|hooks):"
              + "|helmBinary|kustomizeBinary|\\bevents\\W*:\\W*(prepare|preapply|cleanup)");

  /**
   * Matches the folder of a chart's URL, as in {@code chart: https://host/charts/db.tgz}. Helmfile
   * would download it; spelled as the name of a repository, it is left to Helm.
   */
  private static final Pattern CHART_URL =
      Pattern.compile("(?<=chart: )https://\\S+(?=/\\S+\\.tgz)");

  private static final Pattern HELMFILE_CODE =
      blocks("hooks|secrets|helmBinary|kustomizeBinary|postRenderer|postRendererArgs");
  private static final Pattern PLUGINS = blocks("generators");

  /** Matches a list item with a remote address, such as {@code - https://github.com/org/base}. */
  private static final Pattern REMOTE_RESOURCE =
      Pattern.compile("(?m)^\\h*- +[\"']?(https?://|ssh://|git@|git::|github\\.com/).*$");

  /**
   * Matches a template function that runs a program or reads a secret, as in <code>{{ exec </code>,
   * and the "ref" of a secret reference such as {@code ref+vault://}.
   */
  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "(?<=[{(|=-]\\s{0,9})\\b(exec|envExec|fetchSecretValue|expandSecretRefs)(?=\\s)"
              + "|\\bref(?=\\+\\w+://)");

  /** Matches keys for code that are not at the start of a line, as in a flow mapping. */
  private static final Pattern REMAINING_CODE =
      Pattern.compile("(?<![\\w/.-])(hooks|helmBinary|kustomizeBinary)(?=[\"']?\\s*:)");

  /** Matches {@code requiredEnv "NAME"}; group 1 is the name. */
  private static final Pattern REQUIRED_VARIABLE = Pattern.compile("requiredEnv\\s+\"(\\w+)\"");

  /** The folder that holds the copy, and serves as the home and temporary folder of the tools. */
  private final Path home;

  /** The folder with local copies of the charts that would otherwise be downloaded. */
  private final Path charts;

  /** The environment variables that the copied templates demand with {@code requiredEnv}. */
  private final Set<String> requiredVariables = new TreeSet<>();

  /**
   * Copies a checkout.
   *
   * @param home an empty folder
   * @param charts the charts from elsewhere; see {@code dev/offline/helm}
   */
  RenderingCopy(Path checkout, Path home, Path charts) throws IOException {
    this.home = home;
    this.charts = charts.toAbsolutePath();
    Path root = checkout.toRealPath();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(path -> !path.startsWith(root.resolve(".git"))).toList()) {
        Path target = home.resolve("repository").resolve(root.relativize(file));
        if (Files.isSymbolicLink(file)) {
          // Links that are broken or lead out of the checkout are left out.
          if (Files.exists(file) && file.toRealPath().startsWith(root)) {
            Files.createSymbolicLink(
                target, home.resolve("repository").resolve(root.relativize(file.toRealPath())));
          }
        } else if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (FILES_TO_EDIT.matcher(file.toString()).matches()) {
          String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
          // Helmfile 0 rendered every file, so expressions for a release are escaped in its files.
          boolean isForHelmfile0 = file.endsWith("helmfile.yaml") && text.contains("{{`");
          Files.writeString(
              isForHelmfile0 ? Path.of(target + ".gotmpl") : target,
              withoutCode(file.getFileName().toString(), text));
        } else {
          Files.write(target, Files.readAllBytes(file));
        }
      }
    }
  }

  /** Returns a pattern for one of these keys of a YAML mapping, with all the lines of its value. */
  private static Pattern blocks(String keys) {
    return Pattern.compile(
        "(?m)^( *)(?:" + keys + "):.*\\R(?:\\1[ -](?!--).*(?:\\R|\\z)|\\h*(?:#.*)?\\R)*+");
  }

  private String withoutCode(String fileName, String text) {
    if (fileName.matches("(?i)kustomization(\\.ya?ml)?")) {
      String withoutRemotes =
          REMOTE_RESOURCE.matcher(PLUGINS.matcher(text).replaceAll("")).replaceAll("");
      // Kustomize refuses a file in which nothing is left.
      // An empty "buildMetadata" keeps an edited file from being empty, but the key must not appear
      // twice.
      return withoutRemotes.equals(text) || text.contains("buildMetadata")
          ? withoutRemotes
          : withoutRemotes + "\nbuildMetadata: []\n";
    }
    REQUIRED_VARIABLE.matcher(text).results().forEach(it -> requiredVariables.add(it.group(1)));
    String withoutCalls = FORBIDDEN.matcher(text).replaceAll("refused_$0");
    // The remaining edits concern only the files of Helmfile.
    if (!fileName.startsWith("helmfile") && !HELMFILE.matcher(text).find()) {
      return withoutCalls;
    }
    String offline =
        CHART_URL.matcher(withoutCalls).replaceAll(url -> url.group().replaceAll("[^\\w.-]+", "_"));
    String withoutHooks = HELMFILE_CODE.matcher(offline).replaceAll("");
    // Helmfile refuses a base in which nothing is left.
    // The pattern matches a text of only white space and comments.
    return withoutHooks.matches("(?:\\s|#.*+)*+")
        ? "helmDefaults: {}\n"
        : REMAINING_CODE.matcher(withoutHooks).replaceAll("refused_$1");
  }

  /** What a command prints, without network or the caller's environment; empty if it fails. */
  Optional<String> run(String folder, List<String> command) throws Exception {
    List<String> wrappedCommand = new ArrayList<>(List.of("env", "-i"));
    // Required variables get a placeholder, except those that change how programs are loaded or
    // run.
    requiredVariables.stream()
        .filter(name -> !name.matches("(HELM|LD_|PYTHON).*"))
        .forEach(name -> wrappedCommand.add(name + "=placeholder"));
    String helm = RealTools.run(home, "which", "helm").orElseThrow().strip();
    wrappedCommand.addAll(
        List.of(
            "PATH=" + Path.of("dev", "offline").toAbsolutePath() + ":" + System.getenv("PATH"),
            "HOME=" + home,
            "TMPDIR=" + home,
            "CHARTS=" + charts,
            "REAL_HELM=" + helm,
            "sh",
            "-c",
            "\"$@\" 2>\"$HOME/errors\"",
            "sh"));
    wrappedCommand.addAll(command);
    return RealTools.run(
        home.resolve("repository").resolve(folder), wrappedCommand.toArray(String[]::new));
  }

  /** Returns the last 400 characters that the last command printed to standard error. */
  String errors() throws IOException {
    String errorText = Files.readString(home.resolve("errors")).strip().replaceAll("\\s+", " ");
    return errorText.substring(Math.max(0, errorText.length() - 400));
  }
}
