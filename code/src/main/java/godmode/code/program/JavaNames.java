package godmode.code.program;

import godmode.code.syntax.AstNode;
import java.util.Optional;
import java.util.Set;

/** Operations on the names of types, properties and annotation values. */
public final class JavaNames {
  /** Names that look like types but that no file declares or imports. */
  private static final Set<String> BUILT_IN =
      Set.of(
          "boolean", "byte", "char", "double", "float", "int", "long", "short", "void", "var", "?");

  private JavaNames() {}

  /** Of {@code WebClient.Builder} it is {@code WebClient}; empty for arrays and numbers. */
  static String outermost(String type) {
    String[] parts = bare(type).split("\\.", -1);
    int at = parts.length - 1;
    while (at > 0 && !parts[at - 1].isEmpty() && Character.isUpperCase(parts[at - 1].charAt(0))) {
      at--;
    }
    return parts[at];
  }

  /** Of {@code WebClient.Builder} it is {@code Builder}; empty for arrays and numbers. */
  static String simple(String type) {
    String name = bare(type);
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Without type arguments; empty for arrays and numbers. */
  static String bare(String type) {
    int arguments = type.indexOf('<');
    String name = arguments < 0 ? type : type.substring(0, arguments);
    return type.endsWith("[]") || BUILT_IN.contains(name) ? "" : name;
  }

  /** The value of an annotation's attribute with one of these names. */
  static Optional<AstNode> annotationValue(AstNode use, Set<String> names) {
    return use.parts().stream()
        .filter(part -> names.contains(part.part(0).text()))
        .map(AstNode::last)
        .findFirst();
  }

  /** The property behind a getter, a setter or the accessor of a record. */
  public static String property(String method) {
    int prefix =
        method.startsWith("get") || method.startsWith("set") ? 3 : method.startsWith("is") ? 2 : 0;
    return prefix > 0 && method.chars().skip(prefix).limit(2).anyMatch(Character::isUpperCase)
        ? Character.toLowerCase(method.charAt(prefix)) + method.substring(prefix + 1)
        : method;
  }
}
