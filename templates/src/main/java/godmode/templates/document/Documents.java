package godmode.templates.document;

import godmode.core.review.Review;
import godmode.templates.chaos.ChaosFiles;
import godmode.templates.chaos.HealthCheckScript;
import godmode.templates.document.Document.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Renders the documents, decision records and experiment scripts of a session. */
public final class Documents {
  /** Where they live by default. */
  public static final String FOLDER = "docs/distributed";

  private final Review review;
  private final DocumentRequest request;
  private final Function<String, Optional<String>> existing;
  private final List<Document> documents = new ArrayList<>();

  private Documents(
      Review review, DocumentRequest request, Function<String, Optional<String>> existing) {
    this.review = review;
    this.request = request;
    this.existing = existing;
  }

  /**
   * The documents that were asked for and those that exist, in a fixed order.
   *
   * @param existing looks up the present text of a path
   */
  public static List<Document> of(
      Review review, DocumentRequest request, Function<String, Optional<String>> existing) {
    Documents all = new Documents(review, request, existing);
    all.kinds();
    all.decisions();
    all.experiments();
    return all.documents.stream().map(DocumentFormat::marked).toList();
  }

  /**
   * The documents that should be up to date: those that were asked for by their part, and those
   * that exist. A repository without any has none that is.
   */
  public static List<Document> committed(
      Review review, DocumentRequest request, Function<String, Optional<String>> existing) {
    boolean any =
        Arrays.stream(Kind.values())
            .anyMatch(
                kind -> existing.apply(path(review.system(), kind, request.folder())).isPresent());
    String chaos = place(request.folder()) + fileName(review.system()) + "-chaos";
    // A script of an older format may name other manifests than today's.
    boolean hasOlderScript =
        existing.apply(chaos + ".sh").filter(DocumentFormat::isOlder).isPresent();
    return of(review, any ? request.maintaining() : request, existing).stream()
        .filter(
            it ->
                !(hasOlderScript && it.path().startsWith(chaos + "/"))
                    || existing.apply(it.path()).isPresent())
        .toList();
  }

  private void kinds() {
    Map<Kind, Optional<String>> present = new LinkedHashMap<>();
    for (Kind kind : Kind.values()) {
      Optional<String> text = existing.apply(path(review.system(), kind, request.folder()));
      if (text.isPresent() || request.wants(kind)) {
        present.put(kind, text);
      }
    }
    present.forEach(
        (kind, text) ->
            documents.add(kind.render(review, request.folder(), present.keySet(), text)));
  }

  private void decisions() {
    for (DecisionRecords.Page page : DecisionRecords.of(review, request.folder())) {
      Optional<String> text = existing.apply(page.path());
      if (text.isPresent()
          || (request.wants(OptionalDocument.DECISIONS) && page.decision().isMade())) {
        documents.add(page.render(text));
      }
    }
  }

  /** The script names its manifests, so they are written together. */
  private void experiments() {
    String beside = place(request.folder()) + fileName(review.system());
    String check = beside + "-check.sh";
    if (request.wants(OptionalDocument.EXPERIMENTS) || existing.apply(check).isPresent()) {
      documents.add(new Document(check, HealthCheckScript.of(review)));
    }
    if (request.wants(OptionalDocument.EXPERIMENTS)
        || existing.apply(beside + "-chaos.sh").isPresent()) {
      for (ChaosFiles.File file : ChaosFiles.of(review, fileName(review.system()))) {
        documents.add(new Document(beside + file.suffix(), file.text()));
      }
    }
  }

  /** Where a document lives: {@code docs/distributed/shop-cap-analysis.md}. */
  public static String path(String system, Kind kind, String folder) {
    return place(folder) + fileName(system) + "-" + kind.word() + ".md";
  }

  /** The folder with a slash at its end; nothing for the reviewed directory itself. */
  static String place(String folder) {
    return folder.isEmpty() || folder.equals(".") ? "" : folder + "/";
  }

  /** A system's name as part of a file name: letters, digits, dots and hyphens. */
  public static String fileName(String system) {
    String plain =
        system
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^\\p{IsAlphabetic}\\p{IsDigit}._-]+", "-")
            .replaceAll("^[.-]+|[.-]+$", "");
    return plain.isEmpty() ? "system" : plain;
  }
}
