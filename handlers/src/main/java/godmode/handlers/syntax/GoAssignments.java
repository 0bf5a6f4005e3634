package godmode.handlers.syntax;

import godmode.handlers.tree.Expression;
import godmode.handlers.tree.Expression.Binary;
import godmode.handlers.tree.Expression.Member;
import godmode.handlers.tree.Expression.Name;
import godmode.handlers.tree.Expression.Opaque;
import godmode.handlers.tree.Expression.Operator;
import godmode.handlers.tree.Statement;
import godmode.handlers.tree.Statement.Assign;
import godmode.handlers.tree.Statement.Evaluate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates Go's assignments. Only the first result of a call is a value. */
record GoAssignments(GoExpressions expressions) {
  List<Statement> assign(Node node, List<Node> targets, String valueField, boolean declares) {
    List<Expression> values =
        node.field(valueField).stream()
            .flatMap(
                it -> it.type().equals("expression_list") ? it.children().stream() : Stream.of(it))
            .map(expressions::of)
            .toList();
    if (targets.isEmpty()) {
      return List.of(new Evaluate(new Opaque(values)));
    }
    Optional<Expression> type = node.field("type").flatMap(GoExpressions::type);
    List<Statement> assignments = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      Node targetNode = targets.get(i);
      Expression value = i < values.size() ? values.get(i) : Expression.UNKNOWN;
      Expression target =
          declares ? expressions.declare(targetNode.text()) : expressions.of(targetNode);
      if (node.hasToken("+=")) {
        value = new Binary(Operator.PLUS, target, value);
      } else if (!declares && !node.hasToken("=")) {
        value = new Opaque(List.of(value));
      }
      assignments.add(
          target instanceof Name || target instanceof Member
              ? new Assign(target, value, type, declares, node.line())
              : new Evaluate(new GoCollections(expressions).store(targetNode, value)));
    }
    return assignments;
  }

  static List<Node> targets(Node node) {
    return node.field("left").map(Node::children).orElse(List.of());
  }

  /** The variable that gets the last result of a call, which is the error if there is one. */
  static Optional<String> resultVariable(Node node) {
    List<Node> targets = node.field("left").map(Node::children).orElse(List.of());
    boolean isCall = node.field("right").filter(it -> it.text().contains("(")).isPresent();
    return isCall && !targets.isEmpty()
        ? Optional.of(targets.get(targets.size() - 1).text())
        : Optional.empty();
  }
}
