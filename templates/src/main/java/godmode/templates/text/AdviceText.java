package godmode.templates.text;

import godmode.interview.advice.Recommendation;
import java.util.List;

/** Prints the recommendations, one per line. */
final class AdviceText {
  private AdviceText() {}

  static void print(List<Recommendation> all, WrappingTextBuilder page) {
    if (all.isEmpty()) {
      return;
    }
    page.blank().heading("Recommendations");
    all.forEach(it -> page.item("  -", 4, it.choice()));
  }
}
