package godmode.engine.operation;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import godmode.record.DesignRecord;
import godmode.record.DesignRecordWriter;
import godmode.record.ValidationError;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads the answers of a request, which are nested as in an answers file or given by their paths.
 */
final class NestedAnswers extends JsonDeserializer<Map<String, String>> {

  @Override
  public Map<String, String> deserialize(JsonParser parser, DeserializationContext context)
      throws IOException {
    if (!parser.isExpectedStartObjectToken()) {
      throw Refused.of(Problem.Code.INVALID_VALUE, "answers", "answers must be an object");
    }
    Map<String, String> byPath = new LinkedHashMap<>();
    ObjectNode nested = context.getNodeFactory().objectNode();
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      JsonToken value = parser.nextToken();
      if (value == JsonToken.VALUE_NULL || (value.isStructStart() && name.contains("."))) {
        throw Refused.of(
            Problem.Code.INVALID_VALUE, "answers." + name, "answers." + name + " must be a text");
      }
      if (value.isStructStart()) {
        nested.set(name, context.readTree(parser));
      } else {
        byPath.put(name, parser.getText());
      }
    }
    flatten(nested).forEach(byPath::putIfAbsent);
    return byPath;
  }

  private static Map<String, String> flatten(JsonNode nested) {
    DesignRecord.ReadResult read =
        DesignRecord.read("answers", nested.toPrettyString(), DesignRecord.Kind.ANSWERS);
    if (!read.problems().isEmpty()) {
      String path = read.problems().get(0).path();
      throw Refused.value(
          "answers." + path,
          read.problems().stream().map(ValidationError::message).collect(Collectors.joining("\n")),
          Views.legal(path));
    }
    Map<String, String> byPath =
        new LinkedHashMap<>(DesignRecordWriter.values(read.declarations()));
    read.notKnown().keySet().forEach(path -> byPath.put(path, "dont-know"));
    return byPath;
  }
}
