package godmode.cli;

import godmode.cli.serve.McpService;
import godmode.engine.operation.Operations;
import godmode.engine.operation.Workspace;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Serves the operations to coding agents. */
@Command(
    name = "mcp",
    description = {
      "Serve coding agents over the Model Context Protocol.",
      "",
      "An agent starts this command and talks to it over standard input and output. It offers the"
          + " operations of 'godmode run' as tools, the rules and the design record as resources,"
          + " and the interview as a prompt."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class McpCommand implements Callable<Integer> {
  private final Godmode.RunContext context;

  @Mixin private ServedDirectoryOptions root = new ServedDirectoryOptions();

  McpCommand(Godmode.RunContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Workspace workspace = root.workspace();
    Operations operations = Operations.in(workspace, context.clock(), context.user());
    // The protocol's messages go straight to the file descriptor, not through System.out.
    try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
      McpService.run(
          operations, workspace, System.in, out, Godmode.Version.number().orElse("unreleased"));
    }
    return ExitCode.OK.value();
  }
}
