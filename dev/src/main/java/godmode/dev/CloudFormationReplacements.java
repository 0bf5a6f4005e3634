package godmode.dev;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Writes the catalog's table of the properties that replace a CloudFormation resource: {@code
 * dev/run CloudFormationReplacements PACKAGE SCHEMAS}. PACKAGE is the unpacked npm package {@code
 * aws-service-spec} of the AWS CDK, which has {@code causesReplacement} for each property. It keeps
 * that mark after a property has become updatable, so each one is checked against the resource
 * schemas in SCHEMAS, the folder {@code data/schemas} of cfn-lint.
 */
public final class CloudFormationReplacements {
  private static final int DEPTH_MAX = 4;

  private final Map<String, JsonNode> definitions = new HashMap<>();
  private final List<String> rows = new ArrayList<>();

  private CloudFormationReplacements() {}

  public static void main(String[] args) throws Exception {
    Path folder = Path.of(args[0]);
    JsonNode schema;
    try (InputStream in = new GZIPInputStream(Files.newInputStream(folder.resolve("db.json.gz")))) {
      schema = Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8)).path("schema");
    }
    CloudFormationReplacements table = new CloudFormationReplacements();
    Json.list(schema.path("typeDefinition"), "entities")
        .forEach(it -> table.definitions.put(Json.text(it, "$id"), it));
    String dataHolderTypes = ReplacementTables.dataHolders();
    for (JsonNode resource : Json.list(schema.path("resource"), "entities")) {
      String type = Json.text(resource, "cloudFormationType");
      // The package marks every property of SAM's types, which CloudFormation itself never sees.
      if (dataHolderTypes.contains('"' + type + '"')
          && !type.matches("AWS::(Serverless|SNS)::.*")) {
        table.add(type + "\t", resource, 1);
        table.dropUpdatable(type, registrySchema(Path.of(args[1]), type));
      }
    }
    JsonNode packageJson = Json.read(Files.readString(folder.resolve("package.json")));
    ReplacementTables.write(
        "cloudformation",
        "CloudFormationReplacements from "
            + Json.text(packageJson, "name")
            + " "
            + Json.text(packageJson, "version")
            + " and the schemas of cfn-lint",
        table.rows.stream().sorted().toList());
  }

  private static JsonNode registrySchema(Path schemas, String type) throws Exception {
    String index = Files.readString(schemas.resolve("providers/us_east_1.py"));
    // The index has entries such as "AWS::S3::Bucket": "0a1b2c", which name the schema's file.
    String schemaName =
        Pattern.compile('"' + type + "\": \"(\\w+)\"")
            .matcher(index)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    return Json.read(Files.readString(schemas.resolve("resources/" + schemaName + ".json")));
  }

  private void dropUpdatable(String type, JsonNode schema) {
    List<String> createOnly = new ArrayList<>(Json.texts(schema, "createOnlyProperties"));
    createOnly.addAll(Json.texts(schema, "conditionalCreateOnlyProperties"));
    for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
      if (!createOnly.contains("/properties/" + property.getKey())) {
        rows.removeIf(row -> row.startsWith(type + "\t" + property.getKey() + "\tany"));
      }
    }
  }

  private void add(String prefix, JsonNode owner, int depth) {
    for (Map.Entry<String, JsonNode> entry : owner.path("properties").properties()) {
      JsonNode property = entry.getValue();
      String causesReplacement = Json.text(property, "causesReplacement");
      JsonNode type = property.path("type");
      if (causesReplacement.equals("yes") || causesReplacement.equals("maybe")) {
        String changes = causesReplacement.equals("yes") ? "any" : "some";
        rows.add(prefix + entry.getKey() + "\t" + changes + "\t" + meaningIfUnset(property));
      } else if (depth < DEPTH_MAX && type.has("reference")) {
        // Items of lists come and go in place, which a change of their properties would hide.
        JsonNode definition = definitions.getOrDefault(type.at("/reference/$ref").asText(), type);
        add(prefix + entry.getKey() + ".", definition, depth + 1);
      }
    }
  }

  /** The schemas rarely give the default of a switch; writing it out may be no change. */
  private static String meaningIfUnset(JsonNode property) {
    if (property.has("defaultValue")) {
      return "=" + Json.read(Json.text(property, "defaultValue")).asText();
    }
    return property.at("/type/type").asText().equals("boolean") ? "kept" : "";
  }
}
