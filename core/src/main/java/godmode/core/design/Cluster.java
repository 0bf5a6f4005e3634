package godmode.core.design;

import godmode.core.catalog.Technology;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Facts;
import java.util.List;
import java.util.Optional;

/**
 * A store, broker or coordinator, replicated or not.
 *
 * @param technology its catalog entry, if there is one
 * @param dataClass the class of data it holds, from the design record or the interview's proposal
 * @param onOneHost whether only Compose files deploy it, while manifests for a cluster exist beside
 *     them
 * @param declared facts from the design record
 * @param detected facts from the repository
 * @param facts both, with the vendor's defaults as a fallback
 */
public record Cluster(
    String id,
    ComponentType type,
    Optional<Technology> technology,
    List<String> members,
    String dataClass,
    boolean onOneHost,
    Facts declared,
    Facts detected,
    Facts facts)
    implements RuleSubject {
  public Cluster {
    members = List.copyOf(members);
  }

  @Override
  public String component() {
    return id;
  }

  /** Whether a technology of that catalog id runs here. */
  public boolean runs(String technologyId) {
    return technology.filter(entry -> entry.id().equals(technologyId)).isPresent();
  }

  /**
   * The name of the product for a sentence: {@code Apache Kafka}, or the type where it is unknown.
   */
  public String product() {
    return technology.map(Technology::name).orElse("this " + type.word());
  }
}
