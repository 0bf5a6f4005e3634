package godmode.templates.html;

import godmode.core.analysis.failure.Fault;
import godmode.core.analysis.failure.FaultWords;
import godmode.core.assembly.evidence.Environment;
import godmode.core.facts.fact.Ground;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.review.Finding;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.risk.Risk;
import godmode.core.judgment.risk.SystemAnalysis;
import godmode.templates.ValueFormat;
import godmode.templates.failures.ChangeReport;
import godmode.templates.failures.DeliveryRow;
import godmode.templates.failures.RiskRow;
import godmode.templates.failures.ShownSystem;
import godmode.templates.html.CitedLines.Cited;
import godmode.templates.html.NodeKeys.Named;
import godmode.templates.overview.Overview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The interactive part of the HTML page: the risks, and the scenario that the page shows for each
 * box or fault that a reader selects. It only arranges the results of {@link SystemAnalysis}. A
 * "mood" is the style of a card, such as {@code good} or {@code bad}.
 *
 * @param deployments the names of those that can be explored, the main one first
 * @param risks one list for each deployment that has risks
 * @param deliveries the delivery guarantees of the main deployment's messages
 * @param faults the faults that a reader can select
 * @param scenarios by the key of a box, one for each deployment that has it
 * @param presence by the key of a box, the indexes of the deployments that have it, separated by
 *     spaces
 * @param notes sentences about the limits of the analysis
 * @param sources the source lines that the cards link to
 */
public record Exploration(
    Overview overview,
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

  /** How many risks of the main deployment are shown unfolded. */
  private static final int UNFOLDED_RISKS_MAX = 3;

  /** Further deployments can be explored while all together have at most this many boxes. */
  private static final int BOXES_MAX = 600;

  /**
   * The risks of one deployment; {@code summary} names the folded ones. The {@code covered} ones
   * have no entry but the cards of their findings.
   */
  public record RiskList(
      List<RiskCard> greatest, String summary, List<RiskCard> folded, List<RiskCard> covered) {}

  /**
   * One risk.
   *
   * @param kind the category of the risk, in words
   * @param node the affected component; it has no key if it cannot be explored
   * @param deployment the index of the risk's deployment
   * @param sources the source lines that show the risk
   * @param findings the cards of the findings that have its cause
   */
  public record RiskCard(
      String kind,
      String mood,
      RiskRow row,
      Named node,
      int deployment,
      List<Cited> sources,
      List<FindingCard> findings) {}

  /** Message paths of the first deployment that have the same guarantee. */
  public record DeliveryCard(DeliveryRow row, String mood, List<Cited> sources) {}

  /** A fault, with a scenario for each deployment that it can hit. */
  public record FaultCard(String key, String title, List<Scenario> scenarios) {}

  /** All deployments, first the one that every report shows. */
  static List<SystemAnalysis> analyses(Review review) {
    Environment shown = review.mainDesign().environment();
    return SystemAnalysis.of(review).stream()
        .sorted(Comparator.comparing(it -> !it.environment().equals(shown)))
        .toList();
  }

  /** The first deployments, as many as keep the page small. */
  static List<SystemAnalysis> explorable(List<SystemAnalysis> allDeployments) {
    List<SystemAnalysis> explored = new ArrayList<>();
    int boxCount = 0;
    for (SystemAnalysis analysis : allDeployments) {
      boxCount += Diagram.components(analysis).size() + analysis.functions().size();
      // The first deployment is always included, however large it is.
      if (!explored.isEmpty() && boxCount > BOXES_MAX) {
        break;
      }
      explored.add(analysis);
    }
    return explored;
  }

  static Exploration of(
      Review review,
      List<SystemAnalysis> allDeployments,
      NodeKeys keys,
      List<FindingCard> findings,
      ChangeReport changes,
      ReportRequest request) {
    List<SystemAnalysis> explored = explorable(allDeployments);
    CitedLines citedLines = new CitedLines(request.sources());
    List<RiskList> risks = new ArrayList<>();
    List<Finding> printed =
        findings.stream().flatMap(it -> it.group().findings().stream()).toList();
    List<List<RiskRow>> shownRisks =
        allDeployments.stream()
            .map(it -> changes.rowsOf(shownRisks(it, request), printed))
            .toList();
    for (int i = 0; i < allDeployments.size(); i++) {
      List<RiskCard> cards = new ArrayList<>();
      for (RiskRow row : shownRisks.get(i)) {
        // Only an explorable deployment has boxes to which its risks can link.
        Named node = i < explored.size() ? keys.component(row.risk().component()) : Named.text("");
        cards.add(card(row, node, i, findings, citedLines));
      }
      if (!cards.isEmpty()) {
        risks.add(riskList(cards, /* isFirst= */ i == 0, allDeployments.get(i).environment()));
      }
    }
    Map<String, List<Scenario>> scenarios = new HashMap<>();
    Map<Fault, List<Scenario>> faults = new EnumMap<>(Fault.class);
    Map<String, String> presence = new HashMap<>();
    List<String> notes = new ArrayList<>();
    for (int i = 0; i < explored.size(); i++) {
      SystemAnalysis analysis = explored.get(i);
      Scenarios scenarioBuilder = new Scenarios(i, analysis, keys, citedLines);
      List<String> components = Diagram.components(analysis);
      Map<String, Scenario> scenariosByKey = new HashMap<>();
      components.forEach(
          id -> scenariosByKey.put(keys.component(id).key(), scenarioBuilder.ofComponent(id)));
      Diagram.functions(analysis)
          .forEach(
              it -> scenariosByKey.put(keys.function(it).key(), scenarioBuilder.ofFunction(it)));
      scenariosByKey.forEach(
          (key, scenario) ->
              scenarios.computeIfAbsent(key, unused -> new ArrayList<>()).add(scenario));
      // A deployment without components has nothing that a fault could hit.
      for (Fault fault : components.isEmpty() ? List.<Fault>of() : analysis.faults()) {
        faults
            .computeIfAbsent(fault, unused -> new ArrayList<>())
            .add(scenarioBuilder.ofFault(fault, components));
      }
      Set<String> presentKeys = new HashSet<>(scenariosByKey.keySet());
      review
          .topology()
          .of(analysis.environment())
          .components()
          .forEach(it -> presentKeys.add(keys.component(it.id()).key()));
      for (String key : presentKeys) {
        presence.merge(key, String.valueOf(i), (a, b) -> a + " " + b);
      }
      notes.addAll(analysis.notes());
    }
    if (explored.size() < allDeployments.size()) {
      notes.add(
          "To keep this page small, the effects in "
              + ValueFormat.count(allDeployments.size() - explored.size(), "further deployment")
              + " are left out. Select one with --env.");
    }
    List<DeliveryCard> deliveries =
        allDeployments.stream()
            .limit(1)
            .flatMap(it -> DeliveryRow.of(it.deliveries()).stream())
            .map(it -> card(it, citedLines))
            .toList();
    return new Exploration(
        Overview.of(review, new ShownSystem(allDeployments.get(0), allDeployments.size() == 1)),
        explored.stream().map(it -> it.environment().name()).toList(),
        title(review, allDeployments, shownRisks.get(0), request),
        risks,
        // The deployment is named only if there are several.
        allDeployments.size() < 2
            ? "Messages"
            : "Messages in " + allDeployments.get(0).environment().name(),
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
        citedLines.all());
  }

  /** With {@code --since}, only the new ones. */
  private static List<Risk> shownRisks(SystemAnalysis analysis, ReportRequest request) {
    if (request.changes().isEmpty()) {
      return analysis.risks();
    }
    return request.changes().get().system().stream()
        .filter(it -> it.environment().equals(analysis.environment()))
        .flatMap(it -> it.newRisks().stream())
        .filter(Risk::isEstablished)
        .toList();
  }

  private static String title(
      Review review,
      List<SystemAnalysis> allDeployments,
      List<RiskRow> mainRisks,
      ReportRequest request) {
    String heading = request.changes().isPresent() ? "New risks" : "Fix first";
    if (allDeployments.size() < 2) {
      return heading;
    }
    if (mainRisks.isEmpty()) {
      return heading + " in other deployments";
    }
    return heading
        + " in "
        + allDeployments.get(0).environment().name()
        + (review.mainDeployment().filter(it -> it.ground() != Ground.GUESSED).isPresent()
            ? ""
            : " (that this is production is a guess)");
  }

  private static RiskList riskList(List<RiskCard> cards, boolean isFirst, Environment environment) {
    int unfoldedCount = isFirst ? Math.min(UNFOLDED_RISKS_MAX, cards.size()) : 0;
    List<RiskCard> rest = cards.subList(unfoldedCount, cards.size());
    List<RiskCard> folded = rest.stream().filter(it -> !it.row().isCovered()).toList();
    return new RiskList(
        cards.subList(0, unfoldedCount),
        isFirst
            ? ValueFormat.count(folded.size(), "more risk")
            : ValueFormat.count(folded.size(), "risk") + " in " + environment.name(),
        folded,
        rest.stream().filter(it -> it.row().isCovered()).toList());
  }

  private static RiskCard card(
      RiskRow row, Named node, int deployment, List<FindingCard> findings, CitedLines lines) {
    Risk risk = row.risk();
    List<FindingCard> own =
        findings.stream()
            .filter(it -> it.group().findings().stream().anyMatch(row.findings()::contains))
            .toList();
    return new RiskCard(
        risk.kind().replace('-', ' '),
        risk.certain() ? "bad" : "warning",
        row,
        node,
        deployment,
        lines.cite(risk.evidence()),
        own);
  }

  private static DeliveryCard card(DeliveryRow row, CitedLines lines) {
    String mood =
        switch (row.guarantee()) {
          case EFFECTIVELY_ONCE, AT_LEAST_ONCE -> "good";
          // NEITHER means that a message can be both lost and repeated.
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

  /** Whether any risk has an entry of its own. */
  public boolean listsRisks() {
    return risks.stream().anyMatch(it -> !it.greatest().isEmpty() || !it.folded().isEmpty());
  }

  /** Whether a finding stands in the entry of one of the greatest risks. */
  public boolean ranks(FindingCard finding) {
    return risks.stream()
        .flatMap(it -> it.greatest().stream())
        .anyMatch(it -> it.findings().contains(finding));
  }

  /** What the lesser risks with the cause of a finding add to its card. */
  public List<String> effectsOf(FindingCard finding) {
    return risks.stream()
        .flatMap(it -> it.covered().stream())
        .filter(it -> !it.row().addsNothing() && it.findings().contains(finding))
        .map(it -> it.row().text())
        .distinct()
        .toList();
  }
}
