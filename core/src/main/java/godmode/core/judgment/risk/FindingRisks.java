package godmode.core.judgment.risk;

import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Handler;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.fact.Confidence;
import godmode.core.facts.fact.Ground;
import godmode.core.facts.vocabulary.BundledText;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.core.judgment.review.Finding;
import godmode.core.judgment.review.Rules;
import godmode.core.judgment.review.Severity;
import godmode.core.judgment.review.Stability;
import godmode.core.judgment.review.SupportingFact;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins findings to the computed risks that have their cause, and makes risks of the others. */
final class FindingRisks {

  private static final Map<String, Row> ROWS_BY_RULE = readTable();

  /** A rule names the cause that it shares with an analysis, or else only its damage. */
  private record Row(RiskCause.Kind cause, Risk.Damage damage, Risk.Trigger trigger) {
    static Row of(String risk, Risk.Trigger trigger) {
      for (RiskCause.Kind cause : RiskCause.Kind.values()) {
        if (cause.name().equals(risk)) {
          // Whether a larger fault takes several members at once is up to the scheduler.
          boolean isByChance = cause == RiskCause.Kind.OUTAGE && trigger != Risk.Trigger.MEMBER;
          return new Row(
              cause, isByChance ? Risk.Damage.UNLIKELY_OUTAGE : cause.usualDamage, trigger);
        }
      }
      return new Row(RiskCause.Kind.FINDING, Risk.Damage.valueOf(risk), trigger);
    }
  }

  private final Design design;
  private final RiskContext context;

  private final List<Finding> findings;

  private final List<Finding> accepted;

  FindingRisks(Design design, RiskContext context) {
    this.design = design;
    this.context = context;
    this.findings =
        context.findings().stream()
            .filter(it -> ROWS_BY_RULE.containsKey(it.rule()))
            // Mere notes are no risks, and neither are the findings of preview rules, which are
            // only shown on request.
            .filter(
                finding ->
                    finding.severity().atLeast(Severity.WARNING)
                        && Rules.stability(finding.rule()) != Stability.PREVIEW)
            .toList();
    this.accepted =
        context.accepted().stream().filter(it -> ROWS_BY_RULE.containsKey(it.rule())).toList();
  }

  private static Row row(Finding finding) {
    return Objects.requireNonNull(ROWS_BY_RULE.get(finding.rule()));
  }

  private static boolean has(Finding finding, RiskCause.Kind cause, String component) {
    return finding.component().equals(component) && row(finding).cause == cause;
  }

  /** Whether a finding, open or accepted, has this cause. */
  boolean reports(RiskCause.Kind cause, String component) {
    return isAccepted(cause, component)
        || findings.stream().anyMatch(it -> has(it, cause, component));
  }

  boolean isAccepted(RiskCause.Kind cause, String component) {
    return accepted.stream().anyMatch(it -> has(it, cause, component));
  }

  /** Whether such a finding is accepted, or is a risk of its own. */
  boolean settles(Predicate<Finding> isMeant) {
    return Stream.concat(findings.stream(), context.accepted().stream()).anyMatch(isMeant);
  }

  /** The warnings and errors among such findings. */
  List<Finding> of(Predicate<Finding> isMeant) {
    return context.findings().stream()
        .filter(isMeant)
        .filter(it -> it.severity().atLeast(Severity.WARNING))
        .toList();
  }

  List<Risk> mergedWith(List<Risk> computed, Importance importance) {
    Map<List<String>, Risk> risks = new LinkedHashMap<>();
    computed.stream()
        .filter(it -> !isAccepted(it.cause().kind(), it.component()))
        .forEach(it -> risks.putIfAbsent(List.of(it.id(), it.component()), it));
    for (Finding finding : findings) {
      Risk own = risk(finding, importance);
      List<String> shared = List.of(row(finding).cause.by().id(own.component()), own.component());
      risks.merge(
          risks.containsKey(shared) ? shared : List.of(own.id(), own.component()),
          own,
          FindingRisks::joined);
    }
    return List.copyOf(risks.values());
  }

  /** The first finding gives the fix. A guess yields its words to a finding that is established. */
  private static Risk joined(Risk risk, Risk ofFinding) {
    boolean yields = !risk.isEstablished() && ofFinding.isEstablished();
    Risk told = yields ? ofFinding : risk;
    return new Risk(
        risk.cause(),
        risk.components(),
        told.damage(),
        told.trigger(),
        told.certainty(),
        told.text(),
        risk.findings().isEmpty() ? ofFinding.fix() : told.fix(),
        told.evidence(),
        Stream.concat(risk.findings().stream(), ofFinding.findings().stream()).toList());
  }

  /** Only a plain word gets a capital, and no name of a component, a method or a setting. */
  private String sentence(Finding finding) {
    String word = finding.what().split(" ", 2)[0];
    boolean isName =
        !word.matches("[a-z]+")
            || word.equals(finding.subject())
            || design.cluster(word).isPresent()
            || design.service(word).isPresent();
    return isName ? finding.what() : SharedPhrases.capitalized(finding.what());
  }

  private Risk risk(Finding finding, Importance importance) {
    Row row = row(finding);
    List<String> components =
        finding.component().isEmpty() ? List.of() : List.of(finding.component());
    return new Risk(
        RiskCause.Kind.FINDING.of(finding.rule()),
        components,
        // The table cannot know whether all functions need the component.
        row.damage == Risk.Damage.PARTIAL_OUTAGE ? importance.outageOf(components) : row.damage,
        row.trigger,
        certainty(finding),
        new RiskText(sentence(finding)),
        finding.remedy(),
        finding.places(),
        List.of(finding));
  }

  private static Map<String, Row> readTable() {
    return BundledText.rows(FindingRisks.class, "rule-risks.tsv")
        .skip(1)
        .collect(
            Collectors.toUnmodifiableMap(
                cells -> cells[0],
                cells ->
                    Row.of(
                        enumConstantName(cells[1]),
                        Risk.Trigger.valueOf(enumConstantName(cells[2])))));
  }

  private Certainty certainty(Finding finding) {
    // One fact is listed once for each of its origins.
    Ground ground =
        !finding.path().isEmpty()
            ? Ground.TRACED
            : Grouping.by(finding.supportingFacts().stream(), SupportingFact::text)
                .map(it -> Ground.ofAny(it.stream().map(SupportingFact::origin).toList()))
                .reduce(Ground::given)
                .orElse(Ground.WRITTEN);
    return Certainty.of(ground)
        .guessedUnless(finding.confidence() != Confidence.POSSIBLE && !isInPresumedOwner(finding));
  }

  private boolean isInPresumedOwner(Finding finding) {
    return design.wiring().stream()
        .anyMatch(
            it ->
                it.wiring() instanceof Handler handler
                    && handler.hasPresumedOwner()
                    && handler.owner().equals(finding.component())
                    && finding.path().stream()
                        .anyMatch(step -> step.at().equals(handler.trigger().at())));
  }

  private static String enumConstantName(String word) {
    return word.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
