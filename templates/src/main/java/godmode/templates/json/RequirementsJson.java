package godmode.templates.json;

import godmode.core.design.DecisionOrigin;
import godmode.core.promise.Requirements;
import godmode.core.requirement.Requirement;
import godmode.core.review.Review;
import java.io.IOException;
import java.util.Locale;

/** The field {@code requirements} of the review document. */
final class RequirementsJson {
  private RequirementsJson() {}

  static void field(JsonWriter json, Review review) throws IOException {
    json.list(
        "requirements",
        () -> {
          for (Requirement requirement : Requirements.of(review)) {
            json.item(() -> requirement(json, requirement, review));
          }
        });
  }

  private static void requirement(JsonWriter json, Requirement it, Review review)
      throws IOException {
    json.text("kind", word(it.kind()));
    json.text("subject", it.subject());
    json.text("environment", it.environment().name());
    json.text("status", word(it.status()));
    json.text("need", it.need());
    json.text("have", it.have());
    if (it.change().isPresent()) {
      json.text("change", it.change().get().text());
    }
    json.text("path", it.path());
    json.text("source", word(DecisionOrigin.of(review.declared(), it.path())));
    FailuresJson.evidence(json, it.evidence());
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
