package godmode.templates.failures;

import godmode.core.assembly.evidence.Deployment;
import godmode.core.assembly.evidence.Environment;
import godmode.core.assembly.evidence.Omission;
import godmode.core.facts.fact.Ground;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.core.judgment.review.Review;
import java.util.List;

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
    return heading + (others == 0 ? "" : " (" + SharedPhrases.count(others, "other") + ": --env)");
  }

  /** The remote input that may be production, if only a guess has chosen the shown deployment. */
  public static List<Omission> unreadRivals(Review review, Environment shown) {
    return review
        .mainDeployment()
        .filter(
            it ->
                it.environment().equals(shown)
                    && it.ground() == Ground.GUESSED
                    && !isSelected(review))
        .flatMap(unused -> review.topology().deployment(shown))
        .map(Deployment::unreadRivals)
        .orElse(List.of());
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
