package godmode.interview;

import godmode.core.design.Cluster;
import godmode.core.review.OpenDecision;
import java.util.List;

/** Asks for the decisions that a rule needs and that no other question covers. */
final class MissingFactQuestions {
  private MissingFactQuestions() {}

  static Question of(OpenDecision decision, QuestionContext sheet) {
    List<Cluster> clusters =
        sheet.context().clusters().stream()
            .filter(cluster -> decision.subjects().contains(cluster.id()))
            .toList();
    QuestionField field =
        sheet
            .field(decision.path(), decision.about(), decision.question())
            .of(AllowedAnswers.choices(decision.attribute()))
            .like(AllowedAnswers.example(decision.attribute()))
            .make();
    return sheet.question(
        decision.path(),
        QuestionTopic.OTHER,
        decision.question(),
        List.of(),
        sheet.brief(clusters),
        List.of(field));
  }
}
