package godmode.engine.agent;

import godmode.core.analysis.function.Grid;
import godmode.core.analysis.function.UserFunction;
import godmode.core.analysis.function.UserFunctions;
import godmode.core.analysis.pair.Pair;
import godmode.core.analysis.pair.Pairs;
import godmode.core.judgment.review.Review;
import godmode.templates.page.PagePreview;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the names in an agent's answer, because a misspelled one would silently have no effect.
 */
record KnownNames(Review review) {

  Optional<String> problem(CitedAnswer answer) {
    if (review.designs().isEmpty()) {
      return Optional.of("no system was found; review the directory that deploys it");
    }
    return switch (answer.subject()) {
      case CELL -> function(answer.name(1)).or(() -> component(answer.name(3)));
      case PAIR -> pair(answer);
      case LINE -> line(answer);
    };
  }

  private Optional<String> function(String name) {
    return unknown(
            "function",
            name,
            UserFunctions.of(review.shownDesign()).stream().map(UserFunction::name).toList())
        .map(it -> it + ", or list its entry points or services under 'covers'");
  }

  private Optional<String> component(String name) {
    return unknown("component", name, Grid.of(review.shownDesign()).components());
  }

  private Optional<String> pair(CitedAnswer answer) {
    List<String> copies =
        review.shownDesign().pairs().stream()
            .filter(it -> it.id().equals(answer.name(1)))
            .flatMap(it -> it.between().stream())
            .toList();
    if (copies.size() > 2) {
      return Optional.of(
          "a pair has two copies; name two components under 'between', or one store for its replicas");
    }
    Optional<Pair> pair = Pairs.of(review.shownDesign()).between(copies);
    if (pair.flatMap(Pair::entry).filter(it -> !it.id().equals(answer.name(1))).isPresent()) {
      return Optional.of(
          "these copies are the pair '" + pair.orElseThrow().name() + "'; answer under that name");
    }
    boolean isProposed = pair.filter(it -> it.copies().kind() != Pair.Kind.ADDED).isPresent();
    return Stream.concat(
            isProposed ? Stream.<String>empty() : copies.stream(), answer.text("through").stream())
        .flatMap(it -> component(it).stream())
        .findFirst()
        .map(it -> it + " under 'between' and 'through'");
  }

  private Optional<String> line(CitedAnswer answer) {
    if (!answer.text("struck").equals(Optional.of("true"))) {
      return Optional.of(
          "write 'struck: true' to strike the line, or 'cites: none' to show it again");
    }
    String id = answer.name(2);
    List<PagePreview.Entry> lines = PagePreview.of(review).entries();
    if (lines.stream().anyMatch(it -> it.id().equals(id) && !it.isStruck())) {
      return Optional.of(
          "an agent cannot strike this line; answer the cell or the pair behind it, or tell a person");
    }
    return unknown("line", id, lines.stream().map(PagePreview.Entry::id).distinct().toList());
  }

  private static Optional<String> unknown(String kind, String name, List<String> names) {
    return names.contains(name)
        ? Optional.empty()
        : Optional.of(
            "there is no "
                + kind
                + " '"
                + name
                + "'; use one of "
                + names.stream().map(it -> "'" + it + "'").collect(Collectors.joining(", ")));
  }
}
