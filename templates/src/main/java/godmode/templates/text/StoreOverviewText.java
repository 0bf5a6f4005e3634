package godmode.templates.text;

import godmode.core.design.Design;
import godmode.core.evidence.UnreadInput;
import godmode.core.function.UserFunction;
import godmode.core.function.UserFunctions;
import godmode.core.report.ReportRequest;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.core.role.StoreRole;
import godmode.core.vocabulary.SharedPhrases;
import godmode.templates.StoreProductAndUsers;
import godmode.templates.ValueFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The functions and the stores of one deployment, on one screen, for a person to confirm. */
public final class StoreOverviewText {
  private static final int STORES_SHOWN = 8;
  private static final int UNREAD_SHOWN = 3;

  private StoreOverviewText() {}

  public static String of(Review review, ReportRequest request) {
    WrappingTextBuilder page = WrappingTextBuilder.of(request);
    Design design = review.shownDesign();
    if (review.designs().size() > 1) {
      page.paragraph(page.ink()::strong, 2, "Deployment " + design.environment());
    }
    functions(UserFunctions.of(design), page);
    List<ReviewedStore> stores =
        ReviewedStore.all(List.of(design)).stream()
            .filter(it -> StoreRole.of(design, it.cluster()).isPresent())
            .toList();
    int name = width(stores, ReviewedStore::id, 24);
    int product = width(stores, it -> new StoreProductAndUsers(review, it).shortProduct(), 16);
    page.painted(
        page.ink()::faint, line(name, product, "store", "role", "product", "members", "used by"));
    for (ReviewedStore store : stores.subList(0, Math.min(STORES_SHOWN, stores.size()))) {
      StoreProductAndUsers it = new StoreProductAndUsers(review, store);
      String members = store.analysis().members().value().map(Object::toString).orElse("?");
      String start = line(name, product, store.id(), role(store), it.shortProduct(), members, "");
      page.line(start + users(it, page.columns() - WrappingTextBuilder.width(start)));
    }
    if (stores.size() > STORES_SHOWN) {
      List<String> rest = stores.stream().skip(STORES_SHOWN).map(ReviewedStore::id).toList();
      page.paragraph(2, "and " + SharedPhrases.some(rest, 8));
    }
    if (stores.isEmpty()) {
      page.paragraph(2, "No store was found.");
    }
    unread(review.topology().unread(), page);
    return page.toString();
  }

  private static void functions(List<UserFunction> functions, WrappingTextBuilder page) {
    if (functions.isEmpty()) {
      page.paragraph(2, "No entry point for users was found.").blank();
      return;
    }
    int name =
        Math.min(
            30,
            Math.max(
                8,
                functions.stream()
                    .mapToInt(it -> WrappingTextBuilder.width(it.name()))
                    .max()
                    .orElse(0)));
    page.painted(
        page.ink()::faint, "    " + WrappingTextBuilder.cell("function", name) + "  covers");
    for (int i = 0; i < functions.size(); i++) {
      String start =
          "  " + (i + 1) + " " + WrappingTextBuilder.cell(functions.get(i).name(), name) + "  ";
      page.line(
          start
              + fitting(
                  functions.get(i).covers(),
                  "entry point",
                  page.columns() - WrappingTextBuilder.width(start)));
    }
    page.blank();
  }

  /** A question mark stands for a guess. */
  private static String role(ReviewedStore store) {
    return StoreRole.of(store.design(), store.cluster()).orElseThrow()
        + (StoreRole.isCertain(store.design(), store.cluster()) ? "" : "?");
  }

  private static int width(
      List<ReviewedStore> stores, Function<ReviewedStore, String> text, int max) {
    return Math.min(
        max,
        Math.max(
            7, stores.stream().map(text).mapToInt(WrappingTextBuilder::width).max().orElse(0)));
  }

  private static String line(int name, int product, String... cells) {
    return "  "
        + WrappingTextBuilder.cell(cells[0], name)
        + "  "
        + WrappingTextBuilder.cell(cells[1], 7)
        + "  "
        + WrappingTextBuilder.cell(cells[2], product)
        + "  "
        + WrappingTextBuilder.cell(cells[3], 7)
        + "  "
        + cells[4];
  }

  private static String users(StoreProductAndUsers it, int room) {
    List<String> users =
        Stream.concat(it.users().stream(), it.dependents().stream()).sorted().toList();
    return fitting(users, "service", room);
  }

  /** As many names as fit, or else their number. */
  private static String fitting(List<String> names, String noun, int room) {
    for (int shown = names.size(); shown > 0; shown--) {
      String more = shown == names.size() ? "" : " +" + (names.size() - shown);
      String text = String.join(", ", names.subList(0, shown)) + more;
      if (WrappingTextBuilder.width(text) <= room) {
        return text;
      }
    }
    return WrappingTextBuilder.cell(
        names.isEmpty() ? "-" : ValueFormat.count(names.size(), noun), Math.max(1, room));
  }

  private static void unread(List<UnreadInput> unread, WrappingTextBuilder page) {
    if (unread.isEmpty()) {
      return;
    }
    String more =
        unread.size() > UNREAD_SHOWN
            ? " (" + UNREAD_SHOWN + " of " + unread.size() + "; --topology lists all)"
            : "";
    page.blank().painted(page.ink()::warn, "  Could not be read" + more + ":");
    for (UnreadInput it : unread.subList(0, Math.min(UNREAD_SHOWN, unread.size()))) {
      String place = "  " + WrappingTextBuilder.tail(it.at().toString(), page.columns() / 3) + "  ";
      page.line(
          place
              + WrappingTextBuilder.cell(
                  it.why(), page.columns() - WrappingTextBuilder.width(place)));
    }
  }
}
