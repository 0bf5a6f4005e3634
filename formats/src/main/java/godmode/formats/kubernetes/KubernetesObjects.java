package godmode.formats.kubernetes;

import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.SourceFileKind;
import godmode.formats.helm.ExternalChart;
import java.util.List;

/**
 * The objects that are deployed together: those of one folder, or of one file where the files of a
 * folder are alternatives.
 *
 * @param unit path of the folder or file; {@code .} for the reviewed directory itself
 * @param environment the environment that they describe
 * @param objects in the order of files and documents, each once
 * @param absent charts that are released with them and are not in the repository
 * @param offered whether they come from a chart with its default values that the repository does
 *     not release
 */
public record KubernetesObjects(
    String unit,
    Environment environment,
    List<KubernetesObject> objects,
    List<ExternalChart> absent,
    boolean offered) {
  public KubernetesObjects {
    objects = List.copyOf(objects);
    absent = List.copyOf(absent);
  }

  /** Objects with which nothing else is released. */
  public KubernetesObjects(String unit, Environment environment, List<KubernetesObject> objects) {
    this(unit, environment, objects, List.of(), false);
  }

  /** The source of evidence about these objects. */
  public Evidence.Source source() {
    return new Evidence.Source(unit, SourceFileKind.CLUSTER, environment);
  }
}
