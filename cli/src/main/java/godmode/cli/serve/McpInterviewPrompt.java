package godmode.cli.serve;

import godmode.engine.operation.Operations;
import godmode.engine.operation.QuestionsResponse;
import godmode.engine.operation.Refused;
import io.modelcontextprotocol.server.McpServerFeatures.SyncPromptSpecification;
import io.modelcontextprotocol.spec.McpSchema.GetPromptResult;
import io.modelcontextprotocol.spec.McpSchema.Prompt;
import io.modelcontextprotocol.spec.McpSchema.PromptArgument;
import io.modelcontextprotocol.spec.McpSchema.PromptMessage;
import io.modelcontextprotocol.spec.McpSchema.Role;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import java.util.List;
import java.util.Map;

/** The open questions as a prompt, for an agent that asks a person. */
final class McpInterviewPrompt {
  private McpInterviewPrompt() {}

  static SyncPromptSpecification of(Operations operations) {
    Prompt prompt =
        Prompt.builder("design-interview")
            .title("Design interview")
            .description("Asks for the decisions that the files of a repository cannot show.")
            .arguments(
                List.of(
                    PromptArgument.builder("path")
                        .description("Directory of the repository, relative to the root.")
                        .required(false)
                        .build()))
            .build();
    return new SyncPromptSpecification(
        prompt,
        (exchange, request) -> {
          Object path = request.arguments() == null ? null : request.arguments().get("path");
          String text = promptText(operations, path == null ? Map.of() : Map.of("path", path));
          return GetPromptResult.builder(
                  List.of(new PromptMessage(Role.USER, TextContent.builder(text).build())))
              .description("Open design decisions")
              .build();
        });
  }

  private static String promptText(Operations operations, Map<String, Object> arguments) {
    QuestionsResponse response;
    try {
      response = (QuestionsResponse) operations.named("questions").orElseThrow().answer(arguments);
    } catch (Refused refused) {
      return "There is nothing to ask: " + refused.problem().message();
    }
    if (response.questions().isEmpty()) {
      return "There is nothing to ask: no decision about " + response.system() + " is open.";
    }
    StringBuilder text =
        new StringBuilder(
            "Interview me about the design of "
                + response.system()
                + ". Ask one question at a time, in this order, and offer the proposal. Then call"
                + " the tool 'answer' with the answers by their paths, and tell me what"
                + " follows. Do not decide for me. What the code does in an outage is yours to find out, with the tools 'grid' and 'page': godmode://skill says how.\n");
    for (QuestionsResponse.Question question : response.questions()) {
      text.append("\n## ").append(question.question()).append("\n\n").append(question.why());
      text.append("\n\n");
      question.answers().forEach(answer -> appendAnswer(answer, text));
    }
    return text.toString();
  }

  private static void appendAnswer(QuestionsResponse.Answer answer, StringBuilder text) {
    text.append("- `").append(answer.path()).append("`: ").append(answer.question());
    if (!answer.choices().isEmpty()) {
      text.append(" One of ");
      text.append(
          String.join(
              ", ", answer.choices().stream().map(QuestionsResponse.Choice::value).toList()));
      text.append('.');
    }
    answer
        .proposal()
        .ifPresent(proposal -> text.append(" Proposal: ").append(proposal).append('.'));
    text.append('\n');
  }
}
