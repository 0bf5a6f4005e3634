package godmode.engine.operation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import godmode.engine.operation.Problem.Code;
import godmode.templates.json.JsonStyle;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts requests from JSON and responses to JSON. An invalid request is refused with the name of
 * the offending field.
 */
public final class RequestJson {
  private static final int MAX_NESTING_DEPTH = 20;
  private static final ObjectMapper MAPPER = mapper();

  private RequestJson() {}

  /** For documents that godmode has written, which may have more fields than a response takes. */
  static ObjectReader reportReader() {
    return MAPPER.reader().without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  private static ObjectMapper mapper() {
    JsonFactory factory =
        JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .streamReadConstraints(
                StreamReadConstraints.builder().maxNestingDepth(MAX_NESTING_DEPTH).build())
            .build();
    return JsonMapper.builder(factory)
        .addModule(new Jdk8Module())
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .defaultPropertyInclusion(
            JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
        .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
        .build();
  }

  /**
   * Reads a request.
   *
   * @throws Refused with the field, if it is none of this type
   */
  public static <Q> Q read(String text, Class<Q> type) {
    try {
      return validated(MAPPER.readValue(text, type), type);
    } catch (JsonProcessingException malformed) {
      throw new Refused(problem(malformed));
    }
  }

  /**
   * Reads a request that is a tree of maps and lists already.
   *
   * @throws Refused with the field, if it is none of this type
   */
  public static <Q> Q read(Map<String, ?> tree, Class<Q> type) {
    try {
      return validated(MAPPER.convertValue(tree, type), type);
    } catch (IllegalArgumentException e) {
      if (e.getCause() instanceof JsonProcessingException cause) {
        throw new Refused(problem(cause));
      }
      throw e;
    }
  }

  /**
   * Reads an object of any kind.
   *
   * @throws Refused if the text is none
   */
  @SuppressWarnings("unchecked") // the names of a JSON object are texts
  public static Map<String, Object> object(String text) {
    return read(text, Map.class);
  }

  private static <Q> Q validated(@Nullable Q request, Class<Q> type) {
    if (request == null) {
      throw Refused.of(
          Code.INVALID_JSON, /* field= */ "", "the request is null; send a JSON object");
    }
    if (type.isRecord()) {
      checkRanges(request, type, /* path= */ "");
    }
    return request;
  }

  /** The text of a response, with LF at the end. */
  public static String write(Object response) {
    try {
      return MAPPER.writer(JsonStyle.printer()).with(JsonStyle.ESCAPES).writeValueAsString(response)
          + "\n";
    } catch (JsonProcessingException defect) {
      throw new IllegalStateException(defect);
    }
  }

  /** A response as a tree of maps and lists. */
  @SuppressWarnings("unchecked") // every response is an object
  public static Map<String, Object> tree(Object response) {
    return MAPPER.convertValue(response, Map.class);
  }

  private static Problem problem(JsonProcessingException malformed) {
    if (malformed.getCause() instanceof Refused refused) {
      return refused.problem();
    }
    if (!(malformed instanceof JsonMappingException mapping)) {
      return new Problem(
          Code.INVALID_JSON, "", "no JSON object: " + describeParseError(malformed), List.of());
    }
    String field = fieldPath(mapping);
    if (mapping instanceof UnrecognizedPropertyException unrecognized) {
      List<String> names =
          emptyIfNull(unrecognized.getKnownPropertyIds()).stream()
              .map(String::valueOf)
              .sorted()
              .toList();
      return new Problem(Code.UNKNOWN_FIELD, field, field + " is no field; remove it", names);
    }
    if (mapping instanceof InvalidFormatException format && format.getTargetType().isEnum()) {
      List<String> words = words(format.getTargetType());
      return new Problem(
          Code.INVALID_VALUE,
          field,
          field + " is '" + format.getValue() + "'; use one of " + String.join(", ", words),
          words);
    }
    if (mapping instanceof MismatchedInputException mismatch) {
      return mismatch(field, mismatch);
    }
    return new Problem(
        Code.INVALID_JSON, field, "no JSON object: " + describeParseError(malformed), List.of());
  }

  /** Returns the parser's message with its line and column. */
  private static String describeParseError(JsonProcessingException malformed) {
    String position =
        malformed.getLocation() == null
            ? ""
            : " at line "
                + malformed.getLocation().getLineNr()
                + ", column "
                + malformed.getLocation().getColumnNr();
    // Removes Jackson's own location suffix, such as " (start marker at [Source: …])".
    return firstMessageLine(malformed).replaceFirst(" *\\(start marker.*| *\\[Source.*", "")
        + position;
  }

  private static Collection<Object> emptyIfNull(@Nullable Collection<Object> ids) {
    return ids == null ? List.of() : ids;
  }

  private static Problem mismatch(String field, MismatchedInputException exception) {
    // Jackson has no exception type for a missing required field.
    if (firstMessageLine(exception).startsWith("Missing required creator property")) {
      return new Problem(Code.MISSING_FIELD, field, field + " is missing", List.of());
    }
    // The empty field path means that the top-level value has the wrong type.
    if (field.isEmpty()) {
      return new Problem(Code.INVALID_JSON, "", "the request is no JSON object", List.of());
    }
    return new Problem(
        Code.INVALID_VALUE,
        field,
        field + " must be " + describeType(exception.getTargetType()),
        List.of());
  }

  private static String describeType(@Nullable Class<?> type) {
    // A type that Jackson does not report is described as an object, too.
    if (type == null || Map.class.isAssignableFrom(type) || type.isRecord()) {
      return "an object";
    }
    if (Collection.class.isAssignableFrom(type)) {
      return "a list";
    }
    if (type == Boolean.class || type == boolean.class) {
      return "true or false";
    }
    return Number.class.isAssignableFrom(type) || type.isPrimitive() ? "a whole number" : "a text";
  }

  private static String firstMessageLine(JsonProcessingException malformed) {
    return String.valueOf(malformed.getOriginalMessage()).lines().findFirst().orElse("");
  }

  private static String fieldPath(JsonMappingException exception) {
    StringBuilder field = new StringBuilder();
    for (JsonMappingException.Reference step : exception.getPath()) {
      // A step without a name is an index in a list.
      if (step.getFieldName() == null) {
        field.append('[').append(step.getIndex()).append(']');
      } else {
        field.append(field.isEmpty() ? "" : ".").append(step.getFieldName());
      }
    }
    return field.toString();
  }

  /** The words of an enumeration, as requests have them. */
  static List<String> words(Class<?> type) {
    List<String> words = new ArrayList<>();
    for (Object constant : type.getEnumConstants()) {
      words.add(word((Enum<?>) constant));
    }
    return words;
  }

  /** The word of a constant. */
  public static String word(Enum<?> constant) {
    try {
      return constant
          .getDeclaringClass()
          .getField(constant.name())
          .getAnnotation(JsonProperty.class)
          .value();
    } catch (NoSuchFieldException defect) {
      throw new IllegalStateException(defect);
    }
  }

  /** Compares whole numbers with their ranges, in the request and the records within it. */
  private static void checkRanges(Object request, Class<?> type, String path) {
    for (RecordComponent component : type.getRecordComponents()) {
      Object value = value(component, request);
      Object unwrapped = value instanceof Optional<?> optional ? optional.orElse(null) : value;
      String field = path + component.getName();
      Range range = component.getAnnotation(Range.class);
      if (range != null
          && unwrapped instanceof Integer number
          && (number < range.min() || number > range.max())) {
        throw Refused.value(
            field,
            field + " is " + number + "; use a number from " + range.min() + " to " + range.max(),
            List.of(range.min() + " to " + range.max()));
      }
      // A nested record has ranges of its own.
      if (unwrapped != null && unwrapped.getClass().isRecord()) {
        checkRanges(unwrapped, unwrapped.getClass(), field + ".");
      }
    }
  }

  private static @Nullable Object value(RecordComponent component, Object instance) {
    try {
      return component.getAccessor().invoke(instance);
    } catch (ReflectiveOperationException defect) {
      throw new IllegalStateException(defect);
    }
  }
}
