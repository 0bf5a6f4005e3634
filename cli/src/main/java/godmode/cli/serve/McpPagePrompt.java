package godmode.cli.serve;

import godmode.engine.setup.AgentSkillFile;
import io.modelcontextprotocol.server.McpServerFeatures.SyncPromptSpecification;
import io.modelcontextprotocol.spec.McpSchema.GetPromptResult;
import io.modelcontextprotocol.spec.McpSchema.Prompt;
import io.modelcontextprotocol.spec.McpSchema.PromptMessage;
import io.modelcontextprotocol.spec.McpSchema.Role;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import java.util.List;

/** The skill as a prompt, for an agent that has not installed it. */
final class McpPagePrompt {
  private McpPagePrompt() {}

  static SyncPromptSpecification specification() {
    String text =
        "Write the CAP analysis of this repository, as this skill describes.\n\n"
            + AgentSkillFile.text();
    return new SyncPromptSpecification(
        Prompt.builder("write-cap-analysis")
            .title("Write the CAP analysis")
            .description("Fills in the grid of outages from the code, and writes the page.")
            .build(),
        (exchange, request) ->
            GetPromptResult.builder(
                    List.of(new PromptMessage(Role.USER, TextContent.builder(text).build())))
                .build());
  }
}
