package godmode.core.evidence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Turns traced code paths into flow sites. */
final class CodeFlowAssembler {
  private static final Comparator<DetectedCodeFlow> ORDER =
      Comparator.comparing(DetectedCodeFlow::kind)
          .thenComparing((DetectedCodeFlow site) -> site.steps().get(0).at())
          .thenComparing(DetectedCodeFlow::name)
          .thenComparing(DetectedCodeFlow::owner);

  private CodeFlowAssembler() {}

  /**
   * Every flow once for each component that runs it. A library that no component is built with is
   * judged too, by itself.
   */
  static List<DetectedCodeFlow> of(Collection<Evidence> all, AddressResolver addresses) {
    List<DetectedCodeFlow> sites = new ArrayList<>();
    for (Evidence seen : all) {
      if (seen.claim() instanceof Claim.FlowSeen claim) {
        List<ComponentDraft> owners = addresses.owners(claim.owner(), seen);
        if (owners.isEmpty()) {
          sites.add(site(claim, seen, "", new TreeSet<>(List.of(seen.source().environment()))));
        }
        for (ComponentDraft owner : owners) {
          sites.add(
              site(claim, seen, owner.id(), ClaimEnvironments.of(seen, owner.environments())));
        }
      }
    }
    sites.sort(ORDER);
    return sites;
  }

  private static DetectedCodeFlow site(
      Claim.FlowSeen claim, Evidence seen, String owner, NavigableSet<Environment> environments) {
    FactCollector statements = new FactCollector();
    claim.properties().forEach(observed -> statements.add(claim.flow(), seen, observed));
    return new DetectedCodeFlow(
        claim.flow(),
        claim.kind(),
        owner,
        List.copyOf(environments),
        claim.steps(),
        statements.facts(claim.flow()));
  }
}
