package godmode.formats.terraform;

import godmode.formats.hcl.Body;
import godmode.formats.hcl.Evaluator;
import godmode.formats.hcl.Evaluator.Element;
import godmode.formats.hcl.Expression;
import godmode.formats.hcl.Span;
import godmode.formats.hcl.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Evaluates the arguments and nested blocks of a resource. */
final class BlockEvaluator {
  private static final Set<String> META =
      Set.of("count", "for_each", "depends_on", "provider", "providers", "lifecycle");

  /** Blocks that run commands and are no part of the resource. */
  private static final Set<String> SKIPPED = Set.of("lifecycle", "provisioner", "connection");

  private BlockEvaluator() {}

  /** The arguments of a resource or module call, without Terraform's own. */
  static Map<String, Value> arguments(Body body, Evaluator evaluator) {
    List<Body.Attribute> attributes =
        body.attributes().stream().filter(one -> !META.contains(one.name())).toList();
    List<Body.Block> blocks =
        body.blocks().stream().filter(one -> !SKIPPED.contains(one.type())).toList();
    return evaluate(new Body(attributes, blocks), evaluator);
  }

  private static Map<String, Value> evaluate(Body body, Evaluator evaluator) {
    Map<String, Value> values = new LinkedHashMap<>();
    for (Body.Attribute attribute : body.attributes()) {
      values.put(attribute.name(), evaluator.evaluate(attribute.value()));
    }
    Map<String, List<Value>> nested = new LinkedHashMap<>();
    for (Body.Block block : body.blocks()) {
      boolean isDynamic = block.type().equals("dynamic");
      List<Value> same =
          nested.computeIfAbsent(
              isDynamic ? block.label(0) : block.type(), unused -> new ArrayList<>());
      same.addAll(isDynamic ? dynamic(block, evaluator) : List.of(value(block, evaluator)));
    }
    nested.forEach(
        (type, same) -> {
          if (!same.isEmpty()) {
            values.put(type, Value.list(same.get(0).span(), same));
          }
        });
    return values;
  }

  private static Value value(Body.Block block, Evaluator evaluator) {
    Span at = Span.at(block.at());
    return evaluator.budget().nested(at, () -> Value.map(at, evaluate(block.body(), evaluator)));
  }

  /** One unknown block stands for all, if the collection is unknown. */
  private static List<Value> dynamic(Body.Block block, Evaluator evaluator) {
    Span at = Span.at(block.at());
    List<Body.Block> content = block.body().blocks("content");
    Value collection =
        block.body().attribute("for_each").map(evaluator::evaluate).orElse(Value.nothing(at));
    String iterator =
        block.body().attribute("iterator").orElse(null) instanceof Expression.Variable variable
            ? variable.name()
            : Module.constant(block, "iterator").orElse(block.label(0));
    if (content.isEmpty()) {
      return List.of();
    }
    if (!collection.isKnown()) {
      Value any = value(content.get(0), evaluator.with(iterator, collection));
      return List.of(Value.unknown(at, collection.reason()).derivedFrom(List.of(collection, any)));
    }
    List<Value> blocks = new ArrayList<>();
    for (Element element : Evaluator.elements(collection)) {
      blocks.add(value(content.get(0), evaluator.with(iterator, each(element, at))));
    }
    return blocks;
  }

  /** The object with {@code key} and {@code value} that an iteration sees. */
  static Value each(Element element, Span at) {
    Map<String, Value> entries = new LinkedHashMap<>();
    entries.put("key", element.key());
    entries.put("value", element.value());
    return Value.map(at, entries);
  }
}
