package godmode.core.facts.resource;

import java.util.List;
import java.util.Optional;

/**
 * Whether a workload holds data, and what decides whether it can still use it after a change.
 *
 * @param furtherVolumes the volumes of an application besides those among its resources
 */
public record Traits(Holder holder, List<Trait> all, List<Resource> furtherVolumes) {
  public static final Traits NONE = new Traits(Holder.NONE, List.of());

  /** Who keeps data in a workload. */
  public enum Holder {
    /** The files show no data that outlives an instance. */
    NONE,
    /** Any other program with a volume, including one that only monitors. */
    APPLICATION,
    /** A database, broker or other store of the catalog. */
    STORE
  }

  public Traits {
    all = List.copyOf(all);
    furtherVolumes = List.copyOf(furtherVolumes);
  }

  public Traits(Holder holder, List<Trait> all) {
    this(holder, all, List.of());
  }

  public Optional<Trait> get(Trait.Kind kind, String key) {
    return all.stream().filter(it -> it.kind() == kind && it.key().equals(key)).findFirst();
  }
}
