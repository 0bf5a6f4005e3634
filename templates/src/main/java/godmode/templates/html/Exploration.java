package godmode.templates.html;

import godmode.core.evidence.Environment;
import godmode.core.failure.Fault;
import godmode.core.failure.FaultWords;
import godmode.core.report.ReportRequest;
import godmode.core.review.Fix;
import godmode.core.review.Review;
import godmode.core.risk.Risk;
import godmode.core.risk.SystemAnalysis;
import godmode.templates.ValueFormat;
import godmode.templates.failures.DeliveryRow;
import godmode.templates.failures.ShownSystem;
import godmode.templates.html.CitedLines.Cited;
import godmode.templates.html.NodeKeys.Named;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The risks, and what the page shows for everything that a reader can select. It only arranges the
 * results of {@link SystemAnalysis}.
 *
 * @param deployments the names of those that can be explored, the main one first
 * @param scenarios by the key of a box, one for each deployment that has it
 * @param presence by the key of a box, the positions of the deployments that have it
 */
public record Exploration(
    List<String> deployments,
    String risksTitle,
    List<RiskList> risks,
    String messagesTitle,
    List<DeliveryCard> deliveries,
    List<FaultCard> faults,
    Map<String, List<Scenario>> scenarios,
    Map<String, String> presence,
    List<String> notes,
    List<Cited> sources) {
  private static final int GREATEST = 3;

  /** Further deployments can be explored while all together have at most this many boxes. */
  private static final int BOXES_MAX = 600;

  /** The risks of one deployment; {@code summary} names the folded ones. */
  public record RiskList(List<RiskCard> greatest, String summary, List<RiskCard> folded) {}

  /** One risk; {@code node} has no key if it cannot be explored. */
  public record RiskCard(
      String kind,
      String mood,
      String message,
      Fix fix,
      Named node,
      int deployment,
      List<Cited> sources) {}

  /** Message paths of the first deployment that have the same guarantee. */
  public record DeliveryCard(DeliveryRow row, String mood, List<Cited> sources) {}

  /** A fault, with a scenario for each deployment that it can hit. */
  public record FaultCard(String key, String title, List<Scenario> scenarios) {}

  /** All deployments, first the one that every report shows. */
  static List<SystemAnalysis> analyses(Review review) {
    Environment shown = ShownSystem.of(review).analysis().environment();
    return SystemAnalysis.of(review).stream()
        .sorted(Comparator.comparing(it -> !it.environment().equals(shown)))
        .toList();
  }

  /** The first deployments, as many as keep the page small. */
  static List<SystemAnalysis> explorable(List<SystemAnalysis> all) {
    List<SystemAnalysis> explored = new ArrayList<>();
    int boxes = 0;
    for (SystemAnalysis analysis : all) {
      boxes += Diagram.components(analysis).size() + analysis.functions().size();
      if (!explored.isEmpty() && boxes > BOXES_MAX) {
        break;
      }
      explored.add(analysis);
    }
    return explored;
  }

  static Exploration of(
      Review review, List<SystemAnalysis> all, NodeKeys keys, ReportRequest request) {
    List<SystemAnalysis> explored = explorable(all);
    CitedLines lines = new CitedLines(request.sources());
    List<RiskList> risks = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      List<RiskCard> cards = new ArrayList<>();
      for (Risk risk : shownRisks(all.get(i), request)) {
        Named node = i < explored.size() ? keys.component(risk.component()) : Named.text("");
        cards.add(card(risk, node, i, lines));
      }
      if (!cards.isEmpty()) {
        risks.add(list(cards, i == 0, all.get(i).environment()));
      }
    }
    Map<String, List<Scenario>> scenarios = new HashMap<>();
    Map<Fault, List<Scenario>> faults = new EnumMap<>(Fault.class);
    Map<String, String> presence = new HashMap<>();
    List<String> notes = new ArrayList<>();
    for (int i = 0; i < explored.size(); i++) {
      SystemAnalysis analysis = explored.get(i);
      Scenarios its = new Scenarios(i, analysis, keys, lines);
      List<String> components = Diagram.components(analysis);
      Map<String, Scenario> byKey = new HashMap<>();
      components.forEach(id -> byKey.put(keys.component(id).key(), its.ofComponent(id)));
      Diagram.functions(analysis)
          .forEach(it -> byKey.put(keys.function(it).key(), its.ofFunction(it)));
      byKey.forEach(
          (key, it) -> scenarios.computeIfAbsent(key, unused -> new ArrayList<>()).add(it));
      for (Fault fault : components.isEmpty() ? List.<Fault>of() : analysis.faults()) {
        faults
            .computeIfAbsent(fault, unused -> new ArrayList<>())
            .add(its.ofFault(fault, components));
      }
      Set<String> present = new HashSet<>(byKey.keySet());
      review
          .topology()
          .of(analysis.environment())
          .components()
          .forEach(it -> present.add(keys.component(it.id()).key()));
      for (String key : present) {
        presence.merge(key, String.valueOf(i), (a, b) -> a + " " + b);
      }
      notes.addAll(analysis.notes());
    }
    if (explored.size() < all.size()) {
      notes.add(
          "To keep this page small, the effects in "
              + ValueFormat.count(all.size() - explored.size(), "further deployment")
              + " are left out. Select one with --env.");
    }
    List<DeliveryCard> deliveries =
        all.stream()
            .limit(1)
            .flatMap(it -> DeliveryRow.of(it.deliveries()).stream())
            .map(it -> card(it, lines))
            .toList();
    return new Exploration(
        explored.stream().map(it -> it.environment().name()).toList(),
        title(review, all, request),
        risks,
        all.size() < 2 ? "Messages" : "Messages in " + all.get(0).environment().name(),
        deliveries,
        faults.entrySet().stream()
            .map(
                it ->
                    new FaultCard(
                        "fault-" + it.getKey(), FaultWords.of(it.getKey()).title(), it.getValue()))
            .toList(),
        scenarios,
        presence,
        notes.stream().distinct().toList(),
        lines.all());
  }

  /** With {@code --since}, only the new ones. */
  private static List<Risk> shownRisks(SystemAnalysis analysis, ReportRequest request) {
    return request
        .changes()
        .map(
            it ->
                it.system().stream()
                    .filter(changes -> changes.environment().equals(analysis.environment()))
                    .flatMap(changes -> changes.newRisks().stream())
                    .toList())
        .orElseGet(analysis::risks);
  }

  private static String title(Review review, List<SystemAnalysis> all, ReportRequest request) {
    String risks = request.changes().isPresent() ? "New risks" : "Greatest risks";
    if (all.size() < 2) {
      return risks;
    }
    if (shownRisks(all.get(0), request).isEmpty()) {
      return risks + " in other deployments";
    }
    return risks
        + " in "
        + all.get(0).environment().name()
        + (review.mainDeployment().isPresent()
            ? ""
            : " (no deployment is known to be the main one)");
  }

  private static RiskList list(List<RiskCard> cards, boolean isFirst, Environment environment) {
    int open = isFirst ? Math.min(GREATEST, cards.size()) : 0;
    int folded = cards.size() - open;
    return new RiskList(
        cards.subList(0, open),
        isFirst
            ? ValueFormat.count(folded, "more risk")
            : ValueFormat.count(folded, "risk") + " in " + environment.name(),
        cards.subList(open, cards.size()));
  }

  private static RiskCard card(Risk risk, Named node, int deployment, CitedLines lines) {
    return new RiskCard(
        risk.kind().replace('-', ' '),
        risk.certain() ? "bad" : "warning",
        risk.message(),
        risk.fix(),
        node,
        deployment,
        lines.cite(risk.evidence()));
  }

  private static DeliveryCard card(DeliveryRow row, CitedLines lines) {
    String mood =
        switch (row.guarantee()) {
          case EFFECTIVELY_ONCE, AT_LEAST_ONCE -> "good";
          case AT_MOST_ONCE, NEITHER -> "bad";
          case UNKNOWN -> "open";
        };
    return new DeliveryCard(row, mood, lines.cite(row.at().stream().toList()));
  }

  /** What the card of a box shows. */
  public List<Scenario> scenariosOf(String key) {
    return scenarios.getOrDefault(key, List.of());
  }

  /** The positions of the deployments that have a box, separated by spaces. */
  public String deploymentsOf(String key) {
    return presence.getOrDefault(key, "");
  }
}
