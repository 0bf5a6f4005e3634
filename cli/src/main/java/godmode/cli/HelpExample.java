package godmode.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/** An example on a help page, from {@code examples.tsv}. */
record HelpExample(String commandLine, String purpose) {

  static List<HelpExample> of(CommandSpec command) {
    try (InputStream in = HelpExample.class.getResourceAsStream("examples.tsv")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split("\t", -1))
          // The columns are the command, its arguments and the purpose.
          .filter(cells -> cells[0].equals(command.name()))
          .map(
              cells ->
                  new HelpExample((command.qualifiedName() + " " + cells[1]).strip(), cells[2]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
