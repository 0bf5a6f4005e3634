package godmode.core.design;

import godmode.core.catalog.CapClass;
import godmode.core.catalog.CapStance;
import godmode.core.catalog.DocumentedSetting;
import godmode.core.catalog.Technology;
import godmode.core.evidence.Component;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.FactOrigin;
import godmode.core.fact.Facts;
import godmode.core.vocabulary.PartitionChoice;
import godmode.core.vocabulary.ReplicationStyle;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Supplies the vendor's documented defaults for attributes that are not configured. */
final class VendorDefaults {
  private record NumericDefault(Attribute<Integer> attribute, String key) {}

  /** Settings whose defaults are plain numbers that rules reason about. */
  private static final List<NumericDefault> NUMBERS =
      List.of(
          new NumericDefault(Attributes.MIN_INSYNC_REPLICAS, "min.insync.replicas"),
          new NumericDefault(
              Attributes.OFFSETS_REPLICATION_FACTOR, "offsets.topic.replication.factor"),
          new NumericDefault(
              Attributes.TRANSACTIONS_REPLICATION_FACTOR,
              "transaction.state.log.replication.factor"));

  private VendorDefaults() {}

  /** A setting has no default if a placeholder sets it, or if an unread file may. */
  static Facts of(Component component, Technology technology, Facts known) {
    Predicate<Attribute<?>> isUnset =
        attribute -> !known.mentions(attribute) && !known.mentions(Attributes.UNREAD_CONFIGURATION);
    Facts.Collector facts = Facts.about(component.id());
    for (NumericDefault numbered : NUMBERS) {
      technology
          .setting(numbered.key())
          .filter(setting -> isUnset.test(numbered.attribute()))
          .filter(setting -> setting.defaultValue().matches("\\d+"))
          .ifPresent(
              setting ->
                  facts.add(
                      numbered.attribute(),
                      Integer.valueOf(setting.defaultValue()),
                      origin(technology, setting)));
    }
    technology
        .setting("unclean.leader.election.enable")
        .filter(setting -> isUnset.test(Attributes.UNCLEAN_LEADER_ELECTION))
        .filter(setting -> setting.defaultValue().equals("false"))
        .ifPresent(
            setting ->
                facts.add(Attributes.UNCLEAN_LEADER_ELECTION, false, origin(technology, setting)));
    if (component.type() == ComponentType.COORDINATION) {
      technology
          .cap()
          .filter(cap -> cap.stance() == CapClass.CP)
          .ifPresent(cap -> refuses(cap, technology, facts));
    }
    return facts.facts();
  }

  /**
   * A coordinator that rejects requests on the minority side was chosen for that reason, so the
   * user is not asked.
   */
  private static void refuses(CapStance cap, Technology technology, Facts.Collector facts) {
    FactOrigin origin =
        new FactOrigin.VendorDefault(
            technology.id(), source(cap.provenance().sources()), !cap.provenance().unverified());
    facts.add(Attributes.READS, "latest", origin);
    facts.add(Attributes.PARTITION, PartitionChoice.REFUSE, origin);
    facts.add(Attributes.NORMAL_OPERATION_PRIORITY, "consistency", origin);
    technology
        .consensus()
        .ifPresent(
            protocol -> facts.add(Attributes.REPLICATION_STYLE, ReplicationStyle.QUORUM, origin));
  }

  private static FactOrigin origin(Technology technology, DocumentedSetting setting) {
    return new FactOrigin.VendorDefault(
        technology.id(), source(setting.provenance().sources()), setting.provenance().verified());
  }

  private static String source(List<String> sources) {
    return Optional.of(sources).filter(list -> !list.isEmpty()).map(list -> list.get(0)).orElse("");
  }
}
