package godmode.detectors.deploy.cloud;

import godmode.core.facts.resource.FieldValue;
import godmode.formats.hcl.Value;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Normalizes the value of a cloud resource's argument, so that two revisions can be compared
 * regardless of how they spell it.
 */
final class ArgumentValues {

  /** Finds the name of an argument whose value must not be shown. */
  private static final Pattern SECRET =
      Pattern.compile("(?i)password|secret|token|raw_key|encrypted_key|access_key");

  private static final int MAX_SHOWN_LENGTH = 60;

  private ArgumentValues() {}

  /**
   * Returns the comparable value of an argument. It is shown in reports only if it is one short
   * text and no secret.
   *
   * @param type the resource type
   * @param values one value for each block that sets the argument
   */
  static FieldValue of(String type, String argument, List<Value> values) {
    if (values.isEmpty()) {
      return FieldValue.UNSET;
    }
    String normalized =
        values.size() == 1
            ? compared(type, argument, values.get(0))
            : compared(type, argument, Value.list(values.get(0).span(), values));
    // Only a value that could not be evaluated has a reason.
    if (values.stream().anyMatch(it -> !it.reason().isEmpty())) {
      return FieldValue.unknown(normalized, ends(argument, values));
    }
    return values.get(0).text().stream()
        .filter(text -> values.size() == 1 && text.length() <= MAX_SHOWN_LENGTH)
        .filter(text -> !SECRET.matcher(argument).find())
        // A text with a slash is a link or a resource ID, which is compared by its hash so that
        // redaction cannot make two of them equal.
        .map(text -> FieldValue.of(text, text.contains("/") ? digest(normalized) : normalized))
        .findFirst()
        .orElseGet(() -> FieldValue.hidden(normalized));
  }

  /** The same, with what the value is made of. */
  static FieldValue traced(String type, String argument, List<Value> values, ResourceGraph graph) {
    FieldValue value = of(type, argument, values);
    return values.isEmpty()
        ? value
        : Formulas.of(
                Value.list(values.get(0).span(), values), SECRET.matcher(argument).find(), graph)
            .map(value::madeOf)
            .orElse(value);
  }

  /**
   * Returns the known start and end of a value that is not known in full, as in {@code
   * orders-${var.stage}}; they can prove that it changed. Links and ARNs are left out, because
   * providers accept several spellings of them.
   */
  private static FieldValue.Ends ends(String argument, List<Value> values) {
    List<Value> items = values.get(0).items();
    // Lists of different lengths differ, so a text that encodes the length serves as the start. A
    // single item can be a list itself, in the old Terraform syntax.
    if (values.size() == 1 && items.size() > 1 && areDistinctReferences(items)) {
      return new FieldValue.Ends("[" + "?,".repeat(items.size()) + "]", "");
    }
    String text = values.get(0).partialText().toLowerCase(Locale.ROOT);
    // GAP is the marker that stands for each unknown part of the text.
    int firstGap = text.indexOf(Value.GAP);
    boolean isName = values.size() == 1 && !text.contains("/") && !text.contains(":");
    return isName && firstGap >= 0 && !SECRET.matcher(argument).find()
        ? new FieldValue.Ends(
            text.substring(0, firstGap),
            text.substring(text.lastIndexOf(Value.GAP) + Value.GAP.length()))
        : FieldValue.Ends.UNKNOWN;
  }

  /** Unlike variables, the ids of different resources are neither equal nor null. */
  private static boolean areDistinctReferences(List<Value> items) {
    return items.stream().allMatch(it -> it.references().size() == 1)
        && items.stream().map(Value::references).distinct().count() == items.size();
  }

  /**
   * Returns a hash of the text. An identifier that also occurs in a secret's argument is redacted,
   * and two such identifiers must still compare as different.
   */
  private static String digest(String text) {
    return FieldValue.hidden(text).compared();
  }

  /** Most lists in arguments are sets, so their order does not count. */
  private static String compared(String type, String argument, Value value) {
    if (!value.isKnown()) {
      // Which resources a value is made from, and which input is missing, stand for its expression.
      return List.of(
              value.partialText(),
              value.reason(),
              new TreeSet<>(value.references()),
              value.hashOfSecrets())
          .toString();
    } else if (value.isList()) {
      return value.items().stream()
          .map(it -> compared(type, argument, it))
          .sorted()
          .toList()
          .toString();
    } else if (value.isMap()) {
      TreeMap<String, String> entries = new TreeMap<>();
      value.entries().forEach((key, it) -> entries.put(key, compared(type, argument, it)));
      // An entry with an empty value is the same as one that is left out.
      entries.values().removeIf(String::isEmpty);
      return entries.toString();
    }
    return comparedText(type, argument, value.partialText());
  }

  /**
   * Providers ignore the case of many names. Azure's also ignores the spaces in a location, and
   * Google's takes a name and a link that ends with it for the same.
   */
  static String comparedText(String type, String argument, String text) {
    String normalized = text.toLowerCase(Locale.ROOT);
    if (argument.endsWith("location")) {
      return normalized.replace(" ", "");
    }
    return type.startsWith("google_")
        ? normalized.substring(normalized.lastIndexOf('/') + 1)
        : normalized;
  }
}
