package godmode.detectors.deploy.cloud;

import godmode.core.facts.resource.FieldValue;
import godmode.core.facts.resource.Formula;
import godmode.core.facts.resource.Formula.Kind;
import godmode.formats.hcl.Origin;
import godmode.formats.hcl.Value;
import godmode.formats.terraform.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Turns the origin of one value into a formula, in which equal values look alike. */
final class Formulas {
  private static final int PARTS_MAX = 400;
  private static final int DEPTH_MAX = 16;

  /** Other texts, such as links and ARNs, have several spellings or may hold a secret. */
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z0-9._-]*+");

  /** The attributes by which a resource is named. Providers accept several of them. */
  private static final Set<String> IDENTIFIERS =
      Set.of("id", "arn", "key_id", "keyid", "self_link", "name", "region");

  /** The operations whose result is unknown in a plan if any operand is. */
  private static final Pattern NEEDS_ALL_OPERANDS =
      Pattern.compile(
          "\\.|replace|substr|format(list)?|join|split|title|trim\\w*|md5|sha\\d+|base64\\w+|sort"
              + "|flatten|concat|compact|distinct|to(set|list|string)");

  private final ResourceGraph graph;
  private int partCount;
  private int depth;
  private boolean isTooLarge;
  private boolean isSecret;

  private Formulas(ResourceGraph graph, boolean isSecret) {
    this.graph = graph;
    this.isSecret = isSecret;
  }

  /** Empty if the value is made of too many parts. */
  static Optional<Formula> of(Value value, boolean isSecret, ResourceGraph graph) {
    Formulas formulas = new Formulas(graph, isSecret);
    return Optional.of(formulas.of(value)).filter(unused -> !formulas.isTooLarge);
  }

  private Formula of(Value value) {
    isTooLarge |= ++partCount > PARTS_MAX || depth >= DEPTH_MAX;
    if (isTooLarge) {
      return Formula.text("");
    }
    depth++;
    Value plain = simplified(value, DEPTH_MAX);
    Formula formula =
        plain.isKnown()
            ? ofKnown(plain)
            : plain.origin().map(this::ofOperation).orElseGet(() -> ofInput(plain));
    depth--;
    return formula;
  }

  private List<Formula> all(List<Value> values) {
    return values.stream().limit(PARTS_MAX + 1).map(this::of).toList();
  }

  /** Looks through the operations that only pass a value on. */
  private static Value simplified(Value value, int levels) {
    Origin origin = value.origin().orElse(null);
    if (value.isList() && value.items().size() == 1 && levels > 0) {
      return simplified(value.items().get(0), levels - 1);
    } else if (origin == null || origin.operands().isEmpty() || levels == 0) {
      return value;
    }
    List<Value> operands = origin.operands();
    Value first = operands.get(0);
    return switch (origin.operation()) {
      // Texts are compared without regard to case.
      case Origin.INSTANCES, "lower", "upper", "tostring", "one" -> simplified(first, levels - 1);
      case Origin.INDEX, "element" ->
          isOfInstances(first, levels) ? simplified(first, levels - 1) : value;
      // This is how modules name a resource whose count is 0 or 1.
      case "join" ->
          first.partialText().isEmpty()
                  && operands.size() == 2
                  && isOfInstances(operands.get(1), levels)
              ? simplified(operands.get(1), levels - 1)
              : value;
      case Origin.MEMBER -> {
        // A known owner lacks the attribute. An unknown one may stand for the instances of a block.
        Value owner = first.isKnown() ? value : simplified(first, levels - 1);
        yield owner.isMap()
            ? simplified(owner.get(operands.get(1).partialText(), value.span()), levels / 2)
            : value;
      }
      default -> value;
    };
  }

  private static boolean isOfInstances(Value value, int levels) {
    return levels > 0
        && value.origin().stream()
            .anyMatch(
                it ->
                    it.operation().equals(Origin.INSTANCES)
                        || (it.operation().equals(Origin.MEMBER)
                            && isOfInstances(it.operands().get(0), levels - 1)));
  }

  private Formula ofKnown(Value value) {
    if (value.isList()) {
      return Formula.of(Kind.SET, "", all(value.items()));
    } else if (value.isMap()) {
      return resourceThatIs(value)
          .map(it -> reference(it, ""))
          .orElseGet(() -> ofMap(value.entries()));
    }
    String text = value.partialText().toLowerCase(Locale.ROOT);
    return !isSecret && PLAIN_NAME.matcher(text).matches()
        ? Formula.text(text)
        : operation(Kind.CHOICE, text, List.of());
  }

  /** A nested block also belongs to its resource, but lies on another line. */
  private Optional<ManagedResource> resourceThatIs(Value map) {
    return map.isOfResource()
        ? owner(map).filter(it -> it.resource.at().equals(map.span().start()))
        : Optional.empty();
  }

  private Optional<ManagedResource> owner(Value value) {
    return value.references().stream().findFirst().flatMap(graph::at);
  }

  private Formula ofMap(Map<String, Value> entries) {
    Map<String, Value> sorted = new TreeMap<>(entries);
    sorted.values().removeIf(Value::isNull);
    return operation(Kind.FUNCTION, sorted.keySet().toString(), all(List.copyOf(sorted.values())));
  }

  private Formula ofOperation(Origin origin) {
    List<Value> operands = origin.operands();
    if (origin.operation().equals(Origin.TEXT)) {
      return Formula.of(Kind.JOIN, "", all(operands));
    } else if (origin.operation().equals(Origin.SECRET)) {
      boolean wasSecret = isSecret;
      isSecret = true;
      Formula concealed = of(operands.get(0));
      isSecret = wasSecret;
      return concealed;
    } else if (origin.operation().equals(Origin.MEMBER) && operands.get(0).isMap()) {
      Optional<ManagedResource> owner = owner(operands.get(0));
      if (owner.isPresent()) {
        return reference(owner.get(), operands.get(1).partialText());
      }
    }
    Kind kind =
        NEEDS_ALL_OPERANDS.matcher(origin.operation()).matches() ? Kind.FUNCTION : Kind.CHOICE;
    return operation(kind, origin.operation(), all(operands));
  }

  /** A value without an origin is told from others by why it is unknown. */
  private Formula ofInput(Value value) {
    List<Formula> references = new ArrayList<>();
    // The argument of a resource refers to that resource, although it only passes through it.
    if (!value.isOfResource()) {
      new TreeSet<>(value.references())
          .forEach(it -> references.add(Formula.of(Kind.REFERENCE, it, List.of())));
    }
    return operation(
        Kind.CHOICE, value.partialText() + value.reason() + value.hashOfSecrets(), references);
  }

  private Formula reference(ManagedResource target, String attribute) {
    Resource resource = target.resource;
    String meaning =
        IDENTIFIERS.contains(attribute.toLowerCase(Locale.ROOT)) ? Formula.ID : attribute;
    // What a data source finds depends on its arguments, and not on its address.
    if (resource.type().startsWith("data.")) {
      return operation(
          Kind.CHOICE, resource.type() + "." + meaning, List.of(ofMap(query(resource))));
    }
    List<Value> equal =
        DataHolder.describing(target, graph.budget).argumentBehind(attribute).stream()
            .flatMap(it -> Optional.ofNullable(resource.attributes().get(it)).stream())
            .filter(it -> !it.isNull())
            .toList();
    return new Formula(Kind.REFERENCE, resource.address(), meaning, all(equal));
  }

  /** The other settings of a remote state say how to reach it, and not which one it is. */
  private static Map<String, Value> query(Resource source) {
    Value config = source.attributes().get("config");
    if (config == null || !source.type().equals("data.terraform_remote_state")) {
      return source.attributes();
    }
    Map<String, Value> names = new TreeMap<>(config.entries());
    names.keySet().retainAll(Set.of("key", "prefix", "path", "workspaces"));
    return names;
  }

  /** The name is hashed, because it can be any text of the files. */
  private static Formula operation(Kind kind, String name, List<Formula> parts) {
    return Formula.of(kind, FieldValue.hidden(name).compared(), parts);
  }
}
