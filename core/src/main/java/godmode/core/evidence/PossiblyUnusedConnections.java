package godmode.core.evidence;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Resolves addresses that are configured for a component but may be unused. */
final class PossiblyUnusedConnections {
  private record Ends(ComponentDraft source, ComponentDraft target) {}

  private PossiblyUnusedConnections() {}

  /** One for each pair of existing components that no proven connection joins; sorted. */
  static List<Connection> of(
      Collection<Evidence> evidence, AddressResolver addresses, Collection<Connection> proven) {
    Set<List<String>> connected = new HashSet<>();
    proven.forEach(one -> connected.add(List.of(one.source(), one.target())));
    Map<Ends, ConnectionDraft> drafts = new LinkedHashMap<>();
    for (Evidence seen : evidence) {
      if (seen.claim() instanceof Claim.PossibleConnection possible) {
        Claim.ConnectionSeen claim = possible.connection();
        for (ComponentDraft source : addresses.owners(claim.source(), seen)) {
          for (ComponentDraft target : addresses.owners(claim.target(), seen)) {
            if (source != target && !connected.contains(List.of(source.id(), target.id()))) {
              drafts
                  .computeIfAbsent(
                      new Ends(source, target),
                      unused -> new ConnectionDraft(source, target, claim.kind(), claim.protocol()))
                  .add(
                      new Evidence(
                          claim, seen.at(), seen.detector(), seen.directness(), seen.source()));
            }
          }
        }
      }
    }
    return drafts.values().stream().map(draft -> draft.connection(List.of())).sorted().toList();
  }
}
