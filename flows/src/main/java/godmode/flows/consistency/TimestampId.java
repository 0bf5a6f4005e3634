package godmode.flows.consistency;

import godmode.code.libraries.LibraryNames;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.flows.TracedMethod;
import java.util.List;
import java.util.Optional;

/**
 * Finds IDs made of a timestamp and a few random digits, which eventually collide across instances.
 */
final class TimestampId {
  private static final LibraryNames NAMES = WallClockDetector.NAMES;

  /** This many distinct IDs per second are enough. */
  private static final double PER_SECOND_MAX = 1e7;

  private static final double UNKNOWN = Double.POSITIVE_INFINITY;

  private TimestampId() {}

  /** The clock reading in a method that generates IDs for others. */
  static Optional<AstNode> in(TracedMethod method) {
    List<AstNode> clocks = method.all(WallClockDetector::isClock);
    boolean makes =
        NAMES.matches("making", method.method().name())
            && method.method().result().matches("String|[lL]ong");
    boolean used = makes && clocks.size() == 1 && !method.callers().isEmpty();
    return used && isScarce(method.body()) ? Optional.of(clocks.get(0)) : Optional.empty();
  }

  /**
   * Whether an expression builds such an ID. In {@code shop + "-" + now}, other instances have
   * another shop.
   */
  static boolean is(AstNode value) {
    return value.any(WallClockDetector::isClock)
        && isScarce(value)
        && value.all(code -> code.is(Kind.BINARY, Kind.TEXT)).stream()
            .flatMap(joined -> joined.parts().stream())
            .noneMatch(
                part -> part.text().matches(part.is(Kind.NAME) ? ".*[a-z].*" : "get(?!Time).*"));
  }

  private static boolean isScarce(AstNode code) {
    boolean millis =
        code.any(part -> part.text().matches("currentTimeMillis|toEpochMilli|getTime|.*SSS.*"));
    return (millis ? 1000 : 1) * chances(code) < PER_SECOND_MAX
        && !code.any(part -> NAMES.matches("apart", part.text() + " " + part.type()));
  }

  /** The number of random values that a node can produce; infinite if it is unknown. */
  private static double chances(AstNode code) {
    if (code.is(Kind.BINARY, "*") && code.any(part -> part.calls("random", 0))) {
      return Math.min(number(code.part(0)), number(code.part(1)));
    }
    double all = code.parts().stream().mapToDouble(TimestampId::chances).reduce(1, (a, b) -> a * b);
    if (code.is(Kind.LOOP) && all > 1) {
      Optional<AstNode> until = code.condition().filter(condition -> condition.is(Kind.BINARY));
      return Math.pow(all, until.map(end -> number(end.last())).orElse(UNKNOWN));
    }
    if (!code.is(Kind.CALL)) {
      return all;
    }
    return switch (code.text()) {
      case "nextInt", "nextLong", "randomInt" -> all * number(code.last());
      case "randomNumbers", "randomNumeric" -> all * Math.pow(10, number(code.last()));
      default -> code.isOwnCall() || code.text().matches("(?i).*(rand|next).*") ? UNKNOWN : all;
    };
  }

  private static double number(AstNode code) {
    return code.is(Kind.LITERAL) && code.text().matches("\\d{1,9}")
        ? Double.parseDouble(code.text())
        : UNKNOWN;
  }
}
