package godmode.templates.page;

import godmode.core.analysis.failure.Fault;
import godmode.core.analysis.function.ComponentNeed;
import godmode.core.analysis.function.FunctionBehavior;
import godmode.core.analysis.impact.Impact;
import godmode.core.analysis.recovery.StoreRecovery;
import godmode.core.facts.resource.Precaution;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.risk.Risk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes the opening of the CAP analysis: what is broken, what users can lose, and what stops them.
 * A function is something that users do, such as "place an order". A gap is a requirement that is
 * broken or at risk.
 */
final class Summary {
  private static final int WEAK_POINTS_MAX = 3;
  private static final int FUNCTIONS_MAX = 3;

  private final PageContext page;

  Summary(PageContext page) {
    this.page = page;
  }

  List<Statement> statements() {
    return Stream.of(
            brokenToday(),
            worstGap(),
            worstLoss().map(this::loss).or(this::worstOutage),
            widestOutage(),
            oneHost(),
            smallestFault(),
            missingBackups())
        .flatMap(Optional::stream)
        .toList();
  }

  private Sentence about(Risk risk) {
    return page.about(risk, risk.evidence(), risk.component()).marking(risk.components());
  }

  private Optional<Statement> brokenToday() {
    // A risk without a trigger needs no fault: it does its damage already.
    return page.risks().stream()
        .filter(it -> it.trigger() == Risk.Trigger.NONE && it.certain())
        .findFirst()
        .map(it -> about(it).text("As configured, ").prose(it.text().headline()).end());
  }

  /** The worst difference between the design record and the files, with its reason. */
  private Optional<Statement> worstGap() {
    List<Requirement> gaps = page.gaps();
    return gaps.stream()
        .findFirst()
        .map(
            worst ->
                page.about(worst, worst.evidence(), worst.subject())
                    .marking(page.components())
                    .prose(
                        "The requirement that " + worst.label() + " must " + worst.need() + " is ")
                    .bold(worst.status().word())
                    .prose(". " + worst.have())
                    .text(
                        gaps.size() == 1
                            ? ""
                            : " "
                                + SharedPhrases.count(gaps.size() - 1, "more requirement")
                                + (gaps.size() == 2 ? " is" : " are")
                                + " not met or at risk.")
                    .cell());
  }

  /**
   * Returns the greatest risk if it damages data and the worst gap does not cover it. Risks in the
   * code of one handler are skipped, because the files do not show how much a single message
   * matters.
   */
  private Optional<Risk> worstLoss() {
    return page.risks().stream()
        // Risks that need no fault are covered by brokenToday().
        .filter(it -> it.trigger() != Risk.Trigger.NONE && !FixList.isInMessageCode(page, it))
        .filter(it -> it.damage() != Risk.Damage.NO_BACKUP_FOUND)
        .limit(1)
        // Damages are ordered from worst to least, and those before an outage concern data.
        .filter(it -> it.damage().compareTo(Risk.Damage.FULL_OUTAGE) < 0)
        // A loss of messages that is only possible is too weak for the opening.
        .filter(it -> it.damage() != Risk.Damage.LOST_MESSAGES || it.certain())
        // Damages after LOST_MESSAGES, such as duplicates, always count. A loss counts only in a
        // store whose data cannot be made again, or in one that a function needs.
        .filter(
            risk ->
                risk.damage().compareTo(Risk.Damage.LOST_MESSAGES) > 0
                    || risk.components().stream()
                        .anyMatch(id -> page.holdsRecords(id) || page.isNeeded(id)))
        .findFirst()
        .filter(it -> page.gaps().stream().limit(1).noneMatch(gap -> FixList.settles(it, gap)));
  }

  private Statement loss(Risk risk) {
    boolean isAboutBackups = risk.damage() == Risk.Damage.NO_RESTORE;
    String cause = risk.text().cause();

    return about(risk)
        .prose(page.capitalized(risk.text().headline()))
        // The cause says what shows that there is no backup.
        .prose(isAboutBackups && !cause.isEmpty() ? ": " + cause : "")
        .end();
  }

  /** The greatest risk, where no other sentence would say what a fault does. */
  private Optional<Statement> worstOutage() {
    return page.risks().stream()
        // The same risks are skipped as in worstLoss().
        .filter(it -> it.trigger() != Risk.Trigger.NONE && !FixList.isInMessageCode(page, it))
        .findFirst()
        .filter(
            risk ->
                risk.damage() == Risk.Damage.FULL_OUTAGE
                    || risk.damage() == Risk.Damage.PARTIAL_OUTAGE)
        .filter(
            unused ->
                page.gaps().isEmpty() && smallestFault().isEmpty() && widestOutage().isEmpty())
        .map(
            risk ->
                about(risk)
                    .prose(page.capitalized(risk.text().headline()))
                    .prose(risk.text().cause().isEmpty() ? "" : ": " + risk.text().cause())
                    .end());
  }

  /** The components whose outage certainly stops the most functions. */
  private Optional<Statement> widestOutage() {
    Function<String, List<String>> stopped =
        id -> stoppedBy(id).stream().map(FunctionBehavior::name).toList();
    Stream<ComponentNeed> needs = page.functions().stream().flatMap(it -> page.needs(it).stream());
    return Grouping.by(needs.map(ComponentNeed::component).distinct(), stopped::apply)
        .filter(
            ids ->
                stoppedBy(ids.get(0)).size() > 1
                    || stopsOnlyFunctionWithDependencies(stopped.apply(ids.get(0)), ids))
        .max(Comparator.comparingInt(ids -> stoppedBy(ids.get(0)).size()))
        .map(this::outage);
  }

  /**
   * Whether several components stop the system's only function. That it stops with its own service
   * alone is not worth a sentence.
   */
  private boolean stopsOnlyFunctionWithDependencies(List<String> stopped, List<String> components) {
    return page.functions().size() == 1 && !stopped.isEmpty() && components.size() > 1;
  }

  private Statement outage(List<String> components) {
    List<FunctionBehavior> stopped = stoppedBy(components.get(0));
    List<ComponentNeed> needs =
        stopped.stream()
            .flatMap(it -> components.stream().flatMap(id -> it.need(id).stream()))
            .toList();
    boolean stopsCompletely =
        needs.stream().allMatch(it -> it.extent() == ComponentNeed.Extent.ALL);
    return page.about(needs.get(0), needs.get(0).step().evidence(), components.get(0))
        .text("An outage of ")
        .names(components, "or")
        .text(
            " stops " + describeFunctions(stopped) + (stopsCompletely ? "" : ", at least in part"))
        .end();
  }

  /**
   * Names the functions, or counts them if they are many. It says "below" because the system may
   * have more functions than the table shows.
   */
  private String describeFunctions(List<FunctionBehavior> functions) {
    int totalCount = page.functions().size();
    return functions.size() > FUNCTIONS_MAX && functions.size() < totalCount
        ? functions.size() + " of the " + totalCount + " functions below"
        : page.names(functions, "every function below");
  }

  private List<FunctionBehavior> stoppedBy(String component) {
    return page.functions().stream()
        .filter(
            function ->
                function
                    .need(component)
                    .filter(need -> need.certain() && need.effect() == ComponentNeed.Effect.STOPS)
                    // Services cache the keys of a token issuer, so its outage stops nothing at
                    // once.
                    .filter(need -> !need.isForTokens())
                    .isPresent())
        .toList();
  }

  private Optional<Statement> oneHost() {
    return page.deployment()
        .filter(unused -> page.isOnOneHost())
        .map(
            it ->
                page.about(it, page.files())
                    .text(
                        "Compose has no failover: the containers that it starts on a host fail with that host")
                    .end());
  }

  /** The smaller of a node and a zone whose loss certainly stops a function. */
  private Optional<Statement> smallestFault() {
    return Stream.of(Fault.NODE, Fault.ZONE)
        // On a single host, the sentence about Compose already says this.
        .filter(unused -> !page.isOnOneHost())
        .flatMap(it -> stoppedBy(it).stream())
        .findFirst();
  }

  private Optional<Statement> stoppedBy(Fault fault) {
    List<FunctionBehavior> stopped = new ArrayList<>();
    List<Impact> impacts = new ArrayList<>();
    for (FunctionBehavior function : page.functions()) {
      Impact impact = function.faults().get(fault);
      if (impact != null && impact.certain() && impact.effect() == Impact.Effect.STOPS) {
        stopped.add(function);
        impacts.add(impact);
      }
    }
    return impacts.stream()
        .findFirst()
        .map(
            first ->
                page.about(first, first.evidence(), first.component())
                    .text("The loss of one " + fault + " can stop " + describeFunctions(stopped))
                    .text(". Weak points include ")
                    .names(
                        impacts.stream()
                            .map(Impact::component)
                            .distinct()
                            .limit(WEAK_POINTS_MAX)
                            .toList())
                    .end());
  }

  /** Whether the sentence about the worst gap or the greatest loss is about a missing backup. */
  private boolean alreadyMentionsBackups() {
    Stream<Risk> risksOfWorstGap =
        page.risks().stream()
            .filter(it -> page.gaps().stream().limit(1).anyMatch(gap -> FixList.settles(it, gap)));
    return Stream.concat(risksOfWorstGap, worstLoss().stream())
        .anyMatch(
            it ->
                it.damage() == Risk.Damage.NO_RESTORE
                    || it.damage() == Risk.Damage.NO_BACKUP_FOUND);
  }

  /** States that no store has a backup. */
  private Optional<Statement> missingBackups() {
    List<StoreRecovery> stores = page.analysis().recovery();
    return stores.stream()
        .findFirst()
        // made() lists the backups that are really taken.
        .filter(unused -> stores.stream().allMatch(it -> it.made().isEmpty()))
        // A backup setting with an unknown value may be switched on.
        .filter(
            unused ->
                stores.stream()
                    .flatMap(it -> it.methods().stream())
                    .noneMatch(it -> it.mode() == Precaution.Mode.UNKNOWN))
        .filter(unused -> !alreadyMentionsBackups())
        .map(
            first ->
                page.about(first, first.evidence(), first.component())
                    .text("No backup of ")
                    .names(stores.stream().map(StoreRecovery::component).toList(), "or")
                    .text(
                        // NONE means that the files switch backups off; otherwise some may be made
                        // elsewhere.
                        stores.stream().allMatch(it -> it.backup() == StoreRecovery.Backup.NONE)
                            ? " is set up"
                            : " was found in this repository")
                    .end());
  }
}
