package godmode.engine.operation;

import godmode.engine.operation.Problem.Code;
import java.util.Collection;
import java.util.List;

/** Rejects a request because of a problem that the caller can correct. */
public final class Refused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public Refused(Problem problem) {
    super(problem.message());
    this.problem = problem;
  }

  /** Rejects the value of a field, and lists the allowed values. */
  static Refused value(String field, String message, Collection<String> allowed) {
    return new Refused(new Problem(Code.INVALID_VALUE, field, message, List.copyOf(allowed)));
  }

  /** Rejects a request for a problem that has no list of allowed values. */
  static Refused of(Code code, String field, String message) {
    return new Refused(new Problem(code, field, message, List.of()));
  }

  /** What is wrong. */
  public Problem problem() {
    return problem;
  }
}
