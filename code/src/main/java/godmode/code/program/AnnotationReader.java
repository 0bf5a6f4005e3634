package godmode.code.program;

import godmode.code.libraries.LibraryNames;
import godmode.code.syntax.AstNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the values of annotations: strings, class names and enum constants. */
record AnnotationReader(StringEvaluator texts) {
  private static final Set<String> NAMED = LibraryNames.of("values.yaml").all("named");

  AnnotationUse read(AstNode annotation, NameBindings bindings) {
    Map<String, List<StringValue>> values = new LinkedHashMap<>();
    for (AstNode given : annotation.parts()) {
      String attribute = given.part(0).text();
      AstNode value = given.part(1);
      boolean named = NAMED.contains(attribute) || annotation.text().equals("Consistency");
      values.put(attribute, named ? names(value) : values(value, bindings));
    }
    return new AnnotationUse(annotation.text(), values, annotation.at());
  }

  /** The constants of an enum, by their names. */
  private static List<StringValue> names(AstNode value) {
    return value.is(AstNode.Kind.BLOCK)
        ? value.parts().stream().flatMap(item -> names(item).stream()).toList()
        : List.of(new StringValue(value.text(), value.at()));
  }

  private List<StringValue> values(AstNode value, NameBindings bindings) {
    if (value.is(AstNode.Kind.BLOCK)) {
      return value.parts().stream().flatMap(item -> values(item, bindings).stream()).toList();
    }
    return List.of(
        new StringValue(
            value.is(AstNode.Kind.CLASS)
                ? JavaNames.outermost(value.type())
                : texts.of(value, bindings),
            value.at()));
  }
}
