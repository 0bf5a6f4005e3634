package godmode.templates.text;

import godmode.core.evidence.UnreadInput;
import godmode.core.report.ReportRequest;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.core.vocabulary.SharedPhrases;
import godmode.templates.StoreProductAndUsers;
import godmode.templates.ValueFormat;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The stores of a system with their members and users, on one screen, for a person to confirm. */
public final class StoreOverviewText {
  private static final int STORES_SHOWN = 11;
  private static final int UNREAD_SHOWN = 3;

  private StoreOverviewText() {}

  public static String of(Review review, ReportRequest request) {
    WrappingTextBuilder page = WrappingTextBuilder.of(request);
    List<ReviewedStore> stores =
        ReviewedStore.all(review.designs()).stream()
            .sorted(Comparator.comparing(it -> !it.isInScope()))
            .toList();
    int name = width(stores, ReviewedStore::id, 24);
    int product = width(stores, it -> new StoreProductAndUsers(review, it).shortProduct(), 16);
    page.painted(page.ink()::faint, line(name, product, "store", "product", "members", "used by"));
    for (ReviewedStore store : stores.subList(0, Math.min(STORES_SHOWN, stores.size()))) {
      StoreProductAndUsers it = new StoreProductAndUsers(review, store);
      String members = store.analysis().members().value().map(Object::toString).orElse("?");
      String start = line(name, product, store.id(), it.shortProduct(), members, "");
      page.line(start + users(store, it, page.columns() - WrappingTextBuilder.width(start)));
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
        + WrappingTextBuilder.cell(cells[1], product)
        + "  "
        + WrappingTextBuilder.cell(cells[2], 7)
        + "  "
        + cells[3];
  }

  /** As many names as fit. */
  private static String users(ReviewedStore store, StoreProductAndUsers it, int room) {
    List<String> users =
        Stream.concat(it.users().stream(), it.dependents().stream()).sorted().toList();
    String note = store.isInScope() ? "" : "(only in " + store.design().environment() + ") ";
    for (int shown = users.size(); shown > 0; shown--) {
      String more = shown == users.size() ? "" : " +" + (users.size() - shown);
      String text = note + String.join(", ", users.subList(0, shown)) + more;
      if (WrappingTextBuilder.width(text) <= room) {
        return text;
      }
    }
    return WrappingTextBuilder.cell(
        note + (users.isEmpty() ? "-" : ValueFormat.count(users.size(), "service")),
        Math.max(1, room));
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
