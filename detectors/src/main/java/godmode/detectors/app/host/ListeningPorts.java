package godmode.detectors.app.host;

import godmode.core.assembly.evidence.SourceFile;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.Modules;
import godmode.formats.GuardedPattern;
import godmode.formats.ParsedRepository;
import godmode.formats.spring.SpringApplication;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports that applications listen on, according to their code and settings. It is a text search
 * for port numbers, which only tells the applications behind {@code localhost} apart.
 */
public final class ListeningPorts {

  /** Matches a port of four or five digits after an optional quote; it is group 1 of every form. */
  private static final String PORT = "[\"']?(\\d{4,5})\\b";

  /**
   * How one kind of file names the application's port.
   *
   * @param file matches the names of such files
   * @param port finds the port in their text, as group 1
   */
  private record Form(Pattern file, GuardedPattern port) {
    Form(String file, String port, String... words) {
      this(Pattern.compile(file), new GuardedPattern(port, words));
    }
  }

  /**
   * The forms match, in this order, {@code localhost:5001}, {@code PORT=3000}, {@code
   * app.listen(3000)}, {@code app.run(port=5000)} and {@code ":8080"}.
   */
  private static final List<Form> FORMS =
      List.of(
          new Form(
              "launchSettings\\.json",
              "(?:localhost:|\"sslPort\":\\s*)" + PORT,
              "localhost:",
              "sslPort"),
          new Form("\\.env(\\..*)?", "(?m)^(?:APP_|SERVER_|HTTP_)?PORT\\s*=\\s*" + PORT, "PORT"),
          new Form(
              ".*\\.[mc]?[jt]s",
              "(?:\\.listen\\(\\s*|\\bPORT\\)?\\s*(?:\\|\\||\\?\\?)\\s*"
                  + "|\\b(?:const|let|var) (?:port|PORT)\\s*=\\s*)"
                  + PORT,
              ".listen(",
              "PORT",
              " port"),
          new Form(".*\\.py", "\\.run\\([^()]{0,200}\\bport\\s*=\\s*" + PORT, ".run("),
          new Form(".*\\.go", "\"(?:0\\.0\\.0\\.0)?:" + PORT + "\"", "\":", "0.0.0.0:"));

  /** Larger files are generated or bundled; in bytes. */
  private static final long SIZE_MAX = 100_000;

  private final Map<Integer, Set<String>> moduleIdsByPort = new HashMap<>();

  private ListeningPorts() {}

  /** The shared instance for a repository. */
  public static ListeningPorts of(ParsedRepository repository) {
    return repository.shared(ListeningPorts.class, ListeningPorts::find);
  }

  private static ListeningPorts find(ParsedRepository repository) {
    ListeningPorts ports = new ListeningPorts();
    Modules modules = Modules.of(repository);
    for (SourceFile file : repository.snapshot().files()) {
      for (Form form : FORMS) {
        if (form.file().matcher(file.name()).matches() && file.size() <= SIZE_MAX) {
          modules.around(file).ifPresent(module -> ports.read(file, form, module));
        }
      }
    }
    for (SpringApplication application : repository.of(SpringApplication.class)) {
      // A library has settings too, but listens on no port.
      if (modules.isStartable(application.folder())) {
        application
            .view(
                new SpringApplication.Activation(
                    /* profiles= */ List.of(), /* variables= */ Map.of()))
            .text("server.port")
            // This is Spring Boot's default port.
            .or(() -> Optional.of("8080"))
            // The value may be a placeholder, or 0 for a random port.
            .filter(port -> port.matches("\\d{2,5}"))
            .ifPresent(port -> ports.add(port, Module.id(application.folder())));
      }
    }
    return ports;
  }

  private void read(SourceFile file, Form form, Module module) {
    Matcher port = form.port().matcher(file.text().orElse(""));
    while (port.find()) {
      add(port.group(1), module.id());
    }
  }

  private void add(String port, String module) {
    moduleIdsByPort.computeIfAbsent(Integer.valueOf(port), unused -> new TreeSet<>()).add(module);
  }

  /** The ids of the modules that listen on a port. */
  public Set<String> at(int port) {
    return Set.copyOf(moduleIdsByPort.getOrDefault(port, Set.of()));
  }
}
