package godmode.core.design;

import godmode.core.fact.Attribute;
import godmode.core.fact.Facts;
import java.util.List;

/**
 * A function that the design record names.
 *
 * @param covers routes, listeners, schedules or entry points as reports name them, or services for
 *     all of their work
 * @param answers what people say that it needs
 * @param facts the parts of its promise, with their places in the record
 */
public record DeclaredFunction(
    String name, List<String> covers, FunctionPromise promise, DeclaredNeeds answers, Facts facts)
    implements RuleSubject {
  public static final String COVERS = "functions.*.covers";

  /**
   * If this word is the only item of {@code covers}, it removes the function from the design
   * record.
   */
  public static final String DROPPED = "none";

  public static final String BECAUSE = "functions.*.because";

  public static final Attribute<String> FIRST_COVERED = part("covers", String.class, COVERS + ".0");
  public static final Attribute<FunctionPromise.OnFailure> ON_FAILURE =
      part("on-failure", FunctionPromise.OnFailure.class, FunctionPromise.ON_FAILURE);
  public static final Attribute<FunctionPromise.WhenUnreachable> UNREACHABLE =
      part("unreachable", FunctionPromise.WhenUnreachable.class, FunctionPromise.UNREACHABLE);
  public static final Attribute<Boolean> MAY_LOSE =
      part("may-lose", Boolean.class, FunctionPromise.MAY_LOSE);
  public static final Attribute<Boolean> MAY_REPEAT =
      part("may-repeat", Boolean.class, FunctionPromise.MAY_REPEAT);

  static final List<Attribute<?>> PARTS =
      List.of(FIRST_COVERED, ON_FAILURE, UNREACHABLE, MAY_LOSE, MAY_REPEAT);

  public DeclaredFunction {
    covers = List.copyOf(covers);
  }

  /**
   * Creates the attribute for one part of a promise. It is observable, because a review does not
   * wait for it as it does for a decision.
   */
  private static <T> Attribute<T> part(String name, Class<T> type, String record) {
    return new Attribute<>(name, type, Attribute.Kind.OBSERVABLE, record, "");
  }

  /** Returns the functions of a design record, in its order. */
  public static List<DeclaredFunction> allOf(DeclaredValues declared) {
    return new DeclaredFactLookup(declared).functions();
  }

  @Override
  public String id() {
    return name;
  }

  @Override
  public String component() {
    return "";
  }
}
