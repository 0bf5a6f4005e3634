package godmode.formats.hcl;

import static godmode.formats.hcl.Arguments.require;
import static godmode.formats.hcl.Arguments.required;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Operators, and Terraform's functions on numbers, truth values and types. */
public final class Functions {
  /** Functions whose work does not grow with their arguments. */
  private static final Set<String> CONSTANT_TIME =
      Set.of("lookup", "element", "length", "one", "can", "coalesce", "coalescelist", "==", "!=");

  /** An operand that fails does not matter to these if another one decides, as in OpenTofu. */
  private static final Set<String> TOLERATE_ERRORS = Set.of("can", "&&", "||");

  private Functions() {}

  /** Calls a function or operator; the result is unknown if the function is not supported. */
  public static Value call(String name, List<Value> arguments, Span at, EvaluationBudget budget) {
    Arguments in = new Arguments(arguments, at, budget);
    if (!CONSTANT_TIME.contains(name)) {
      in.all().forEach(argument -> in.budget().spend(argument.weight() / 4));
    }
    if (!TOLERATE_ERRORS.contains(name) && in.all().stream().anyMatch(Functions::isError)) {
      return undetermined(in.at(), in.all());
    }
    try {
      return apply(name, in);
    } catch (Arguments.Unusable e) {
      return undetermined(in.at(), in.all());
    }
  }

  private static boolean isError(Value value) {
    return value.kind() == Value.Kind.ERROR;
  }

  /**
   * The result of an operation that its operands do not allow: unknown if a part of them is
   * unknown, and otherwise an error.
   */
  static Value undetermined(Span at, List<Value> operands) {
    return operands.stream()
        .filter(Functions::isError)
        .findFirst()
        .or(
            () ->
                operands.stream()
                    .filter(one -> !one.isFullyKnown())
                    .findFirst()
                    .map(one -> Value.unknown(at, one.reason())))
        .orElseGet(() -> Value.error(at, "an argument has the wrong type"))
        .derivedFrom(operands);
  }

  private static Value apply(String name, Arguments in) {
    return switch (name) {
      case "+" -> in.result(in.number(0) + in.number(1));
      case "-" -> in.result(in.number(0) - in.number(1));
      case "*" -> in.result(in.number(0) * in.number(1));
      case "/" -> in.result(in.number(0) / in.number(1));
      case "%" -> in.result(in.number(0) % in.number(1));
      case "<" -> in.result(in.number(0) < in.number(1));
      case ">" -> in.result(in.number(0) > in.number(1));
      case "<=" -> in.result(in.number(0) <= in.number(1));
      case ">=" -> in.result(in.number(0) >= in.number(1));
      case "==" -> in.result(isEqual(in));
      case "!=" -> in.result(!isEqual(in));
      case "negate" -> in.result(-in.number(0));
      case "!" -> in.result(!required(in.get(0).flag()));
      case "&&" -> in.result(!any(in.all(), false));
      case "||" -> in.result(any(in.all(), true));
      case "alltrue" -> in.result(!any(in.list(0), false));
      case "anytrue" -> in.result(any(in.list(0), true));
      case "abs" -> in.result(Math.abs(in.number(0)));
      case "ceil" -> in.result(Math.ceil(in.number(0)));
      case "floor" -> in.result(Math.floor(in.number(0)));
      case "signum" -> in.result(Math.signum(in.number(0)));
      case "pow" -> in.result(Math.pow(in.number(0), in.number(1)));
      case "min" -> required(in.all().stream().min(byNumber(in)));
      case "max" -> required(in.all().stream().max(byNumber(in)));
      case "sum" -> in.result(in.list(0).stream().mapToDouble(Functions::number).sum());
      case "tonumber" -> in.get(0).isNull() ? in.get(0) : in.result(in.number(0));
      case "tobool" -> in.get(0).isNull() ? in.get(0) : in.result(required(in.get(0).flag()));
      case "tostring" -> in.get(0).isNull() ? in.get(0) : in.result(in.text(0));
      case "tomap", "nonsensitive" -> in.get(0);
      case "sensitive" -> Value.unknown(in.at(), "it is sensitive").derivedFrom(in.all());
      case "can" -> can(in);
      case "coalesce" -> coalesce(in);
      case "jsonencode", "yamlencode" -> Value.encoded(in.at(), in.get(0));
      case "jsondecode", "yamldecode" -> required(YamlValueConverter.decode(in.get(0)));
      default ->
          CollectionFunctions.apply(name, in)
              .or(() -> TextFunctions.apply(name, in))
              .orElseGet(
                  () -> Value.unknown(in.at(), name + "() is not evaluated").derivedFrom(in.all()));
    };
  }

  private static double number(Value value) {
    return required(value.number());
  }

  private static Comparator<Value> byNumber(Arguments in) {
    in.number(0);
    return Comparator.comparingDouble(Functions::number);
  }

  /** One operand can decide, although others are unknown. */
  private static boolean any(List<Value> operands, boolean wanted) {
    boolean found = operands.stream().anyMatch(one -> one.flag().equals(Optional.of(wanted)));
    require(found || operands.stream().allMatch(one -> one.flag().isPresent()));
    return found;
  }

  /** Scalars are compared as text, because variables are not converted to their declared types. */
  private static boolean isEqual(Arguments in) {
    Value left = in.get(0);
    Value right = in.get(1);
    boolean testsAbsence = left.isNull() || right.isNull() || isEmpty(left) || isEmpty(right);
    if (testsAbsence && (exists(left) || exists(right))) {
      return false;
    }
    require(left.isKnown() && right.isKnown());
    if (left.isNull() || right.isNull()) {
      return left.isNull() && right.isNull();
    }
    if (left.items().size() != right.items().size()
        || left.entries().size() != right.entries().size()) {
      return false;
    }
    in.budget().spend((left.weight() + right.weight()) / 4);
    return identity(left).equals(identity(right));
  }

  private static boolean isEmpty(Value value) {
    return value.text().filter(String::isEmpty).isPresent();
  }

  /** Whether an unknown value is an attribute of a resource or has some known text. */
  static boolean exists(Value value) {
    return !value.isKnown() && (value.isOfResource() || !value.partialText().equals(Value.GAP));
  }

  /** A text that is equal for equal values; ends the call if a part of the value is unknown. */
  static String identity(Value value) {
    require(value.isFullyKnown());
    return value.text().orElseGet(value::toString);
  }

  private static Value can(Arguments in) {
    require(in.get(0).kind() != Value.Kind.UNKNOWN);
    return in.result(in.get(0).isKnown());
  }

  private static Value coalesce(Arguments in) {
    return required(in.all().stream().filter(one -> !one.isNull() && !isEmpty(one)).findFirst());
  }
}
