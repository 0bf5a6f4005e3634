package godmode.templates.failures;

import godmode.core.delivery.Delivery;
import godmode.core.delivery.DeliveryCause;
import godmode.core.delivery.Guarantee;
import godmode.core.delivery.Hazard;
import godmode.core.delivery.Judgment;
import godmode.core.dependency.MessagePath;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.SharedPhrases;
import godmode.templates.ValueFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Message paths with the same guarantee for the same reason, in a report for people.
 *
 * @param path such as {@code api → emails → mailer}, with a question mark for what was not found
 * @param reason the first cause, and what the judgment lacks
 * @param causes of the first path
 */
public record DeliveryRow(
    String path,
    Guarantee guarantee,
    String reason,
    Optional<SourceLocation> at,
    List<DeliveryCause> causes) {
  private static final int NAMES_MAX = 3;

  public DeliveryRow {
    causes = List.copyOf(causes);
  }

  /** Keeps the order, and folds paths that differ only in producers and channels. */
  public static List<DeliveryRow> of(List<Delivery> deliveries) {
    return deliveries.stream()
        .collect(
            Collectors.groupingBy(
                it -> List.of(it.path().consumer(), it.guarantee(), reason(it)),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(DeliveryRow::folded)
        .toList();
  }

  private static DeliveryRow folded(List<Delivery> alike) {
    Delivery first = alike.get(0);
    return new DeliveryRow(
        String.join(
            " → ",
            names(alike, MessagePath::producer),
            names(alike, MessagePath::channel),
            names(alike, MessagePath::consumer)),
        first.guarantee(),
        reason(first),
        first.evidence().stream().findFirst(),
        first.causes());
  }

  private static String names(List<Delivery> alike, Function<MessagePath, String> part) {
    List<String> names =
        alike.stream()
            .map(Delivery::path)
            .map(part)
            .map(it -> it.isEmpty() ? "?" : SharedPhrases.component(it))
            .distinct()
            .toList();
    return SharedPhrases.atMost(names, NAMES_MAX);
  }

  private static String reason(Delivery delivery) {
    Judgment whole = delivery.whole();
    List<String> clauses = new ArrayList<>();
    List<String> losses = whole.losses().stream().map(DeliveryCause::when).distinct().toList();
    if (!losses.isEmpty()) {
      clauses.add(
          "lost if "
              + losses.get(0)
              + (losses.size() == 1
                  ? ""
                  : ", and in " + ValueFormat.count(losses.size() - 1, "more case")));
    } else if (whole.idempotent()) {
      clauses.add("a repeat changes nothing");
    } else if (!whole.repeats().isEmpty()) {
      DeliveryCause repeat = whole.cause(Hazard.OUTLIVES_LEASE).orElse(whole.repeats().get(0));
      clauses.add(
          "repeated if "
              + repeat.when()
              + (delivery.harmOfRepeat().isPresent() ? ", which does harm" : ""));
    }
    if (delivery.guarantee() == Guarantee.UNKNOWN) {
      clauses.add("it is unknown " + whole.unknowns().get(0).what());
    }
    if (!delivery.notFound().isEmpty() && losses.isEmpty()) {
      clauses.add("judged without the " + String.join(" and the ", delivery.notFound()));
    }
    return String.join("; ", clauses);
  }

  /** A cause as a sentence, with its line and its change. */
  public static String sentence(DeliveryCause cause) {
    String opening =
        switch (cause.hazard().harm()) {
          case LOSS -> "Lost if ";
          case REPEAT -> "Repeated if ";
          case HARMFUL_REPEAT -> "A repeat does harm: ";
        };
    return opening
        + cause.when()
        + cause.at().map(at -> " (" + at + ")").orElse("")
        + ". "
        + cause.change()
        + ".";
  }

  /** Its reason with the line. */
  public String citedReason() {
    return reason + at.map(it -> " (" + it + ")").orElse("");
  }

  /** Each cause as a sentence. */
  public List<String> details() {
    return causes.stream().map(DeliveryRow::sentence).distinct().toList();
  }
}
