package godmode.cli.serve;

import godmode.cli.serve.HttpProblem.Status;
import godmode.engine.operation.Operation;
import godmode.engine.operation.Operations;
import godmode.engine.operation.Schemas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the HTTP API in OpenAPI 3.1, from the types of the operations. */
final class OpenApi {
  private static final String COMPONENTS = "#/components/";

  private OpenApi() {}

  /** The document as a tree. */
  static Map<String, Object> of(Operations operations) {
    Schemas schemas = new Schemas(COMPONENTS + "schemas/");
    Map<String, Object> paths = new LinkedHashMap<>();
    operations.all().forEach(it -> paths.put(HttpApi.path(it), Map.of("post", post(it, schemas))));
    paths.put(HttpApi.ROOT + "health", Map.of("get", health()));
    Map<String, Object> problem =
        Map.of("application/problem+json", Map.of("schema", schemas.reference(HttpProblem.class)));
    Map<String, Object> responses = new LinkedHashMap<>();
    for (Status status : Status.values()) {
      responses.put(name(status), object("description", status.about(), "content", problem));
    }
    return object(
        "openapi",
        "3.1.0",
        "info",
        object(
            "title",
            "godmode",
            "version",
            "1",
            "description",
            "Design review for distributed systems.",
            "license",
            object("name", "Apache 2.0", "identifier", "Apache-2.0")),
        "servers",
        List.of(Map.of("url", "http://127.0.0.1:" + ServerSettings.PORT)),
        // The empty requirement makes the key optional, as it is on the loopback interface.
        "security",
        List.of(Map.of("key", List.of()), Map.of()),
        "paths",
        paths,
        "components",
        object(
            "schemas",
            schemas.definitions(),
            "responses",
            responses,
            "securitySchemes",
            Map.of("key", object("type", "http", "scheme", "bearer"))));
  }

  private static Map<String, Object> post(Operation<?, ?> operation, Schemas schemas) {
    Map<String, Object> responses = new LinkedHashMap<>();
    responses.put(
        "200",
        object(
            "description",
            "The result.",
            "content",
            json(schemas.reference(operation.response()))));
    for (Status status : Status.values()) {
      responses.put(
          String.valueOf(status.code()), Map.of("$ref", COMPONENTS + "responses/" + name(status)));
    }
    return object(
        "operationId",
        operation.name(),
        "summary",
        operation.title(),
        "description",
        operation.about(),
        "requestBody",
        object("required", true, "content", json(schemas.reference(operation.request()))),
        "responses",
        responses);
  }

  private static Map<String, Object> health() {
    Map<String, Object> schema =
        object(
            "type",
            "object",
            "properties",
            Map.of("status", Map.of("type", "string")),
            "required",
            List.of("status"));
    return object(
        "operationId",
        "health",
        "summary",
        "Tell whether the server answers",
        "security",
        List.of(),
        "responses",
        Map.of("200", object("description", "It does.", "content", json(schema))));
  }

  private static Map<String, Object> json(Map<String, Object> schema) {
    return Map.of("application/json", Map.of("schema", schema));
  }

  private static String name(Status status) {
    return status.title().replace(" ", "");
  }

  /** Builds a JSON object that keeps the order of its alternating keys and values. */
  private static Map<String, Object> object(Object... keysAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      object.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return object;
  }
}
