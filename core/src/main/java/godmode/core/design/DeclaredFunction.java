package godmode.core.design;

import java.util.List;

/**
 * A function that the design record names.
 *
 * @param covers routes, listeners, schedules or entry points as reports name them, or services for
 *     all of their work
 */
public record DeclaredFunction(String name, List<String> covers, FunctionPromise promise) {
  public static final String COVERS = "functions.*.covers";
  public static final String BECAUSE = "functions.*.because";

  public DeclaredFunction {
    covers = List.copyOf(covers);
  }

  /** Those of a design record, in its order. */
  static List<DeclaredFunction> allOf(DeclaredValues declared) {
    return declared.keys("functions").stream()
        .map(
            name ->
                new DeclaredFunction(
                    name,
                    declared.list(DesignRecordKey.of(COVERS, name)),
                    FunctionPromise.of(declared, name)))
        .toList();
  }
}
