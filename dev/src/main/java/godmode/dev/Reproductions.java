package godmode.dev;

import godmode.reproduce.Experiment;
import godmode.reproduce.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * Tries rules with their fixes on real servers: {@code Reproductions TIMES THREADS FOLDER...}. Each
 * folder is a repository named {@code RULE.PRODUCT}. A line has the verdict, the rule, the server,
 * its version and the result.
 */
public final class Reproductions {
  private Reproductions() {}

  public static void main(String[] args)
      throws IOException, InterruptedException, ExecutionException {
    List<Experiment> experiments = new ArrayList<>();
    for (String folder : List.of(args).subList(2, args.length)) {
      List<Experiment> planned = plan(Path.of(folder));
      if (planned.isEmpty()) {
        throw new IllegalArgumentException(folder + " has no store for its rule");
      }
      experiments.addAll(planned);
    }
    Experiments.run(
        Collections.nCopies(Integer.parseInt(args[0]), experiments).stream()
            .flatMap(List::stream)
            .toList(),
        Integer.parseInt(args[1]),
        Reproductions::print);
  }

  static List<Experiment> plan(Path folder) throws IOException {
    String rule = folder.getFileName().toString().replaceFirst("\\..*", "");
    return Experiments.planner(folder).forRule(rule);
  }

  private static void print(Result result) {
    System.out.println(
        String.join(
            "\t",
            result.verdict().toString(),
            result.experiment().name(),
            // If no server was started, its name and version stay empty.
            result.server().map(it -> it.name() + "\t" + it.version()).orElse("\t"),
            result.reason()));
  }
}
