package godmode.cli.serve;

import com.fasterxml.jackson.databind.ObjectMapper;
import godmode.core.secret.Secrets;
import godmode.engine.operation.Failure;
import godmode.engine.operation.Operation;
import godmode.engine.operation.Operations;
import godmode.engine.operation.Refused;
import godmode.engine.operation.RequestJson;
import godmode.engine.operation.Schemas;
import godmode.engine.operation.Workspace;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpSyncServer;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.ServerCapabilities;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import io.modelcontextprotocol.spec.McpSchema.ToolAnnotations;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;

/** The operations as tools of the Model Context Protocol, over one pair of streams. */
public final class McpService {
  private static final Duration TIME = Duration.ofMinutes(2);

  private static final String INSTRUCTIONS =
      "Reviews the design of distributed systems. Use 'review' before you change Compose files,"
          + " Kubernetes manifests or code that uses databases, brokers or locks, and again"
          + " afterwards. Use 'advise' to choose a design, and 'explain' for the page of a rule.";

  private McpService() {}

  /**
   * Serves until the input ends and every request is answered.
   *
   * @param version of this program
   */
  public static void run(
      Operations operations, Workspace workspace, InputStream in, OutputStream out, String version)
      throws InterruptedException {
    McpJsonMapper json = new JacksonMcpJsonMapper(new ObjectMapper());
    McpStreams streams = new McpStreams(in, out);
    McpResources resources = new McpResources(operations, workspace);
    McpSyncServer server =
        McpServer.sync(new StdioServerTransportProvider(json, streams.input(), streams.output()))
            .serverInfo("godmode", version)
            .instructions(INSTRUCTIONS)
            .requestTimeout(TIME)
            .jsonMapper(json)
            .jsonSchemaValidator(new Trusting())
            .validateToolInputs(false)
            .immediateExecution(true) // answers of several threads at once get lost in the library
            .capabilities(
                ServerCapabilities.builder()
                    .tools(false)
                    .resources(false, false)
                    .prompts(false)
                    .build())
            .tools(operations.all().stream().map(McpService::tool).toList())
            .resources(resources.listed())
            .resourceTemplates(resources.templates())
            .prompts(McpInterviewPrompt.of(operations))
            .build();
    streams.await();
    server.closeGracefully();
  }

  /** Requests are checked when they are read, with better messages; responses have their type. */
  private static final class Trusting implements JsonSchemaValidator {
    @Override
    public ValidationResponse validate(Map<String, Object> schema, Object value) {
      return ValidationResponse.asValid("");
    }
  }

  private static SyncToolSpecification tool(Operation<?, ?> it) {
    Tool tool =
        Tool.builder(it.name(), Schemas.of(it.request()))
            .title(it.title())
            .description(it.about())
            .outputSchema(Schemas.of(it.response()))
            .annotations(
                new ToolAnnotations(it.title(), !it.writes(), it.writes(), true, false, false))
            .build();
    return new SyncToolSpecification(tool, (exchange, request) -> answered(it, request));
  }

  private static CallToolResult answered(Operation<?, ?> it, CallToolRequest request) {
    Map<String, Object> arguments = request.arguments();
    try {
      return result(it.answer(arguments == null ? Map.of() : arguments), false);
    } catch (Refused refused) {
      return result(new Failure(refused.problem()), true);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError defect) {
      // The library would stop serving after an Error.
      throw new IllegalStateException(
          "godmode failed: " + Secrets.redact(defect.toString()), defect);
    }
  }

  /** An error has only text, because clients validate structured content against the schema. */
  private static CallToolResult result(Object response, boolean isError) {
    CallToolResult.Builder result =
        CallToolResult.builder().addTextContent(RequestJson.write(response)).isError(isError);
    return (isError ? result : result.structuredContent(RequestJson.tree(response))).build();
  }
}
