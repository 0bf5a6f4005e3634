package godmode.cli;

import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Completions for fish, which picocli does not write: commands, then the options of each. */
final class FishCompletion {
  private FishCompletion() {}

  /** The script. */
  static String of(CommandLine commandLine) {
    String program = commandLine.getCommandName();
    StringBuilder script = new StringBuilder("# Completions of " + program + " for fish\n");
    for (Map.Entry<String, CommandLine> command : commandLine.getSubcommands().entrySet()) {
      CommandSpec spec = command.getValue().getCommandSpec();
      script
          .append("complete -c " + program + " -n __fish_use_subcommand -f -a ")
          .append(quoted(command.getKey()))
          .append(" -d " + description(spec.usageMessage().description()))
          .append('\n');
      for (OptionSpec option : spec.options()) {
        if (!option.hidden()) {
          appendOption(script, program, command.getKey(), option);
        }
      }
    }
    return script.toString();
  }

  private static void appendOption(
      StringBuilder script, String program, String command, OptionSpec option) {
    script
        .append("complete -c " + program + " -n ")
        .append(quoted("__fish_seen_subcommand_from " + command));
    for (String spelling : option.names()) {
      // In fish, -l names a long option and -s a short one, both without dashes.
      script
          .append(spelling.startsWith("--") ? " -l " : " -s ")
          .append(spelling.replaceFirst("^--?", ""));
    }
    if (option.arity().max() > 0) {
      // -r requires an argument, and "-f -a" offers these values instead of file names.
      script.append(" -r");
      if (option.completionCandidates() != null) {
        script.append(" -f -a ").append(quoted(String.join(" ", option.completionCandidates())));
      }
    }
    script.append(" -d " + description(option.description())).append('\n');
  }

  private static String description(String[] lines) {
    String firstLine = lines.length == 0 ? "" : lines[0];
    // picocli's placeholders mean nothing to fish.
    return quoted(firstLine.replace("${DEFAULT-VALUE}", "").replace("%n", " "));
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
