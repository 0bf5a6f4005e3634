package godmode.templates.page;

import godmode.core.delivery.Delivery;
import godmode.core.evidence.ComponentType;
import godmode.core.failure.StoreAnalysis;
import godmode.core.requirement.Requirement;
import godmode.core.review.Fix;
import godmode.core.risk.Risk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The requirements that are not met and the greatest risks, each with the change that it needs. */
final class FixList {
  /** Further risks of one kind, or of one component, would hide the others. */
  private static final int ALIKE_MAX = 2;

  /** How many entries unmet requirements, called gaps, may take. */
  private static final int GAPS_MAX = 2;

  /**
   * Risks with these damages cite the definition of a component, and no setting that a gap could
   * share.
   */
  private static final Set<Risk.Damage> OF_WHOLE_COMPONENT =
      EnumSet.of(Risk.Damage.NO_RESTART, Risk.Damage.NO_BACKUP_FOUND);

  private final PageContext context;
  private final List<Item> items = new ArrayList<>();

  /**
   * An entry of the list.
   *
   * @param statement its text
   * @param risks the one that it is about, then those that it names with it; none if only a
   *     requirement calls for the fix
   */
  private record Item(Statement statement, Fix fix, List<Risk> risks) {}

  /**
   * What is broken today comes first, then what the design record requires. The greatest risk of
   * each kind comes before the second of any.
   */
  FixList(PageContext context) {
    this.context = context;
    // Risks that users notice come first, and among them those outside message handling code.
    List<Risk> risks =
        context.risks().stream()
            .filter(it -> !isPremature(it) && !isOfNotifications(it))
            // The mere outage of a component that users do not need is left out.
            .filter(it -> concernsUsers(it) || !it.isOutageOfComponent())
            .sorted(
                Comparator.comparing((Risk it) -> !concernsUsers(it))
                    .thenComparing(it -> isInMessageCode(context, it)))
            .toList();
    risks.stream()
        // A risk without a trigger needs no fault: the deployment is broken as it stands.
        .filter(it -> it.trigger() == Risk.Trigger.NONE)
        .forEach(it -> add(it, ALIKE_MAX));
    int maxItemCount = items.size() + GAPS_MAX;
    for (Requirement gap : context.gaps()) {
      if (items.size() < maxItemCount && gap.change().isPresent()) {
        // A risk whose fix closes the gap is listed in its place.
        context.risks().stream()
            .filter(it -> settles(it, gap))
            .findFirst()
            .ifPresentOrElse(this::add, () -> add(gap));
      }
    }
    // Three passes, from strict to lenient, so that each kind gets an entry before any gets a
    // second.
    risks.stream()
        .filter(it -> concernsUsers(it) && !isInMessageCode(context, it))
        // Losses of data or messages may take their second entry in this first pass.
        .forEach(it -> add(it, isSevere(it) ? ALIKE_MAX : 1));
    risks.forEach(it -> add(it, 1));
    risks.forEach(it -> add(it, ALIKE_MAX));
  }

  /** Whether a risk lies in how a service sends or handles messages, and not in their broker. */
  static boolean isInMessageCode(PageContext context, Risk risk) {
    return (risk.damage() == Risk.Damage.LOST_MESSAGES
            || risk.damage() == Risk.Damage.REPEATED_WORK)
        && !context.isStore(risk.component());
  }

  /**
   * Whether both risks say that the same fault certainly empties a store, in the same words apart
   * from the store's name.
   */
  static boolean emptiesAlike(PageContext context, Risk risk, Risk other) {
    return risk.trigger() == other.trigger()
        && Stream.of(risk, other)
            .allMatch(
                it ->
                    it.damage() == Risk.Damage.ALL_DATA
                        && it.certain()
                        && context.isStore(it.component()))
        && risk.text()
            .headline()
            .replace(risk.component(), other.component())
            .equals(other.text().headline());
  }

  private static boolean isSevere(Risk risk) {
    // Damage is ordered from the worst, so this selects every loss of data or messages.
    return risk.damage().compareTo(Risk.Damage.LOST_MESSAGES) <= 0;
  }

  /**
   * Whether users would notice a risk. A risk without components concerns the whole system. An
   * outage is described in terms of its first component, so that one decides.
   */
  private boolean concernsUsers(Risk risk) {
    return risk.components().isEmpty()
        || risk.components().stream()
            .limit(risk.isOutageOfComponent() ? 1 : Long.MAX_VALUE)
            .anyMatch(id -> concernsUsers(context, id));
  }

  /** False for a service or a cache that no function is known to need, such as a tool. */
  static boolean concernsUsers(PageContext context, String component) {
    // Shared infrastructure, such as a NAT gateway, is a node of the graph but no component.
    // Without known functions, nothing can be ruled out. A store that holds records has data that
    // cannot be made again.
    return context.functions().isEmpty()
        || context.isNeeded(component)
        || context.holdsRecords(component)
        || context.analysis().graph().part(component).isPresent()
        || context
            .design()
            .cluster(component)
            .filter(store -> store.type() != ComponentType.CACHE)
            .isPresent();
  }

  /**
   * Whether a risk concerns only notifications, broadcasts whose handlers store nothing. Missing
   * one is rarely worth a change.
   */
  private boolean isOfNotifications(Risk risk) {
    List<Delivery> deliveries =
        context.analysis().deliveries().stream()
            .filter(it -> PageContext.isCauseOn(risk, it))
            .toList();
    return !deliveries.isEmpty() && deliveries.stream().allMatch(Delivery::isNotification);
  }

  /**
   * Whether a risk is the outage of a store that can also lose all its data. Such a store needs a
   * volume before it needs replicas.
   */
  private boolean isPremature(Risk risk) {
    return risk.isOutageOfComponent()
        && context.risks().stream()
            .filter(it -> it.damage() == Risk.Damage.ALL_DATA && context.isStore(it.component()))
            .anyMatch(it -> it.components().contains(risk.component()));
  }

  /**
   * Adds a risk, unless the list has {@code alikeMax} entries of its kind, or enough about the same
   * components.
   */
  private void add(Risk risk, int alikeMax) {
    if (countEntries(it -> kind(it).equals(kind(risk))) < alikeMax
        && countEntries(it -> it.components().equals(risk.components())) < ALIKE_MAX) {
      add(representative(risk));
    }
  }

  /**
   * Returns the risk under whose name an entry is listed. The outages of all stores with one member
   * share an entry, so an uncertain one yields to one whose store is certainly needed.
   */
  private Risk representative(Risk risk) {
    return risk.certain() || !isOfSingleStore(risk)
        ? risk
        : context.risks().stream()
            .filter(it -> it.certain() && isOfSingleStore(it))
            .findFirst()
            .orElse(risk);
  }

  /**
   * The key under which risks count as alike. Full and partial outages of components are one kind
   * for stores and one for other components; every other damage is one kind in message code and one
   * elsewhere.
   */
  private List<Object> kind(Risk risk) {
    return List.of(
        risk.isOutageOfComponent() ? Risk.Damage.FULL_OUTAGE : risk.damage(),
        risk.isOutageOfComponent()
            ? context.isStore(risk.component())
            : isInMessageCode(context, risk));
  }

  private long countEntries(Predicate<Risk> condition) {
    return items.stream().flatMap(it -> it.risks().stream().limit(1)).filter(condition).count();
  }

  private void add(Risk risk) {
    if (isListed(risk)) {
      return;
    }
    // Stores that one fault empties share an entry, as do stores that have a single member.
    List<Risk> risksSharingEntry =
        context.risks().stream()
            .filter(it -> !it.equals(risk) && !isListed(it))
            .filter(
                it ->
                    emptiesAlike(context, it, risk)
                        || (isOfSingleStore(it) && isOfSingleStore(risk)))
            .toList();
    items.add(
        new Item(
            new FixText(context).of(risk, risksSharingEntry),
            risk.fix(),
            Stream.concat(Stream.of(risk), risksSharingEntry.stream()).toList()));
  }

  private boolean isListed(Risk risk) {
    return items.stream().anyMatch(it -> it.risks().contains(risk));
  }

  /** Whether a risk is the outage of stores that have a single member, and matters to users. */
  private boolean isOfSingleStore(Risk risk) {
    return risk.isOutageOfComponent()
        && !isPremature(risk)
        && concernsUsers(risk)
        && context.stores().stream()
            .filter(it -> it.members().is(1))
            .map(StoreAnalysis::component)
            .toList()
            .containsAll(risk.components());
  }

  private void add(Requirement gap) {
    Fix fix = gap.change().orElseThrow();
    if (items.stream().noneMatch(it -> it.fix().action().equals(fix.action()))) {
      items.add(new Item(new FixText(context).of(gap, fix), fix, List.of()));
    }
  }

  /**
   * Whether fixing a risk also closes a gap: one fix contains the wording of the other, or the risk
   * cites the setting that is the gap's main evidence.
   */
  static boolean settles(Risk risk, Requirement gap) {
    return gap.change()
            .map(Fix::action)
            .filter(it -> it.contains(risk.fix().action()) || risk.fix().action().contains(it))
            .isPresent()
        // The risk must also concern the gap's subject, unless it is about restoring data.
        || ((risk.components().contains(gap.subject()) || risk.damage() == Risk.Damage.NO_RESTORE)
            && !OF_WHOLE_COMPONENT.contains(risk.damage())
            && gap.evidence().stream().limit(1).anyMatch(risk.evidence()::contains));
  }

  List<Statement> statements(int max) {
    return items.stream().limit(max).map(Item::statement).toList();
  }

  /** Whether a shown fix is not safe to apply as it stands. */
  boolean needsSteps(int max) {
    return items.stream().limit(max).anyMatch(it -> !it.fix().steps().isEmpty());
  }

  /** How many risks the page leaves to the reports. */
  long omitted(int max) {
    List<Risk> shown = items.stream().limit(max).flatMap(it -> it.risks().stream()).toList();
    return context.risks().stream().filter(it -> !shown.contains(it)).count();
  }

  /** The components that the shown fixes are about. */
  List<String> components(int max) {
    return items.stream()
        .limit(max)
        .flatMap(it -> it.risks().stream())
        .flatMap(it -> it.components().stream())
        .toList();
  }
}
