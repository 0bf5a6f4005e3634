package godmode.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A repository in {@code dev/clients}: one library, used in one way. Its service {@code api} sends
 * a message for each order, and its service {@code worker} inserts a row for each message.
 *
 * @param compose the text of its {@code compose.yaml}
 * @param schema the text of its {@code schema.sql}
 */
record ClientForm(Path folder, String compose, String schema) {
  static final Path FOLDER = Path.of("dev", "clients");

  private static final Pattern QUOTED_STRING = Pattern.compile("\"([^\"]*)\"");

  static List<ClientForm> all(Path parent) throws IOException {
    List<ClientForm> forms = new ArrayList<>();
    try (Stream<Path> folders = Files.list(parent)) {
      for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
        forms.add(
            new ClientForm(
                folder,
                Files.readString(folder.resolve("compose.yaml")),
                Files.readString(folder.resolve("schema.sql"))));
      }
    }
    return forms;
  }

  String name() {
    return String.valueOf(folder.getFileName());
  }

  /** Whether {@code api} also writes each order to the database, in the table {@code orders}. */
  boolean storesOrders() {
    return schema.contains("CREATE TABLE orders ");
  }

  /** A form that stores orders is there for the faults of that commit, and gets no others. */
  List<ClientFault> faults() {
    return Stream.of(ClientFault.values())
        .filter(fault -> fault.hitsCommit() == storesOrders())
        .toList();
  }

  /** The name of the broker's service, followed by the options of its command. */
  List<String> broker() {
    String service =
        Stream.of("rabbitmq", "kafka", "redis")
            .filter(product -> setting(product, "image").isPresent())
            .findFirst()
            .orElseThrow();
    // The first word of the command is the program.
    Stream<String> options = words(setting(service, "command").orElse("")).stream().skip(1);
    return Stream.concat(Stream.of(service), options).toList();
  }

  /** The folder from which a service is built. */
  Path sources(String service) {
    return folder.resolve(setting(service, "build").orElseThrow());
  }

  List<String> command(String service) throws IOException {
    String dockerfile = Files.readString(sources(service).resolve("Dockerfile"));
    return words(
        setting(service, "command").orElse(dockerfile.substring(dockerfile.indexOf("\nCMD "))));
  }

  private Optional<String> setting(String service, String key) {
    // Finds "key: value" in a service of a Compose file that is indented by two spaces.
    Matcher line =
        Pattern.compile("(?m)^  %s:\n(?:    .*\n)*?    %s: (.*)$".formatted(service, key))
            .matcher(compose);
    return line.find() ? Optional.of(line.group(1)) : Optional.empty();
  }

  /** Returns the strings of a JSON array, such as {@code ["node", "api.js"]}. */
  private static List<String> words(String array) {
    return QUOTED_STRING.matcher(array).results().map(match -> match.group(1)).toList();
  }
}
