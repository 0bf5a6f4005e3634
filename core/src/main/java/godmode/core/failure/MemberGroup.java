package godmode.core.failure;

import godmode.core.vocabulary.Storage;

/**
 * Where the members of a store, or its voters, run.
 *
 * @param onOneNode the most of them that the files allow on one node
 * @param inOneZone the most of them that the files allow in one zone
 * @param drainTakes how many of them node drains may evict at once
 */
public record MemberGroup(
    DerivedValue<Integer> size,
    DerivedValue<Integer> onOneNode,
    DerivedValue<Integer> inOneZone,
    DerivedValue<Integer> zones,
    DerivedValue<SpreadStrictness> nodeSpread,
    DerivedValue<SpreadStrictness> zoneSpread,
    DerivedValue<Integer> drainTakes,
    DerivedValue<Storage> storage) {

  /** This group with the placement of another description of it, as far as that is known. */
  MemberGroup placedAs(MemberGroup preferred) {
    return new MemberGroup(
        size,
        ifKnownOrElse(preferred.onOneNode, onOneNode),
        ifKnownOrElse(preferred.inOneZone, inOneZone),
        ifKnownOrElse(preferred.zones, zones),
        ifKnownOrElse(preferred.nodeSpread, nodeSpread),
        ifKnownOrElse(preferred.zoneSpread, zoneSpread),
        drainTakes,
        storage);
  }

  private static <T> DerivedValue<T> ifKnownOrElse(
      DerivedValue<T> preferred, DerivedValue<T> fallback) {
    return preferred.isKnown() ? preferred : fallback;
  }
}
