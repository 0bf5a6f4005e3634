package godmode.templates.text;

import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.UnreadInput;
import godmode.core.function.UserFunction;
import godmode.core.function.UserFunctions;
import godmode.core.report.ReportRequest;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.core.role.StoreRole;
import godmode.core.vocabulary.DeclaredStoreRole;
import godmode.core.vocabulary.SharedPhrases;
import godmode.templates.StoreProductAndUsers;
import godmode.templates.ValueFormat;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The functions and the stores of one deployment, on one screen, for a person to confirm. */
public final class StoreOverviewText {
  private static final int STORES_SHOWN = 8;
  private static final int UNREAD_SHOWN = 3;

  private StoreOverviewText() {}

  public static String of(Review review, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    Design design = review.shownDesign();
    if (review.designs().size() > 1) {
      text.paragraph(text.ink()::strong, 2, "Deployment " + design.environment());
    }
    functions(UserFunctions.of(design), text);
    List<ReviewedStore> stores =
        ReviewedStore.all(List.of(design)).stream()
            .filter(it -> StoreRole.of(design, it.cluster()).isPresent())
            .toList();
    int name = width(stores, ReviewedStore::id, 24);
    int product = width(stores, it -> new StoreProductAndUsers(review, it).shortProduct(), 16);
    int role = width(stores, StoreOverviewText::role, 13);
    text.painted(
        text.ink()::faint,
        line(name, role, product, "store", "role", "product", "members", "used by"));
    for (ReviewedStore store : stores.subList(0, Math.min(STORES_SHOWN, stores.size()))) {
      StoreProductAndUsers it = new StoreProductAndUsers(review, store);
      String members = store.analysis().members().value().map(Object::toString).orElse("?");
      String start =
          line(name, role, product, store.id(), role(store), it.shortProduct(), members, "");
      text.line(start + users(it, text.columns() - WrappingTextBuilder.width(start)));
    }
    if (stores.size() > STORES_SHOWN) {
      List<String> rest = stores.stream().skip(STORES_SHOWN).map(ReviewedStore::id).toList();
      text.paragraph(2, "and " + SharedPhrases.some(rest, 8));
    }
    if (stores.isEmpty()) {
      text.paragraph(2, "No store was found.");
    }
    return text.toString();
  }

  /** What could not be read in the files of the deployment; empty if there is nothing. */
  public static String unread(Review review, ReportRequest request) {
    WrappingTextBuilder text = WrappingTextBuilder.of(request);
    Design design = review.shownDesign();
    unread(
        review.topology().unread().stream()
            .filter(
                it ->
                    !it.isLeftOut() && !review.topology().isForeign(it.at(), design.environment()))
            .toList(),
        text);
    return text.toString();
  }

  private static void functions(List<UserFunction> functions, WrappingTextBuilder text) {
    if (functions.isEmpty()) {
      text.paragraph(2, "No entry point for users was found.").blank();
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
    text.painted(
        text.ink()::faint, "    " + WrappingTextBuilder.cell("function", name) + "  covers");
    for (int i = 0; i < functions.size(); i++) {
      String start = "  " + (i + 1) + " " + WrappingTextBuilder.cell(functions.get(i).name(), name);
      int column = WrappingTextBuilder.width(start) + 2;
      List<String> covers = functions.get(i).covers();
      text.item(
          start,
          column,
          fitting(covers, text.columns() - column).orElseGet(() -> first(covers, 1)));
    }
    text.blank();
  }

  /** A question mark stands for a guess. */
  private static String role(ReviewedStore store) {
    StoreRole role = StoreRole.of(store.design(), store.cluster()).orElseThrow();
    boolean isIndex = role == StoreRole.CACHE && store.cluster().type() == ComponentType.SEARCH;
    return (isIndex ? DeclaredStoreRole.INDEX.toString() : role.toString())
        + (StoreRole.isCertain(store.design(), store.cluster()) ? "" : "?");
  }

  private static int width(
      List<ReviewedStore> stores, Function<ReviewedStore, String> text, int max) {
    return Math.min(
        max,
        Math.max(
            7, stores.stream().map(text).mapToInt(WrappingTextBuilder::width).max().orElse(0)));
  }

  private static String line(int name, int role, int product, String... cells) {
    return "  "
        + WrappingTextBuilder.cell(cells[0], name)
        + "  "
        + WrappingTextBuilder.cell(cells[1], role)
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
    return fitting(users, room)
        .orElseGet(
            () ->
                WrappingTextBuilder.cell(
                    users.isEmpty() ? "-" : ValueFormat.count(users.size(), "service"),
                    Math.max(1, room)));
  }

  /** As many names as fit; empty if not even one does. */
  private static Optional<String> fitting(List<String> names, int room) {
    return IntStream.iterate(names.size(), shown -> shown > 0, shown -> shown - 1)
        .mapToObj(shown -> first(names, shown))
        .filter(text -> WrappingTextBuilder.width(text) <= room)
        .findFirst();
  }

  private static String first(List<String> names, int shown) {
    return shown >= names.size()
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, shown)) + " +" + (names.size() - shown);
  }

  /** Each reason once, and first those that may hide a component. */
  private static void unread(List<UnreadInput> unread, WrappingTextBuilder text) {
    if (unread.isEmpty()) {
      return;
    }
    Collection<List<UnreadInput>> byReason =
        unread.stream()
            .sorted(Comparator.comparing(UnreadInput::isDetail))
            .collect(
                Collectors.groupingBy(UnreadInput::why, LinkedHashMap::new, Collectors.toList()))
            .values();
    String more = byReason.size() > UNREAD_SHOWN ? " (--topology lists all)" : "";
    text.blank().painted(text.ink()::warn, "  Could not be read" + more + ":");
    for (List<UnreadInput> equal : byReason.stream().limit(UNREAD_SHOWN).toList()) {
      String others =
          equal.size() > 1 ? " and " + ValueFormat.count(equal.size() - 1, "other place") : "";
      text.item("  -", 4, equal.get(0).at() + others + ": " + equal.get(0).why());
    }
  }
}
