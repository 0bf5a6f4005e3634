package godmode.templates.json;

import godmode.interview.advice.Recommendation;
import godmode.interview.advice.Recommendation.Rejected;
import java.io.IOException;
import java.util.List;

/** What is recommended, why, and what else was considered. */
final class RecommendationsJson {
  private RecommendationsJson() {}

  static void field(JsonWriter json, List<Recommendation> recommendations) throws IOException {
    json.list(
        "recommendations",
        () -> {
          for (Recommendation recommendation : recommendations) {
            json.item(() -> recommendation(json, recommendation));
          }
        });
  }

  private static void recommendation(JsonWriter json, Recommendation recommendation)
      throws IOException {
    json.text("id", recommendation.row());
    json.text("topic", recommendation.topic());
    json.text("subject", recommendation.subject());
    json.text("choice", recommendation.choice());
    json.text("because", recommendation.because());
    json.list(
        "rejected",
        () -> {
          for (Rejected alternative : recommendation.rejected()) {
            json.item(
                () -> {
                  json.text("choice", alternative.what());
                  json.text("because", alternative.why());
                });
          }
        });
    json.texts("sources", recommendation.sources());
  }
}
