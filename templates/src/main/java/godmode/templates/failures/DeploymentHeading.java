package godmode.templates.failures;

import godmode.core.assembly.evidence.Environment;
import godmode.core.assembly.evidence.Omission;
import godmode.core.facts.fact.Ground;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.core.judgment.review.Review;

/** The line that says which deployment a report describes, and how that is known. */
public final class DeploymentHeading {
  private DeploymentHeading() {}

  public static String of(Review review, Environment shown) {
    int others = review.designs().size() - 1;
    String name =
        review.system()
            + (others == 0 && shown.equals(Environment.DEFAULT) ? "" : ", deployment " + shown);
    if (review
        .topology()
        .deployment(shown)
        .filter(it -> it.isDeclared() || it.canBeStarted())
        .isEmpty()) {
      return name;
    }
    String heading =
        review
            .mainDeployment()
            .filter(it -> it.environment().equals(shown) && it.ground() != Ground.GUESSED)
            .map(
                main ->
                    main.deployedBy()
                        .map(at -> name + ", as deployed by " + at.file() + ":" + at.line())
                        .orElse(name))
            .orElse(
                name
                    + (isSelected(review)
                        ? ""
                        : ". Production is a guess: confirm it with godmode init"));
    return heading
        + (others == 0 ? "" : " (" + SharedPhrases.count(others, "other") + ": --env)")
        + unreadWorkflow(review, shown);
  }

  private static String unreadWorkflow(Review review, Environment shown) {
    return review.topology().deployment(shown).stream()
        .flatMap(it -> it.omissions().stream())
        .filter(it -> it.kind() == Omission.Kind.WORKFLOW)
        .findFirst()
        .filter(
            unused ->
                !isSelected(review)
                    && review
                        .mainDeployment()
                        .filter(
                            it -> it.environment().equals(shown) && it.ground() == Ground.GUESSED)
                        .isPresent())
        .map(
            it ->
                ". Not read: %s, which may deploy production (%s:%d)"
                    .formatted(it.name(), it.at().file(), it.at().line()))
        .orElse("");
  }

  /** Whether {@code --env} has left one of several deployments. */
  private static boolean isSelected(Review review) {
    return review.designs().size() == 1
        && review.topology().deployments().stream()
                .filter(it -> !Environment.CLUSTER_MODE.selects(it.environment()))
                .count()
            > 1;
  }
}
