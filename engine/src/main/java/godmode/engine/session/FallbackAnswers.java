package godmode.engine.session;

import godmode.core.review.Review;
import godmode.core.review.RunNotice;
import godmode.engine.UserError;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.Questionnaire;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Supplies a question's safe value when the user answers that it is unknown. */
final class FallbackAnswers {
  private FallbackAnswers() {}

  /** The safe values for those of the paths that are asked now. */
  static Map<String, String> of(Review review, Map<String, String> notKnown) {
    Map<String, String> safe = new LinkedHashMap<>();
    for (Question question : Questionnaire.open(review, path -> false)) {
      for (String path : notKnown.keySet()) {
        question
            .field(path)
            .map(QuestionField::safe)
            .filter(text -> !text.isEmpty())
            .ifPresent(text -> safe.put(path, text));
      }
    }
    return safe;
  }

  /**
   * Notices for the paths without an assumption. Declared values were already known.
   *
   * @throws UserError where a question has no safe value
   */
  static List<RunNotice> rest(Review review, Map<String, String> notKnown) {
    List<RunNotice> notices = new ArrayList<>();
    List<Question> open = Questionnaire.open(review, path -> false);
    notKnown.forEach(
        (path, given) -> {
          Optional<QuestionField> field =
              open.stream().flatMap(q -> q.field(path).stream()).findFirst();
          if (field.filter(QuestionField::isNeeded).isPresent()) {
            throw new UserError(
                given + " has no safe value to assume; write an answer, or leave it out");
          }
          if (field.isEmpty() && !review.declared().has(path)) {
            notices.add(
                new RunNotice(given + " is not asked here, so nothing was assumed for it", false));
          }
        });
    return notices;
  }
}
