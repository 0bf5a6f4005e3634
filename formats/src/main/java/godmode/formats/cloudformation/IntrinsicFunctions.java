package godmode.formats.cloudformation;

import godmode.formats.hcl.EvaluationBudget;
import godmode.formats.hcl.Functions;
import godmode.formats.hcl.Span;
import godmode.formats.hcl.Value;
import godmode.formats.hcl.YamlValueConverter;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates values with intrinsic functions, in their long and short forms. */
final class IntrinsicFunctions {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w:.]++)}");

  private final TemplateInstance template;
  private final EvaluationBudget budget;

  IntrinsicFunctions(TemplateInstance template, EvaluationBudget budget) {
    this.template = template;
    this.budget = budget;
  }

  Value evaluate(ConfigNode node) {
    Span at = Span.at(node.place());
    return budget.nested(at, () -> evaluate(node, at));
  }

  private Value evaluate(ConfigNode node, Span at) {
    budget.spend(node.written().length() / 16);
    if (node.tag().matches("![A-Z]\\w*")) {
      return function(node.tag().substring(1), node.withTag(""), at);
    } else if (node.isSequence()) {
      return Value.list(
          at, node.items().stream().map(this::evaluate).filter(item -> !item.isNull()).toList());
    } else if (node.written().contains("{{resolve:")) {
      return Value.unknown(at, "it is a dynamic reference");
    } else if (!node.isMapping()) {
      return YamlValueConverter.value(node);
    }
    List<ConfigNode.Entry> all = node.entries();
    if (all.size() == 1 && isFunction(all.get(0))) {
      return function(all.get(0).key().replace("Fn::", ""), all.get(0).value(), at);
    }
    Map<String, Value> entries = new LinkedHashMap<>();
    all.forEach(entry -> entries.put(entry.key(), evaluate(entry.value())));
    return Value.map(at, entries);
  }

  private static boolean isFunction(ConfigNode.Entry entry) {
    return entry.key().startsWith("Fn::")
        || entry.key().equals("Ref")
        || (entry.key().equals("Condition") && entry.value().isScalar());
  }

  private Value function(String name, ConfigNode argument, Span at) {
    List<ConfigNode> nodes = argument.isSequence() ? argument.items() : List.of(argument);
    String first = nodes.isEmpty() ? "" : nodes.get(0).written();
    return switch (name) {
      case "Ref" -> template.reference(first, at);
      case "Condition" -> template.condition(first, at);
      case "GetAtt" ->
          attribute(String.join(".", nodes.stream().map(ConfigNode::written).toList()), at);
      case "If" -> nodes.size() == 3 ? choose(first, nodes, at) : malformed(name, at);
      case "Sub" -> nodes.isEmpty() ? malformed(name, at) : substitute(nodes);
      default -> apply(name, nodes.stream().map(this::evaluate).toList(), at);
    };
  }

  private static Value malformed(String name, Span at) {
    return Value.unknown(at, "Fn::" + name + " is not evaluated");
  }

  private Value apply(String name, List<Value> arguments, Span at) {
    return switch (name + "/" + Math.min(arguments.size(), 3)) {
      case "Equals/2" -> call("==", arguments, at);
      case "Not/1" -> call("!", arguments, at);
      case "And/1", "And/2", "And/3" -> call("&&", arguments, at);
      case "Or/1", "Or/2", "Or/3" -> call("||", arguments, at);
      case "Join/2" -> call("join", arguments, at);
      case "Select/2" -> call("element", List.of(arguments.get(1), arguments.get(0)), at);
      case "Split/2" -> split(arguments.get(0).partialText(), arguments.get(1));
      case "FindInMap/3" -> findInMap(arguments, at);
      default -> malformed(name, at).derivedFrom(arguments);
    };
  }

  private Value call(String function, List<Value> arguments, Span at) {
    return Functions.call(function, arguments, at, budget);
  }

  /** A list of unknown ids that was joined for a nested stack keeps its length. */
  Value split(String separator, Value text) {
    Span at = text.span();
    if (text.isList() || (!text.isKnown() && !text.partialText().contains(separator))) {
      return text;
    }
    Value parts =
        call("split", List.of(Value.of(at, separator), Value.of(at, text.partialText())), at);
    return Value.list(
        at,
        parts.items().stream()
            .map(Value::partialText)
            .map(
                part ->
                    part.contains(Value.GAP)
                        ? Value.unknown(at, text.reason()).derivedFrom(List.of(text))
                        : Value.of(at, part.strip()))
            .toList());
  }

  private Value findInMap(List<Value> arguments, Span at) {
    Value found = template.mappings(at);
    for (Value key : arguments.subList(0, 3)) {
      if (!key.isKnown()) {
        return key;
      }
      found = found.get(key.partialText(), at);
    }
    return found.isKnown() || arguments.size() == 3
        ? found
        : arguments.get(3).get("DefaultValue", at);
  }

  private Value attribute(String path, Span at) {
    int dot = path.indexOf('.');
    return dot < 0
        ? template.reference(path, at)
        : template.attribute(path.substring(0, dot), path.substring(dot + 1), at);
  }

  private Value choose(String condition, List<ConfigNode> nodes, Span at) {
    Value holds = template.condition(condition, at);
    return holds
        .flag()
        .map(yes -> evaluate(nodes.get(yes ? 1 : 2)))
        .orElseGet(
            () ->
                Value.unknown(at, holds.reason())
                    .derivedFrom(List.of(evaluate(nodes.get(1)), evaluate(nodes.get(2)))));
  }

  private Value substitute(List<ConfigNode> nodes) {
    Span at = Span.at(nodes.get(0).textPlace());
    Map<String, Value> own = nodes.size() > 1 ? evaluate(nodes.get(1)).entries() : Map.of();
    String text = nodes.get(0).written();
    List<Value> parts = new ArrayList<>();
    Matcher placeholder = PLACEHOLDER.matcher(text);
    int end = 0;
    while (placeholder.find()) {
      String name = placeholder.group(1);
      parts.add(Value.of(at, text.substring(end, placeholder.start())));
      parts.add(Optional.ofNullable(own.get(name)).orElseGet(() -> attribute(name, at)));
      end = placeholder.end();
    }
    parts.add(Value.of(at, text.substring(end)));
    Value joined = call("join", List.of(Value.of(at, ""), Value.list(at, parts)), at);
    return text.contains("{{resolve:") || !nodes.get(0).isScalar()
        ? Value.unknown(at, "it is a dynamic reference").derivedFrom(parts)
        : joined;
  }
}
