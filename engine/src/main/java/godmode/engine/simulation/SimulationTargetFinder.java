package godmode.engine.simulation;

import godmode.core.design.Cluster;
import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.design.RuleSubject;
import godmode.core.design.Service;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.review.Review;
import godmode.engine.UserError;
import godmode.record.ValidationMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** Finds the components of a design that would run a protocol, and their parameters. */
public final class SimulationTargetFinder {
  private final Review review;
  private final String protocol;
  private final Optional<String> on;
  private final boolean isCounted;

  /**
   * @param on a cluster, a service or a lock, by name; empty for the only one that fits
   * @param isCounted whether the user specified the number of nodes
   */
  public SimulationTargetFinder(
      Review review, String protocol, Optional<String> on, boolean isCounted) {
    this.review = review;
    this.protocol = protocol;
    this.on = on;
    this.isCounted = isCounted;
  }

  /**
   * Reads the parameters from the design.
   *
   * @throws UserError if no component or several match
   */
  public DesignParameters read() {
    Map<String, DesignParameters> all = new LinkedHashMap<>();
    for (Design design : review.designs()) {
      for (DesignParameters one : candidates(design)) {
        all.merge(one.of(), one, (a, b) -> a.nodes().isPresent() ? a : b);
      }
    }
    Map<String, DesignParameters> found = new LinkedHashMap<>(all);
    found.values().removeIf(one -> !on.map(one.of()::equals).orElse(one.nodes().orElse(1) > 1));
    if (found.isEmpty() && isCounted && on.isEmpty()) {
      found.putAll(all);
    }
    if (found.size() > 1) {
      throw new UserError(
          "several components could run "
              + protocol
              + "; select one with --on: "
              + listed(found.keySet()));
    }
    DesignParameters one =
        found.values().stream().findFirst().orElseThrow(() -> nobody(all.keySet()));
    if (one.nodes().isEmpty() && !isCounted) {
      throw new UserError(
          "how many "
              + nodes()
              + " '"
              + one.of()
              + "' has is not known in "
              + review.system()
              + "; set it with --nodes"
              + remedy());
    }
    return one.checked();
  }

  private String nodes() {
    return switch (protocol) {
      case "2pc" -> "databases";
      case "saga" -> "services to call";
      case "lock" -> "holders";
      default -> "members";
    };
  }

  private String remedy() {
    return List.of("2pc", "saga", "lock").contains(protocol)
        ? ""
        : ", or declare consensus.members in the design record";
  }

  private UserError nobody(Set<String> others) {
    String who =
        switch (protocol) {
          case "2pc" -> "no service of %s uses several databases";
          case "saga" -> "no service of %s calls several others";
          case "lock" -> "no lock of %s has an owner with several instances";
          default -> "no cluster of %s has a known number of members";
        };
    String what =
        on.map(name -> ValidationMessages.quote(name) + " is not among those in " + review.system())
            .orElse(who.formatted(review.system()));
    String rest = others.isEmpty() ? "" : "; use one of " + listed(others);
    return new UserError(
        what
            + rest
            + (isCounted ? "; remove --design" : "; set the number with --nodes" + remedy()));
  }

  private static String listed(Set<String> names) {
    List<String> sorted = new ArrayList<>(new TreeSet<>(names));
    int most = 12;
    return String.join(", ", sorted.subList(0, Math.min(most, sorted.size())))
        + (sorted.size() > most ? " and " + (sorted.size() - most) + " more" : "");
  }

  private List<DesignParameters> candidates(Design design) {
    return switch (protocol) {
      case "2pc" -> parties(design, ConnectionKind.DATA, this::isDatabase);
      case "saga" -> parties(design, ConnectionKind.CALL, SimulationTargetFinder::isService);
      case "lock" -> locks(design);
      default -> design.clusters().stream().map(cluster -> members(cluster, design)).toList();
    };
  }

  private boolean isDatabase(Design design, String id) {
    return design.cluster(id).filter(one -> one.type() == ComponentType.DATABASE).isPresent();
  }

  private static boolean isService(Design design, String id) {
    return design.service(id).isPresent();
  }

  /** Each service with those that it writes to or calls, as coordinator and participants. */
  private List<DesignParameters> parties(
      Design design, ConnectionKind kind, BiPredicate<Design, String> fits) {
    List<DesignParameters> all = new ArrayList<>();
    for (Service service : design.services()) {
      Set<String> names = new LinkedHashSet<>(List.of(service.id()));
      for (DependencyLink link : design.links()) {
        if (link.source().equals(service.id())
            && link.kind() == kind
            && fits.test(design, link.target())) {
          names.add(link.target());
        }
      }
      boolean several = names.size() > 2;
      if (several || on.isPresent()) {
        List<String> nodes = names.size() > 1 ? List.copyOf(names) : List.of();
        all.add(
            new DesignParameters(
                service.id(), nodes, Map.of(), Optional.empty(), Optional.empty()));
      }
    }
    return all;
  }

  private List<DesignParameters> locks(Design design) {
    List<DesignParameters> all = new ArrayList<>();
    for (MutualExclusionGuard guard : design.guards()) {
      if (guard.kind() != MutualExclusionKind.LOCK) {
        continue;
      }
      List<String> names = new ArrayList<>();
      copies(design, guard.owner())
          .filter(copies -> copies > 0)
          .ifPresent(
              copies -> {
                names.add("lock");
                names.add("store");
                names.addAll(numbered(guard.owner(), copies));
              });
      Map<String, String> with = new LinkedHashMap<>();
      known(guard, Attributes.LEASE_TIME).ifPresent(lease -> with.put("lease", millis(lease)));
      all.add(new DesignParameters(guard.id(), names, with, Optional.empty(), Optional.empty()));
    }
    return all;
  }

  private static Optional<Integer> copies(Design design, String service) {
    return design.service(service).flatMap(one -> known(one, Attributes.MEMBERS));
  }

  private static List<String> numbered(String name, int count) {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      names.add(name + "-" + i);
    }
    return names;
  }

  private DesignParameters members(Cluster cluster, Design design) {
    Optional<Integer> members =
        known(cluster, Attributes.VOTERS).or(() -> known(cluster, Attributes.MEMBERS));
    Optional<Integer> count =
        protocol.equals("quorum")
            ? known(cluster, Attributes.REPLICATION_FACTOR).or(() -> members)
            : members;
    List<String> names = count.map(n -> numbered(cluster.id(), n)).orElse(List.of());
    ClusterMemberSites sites = ClusterMemberSites.of(review, design, cluster);
    return new DesignParameters(
        cluster.id(),
        names,
        ClusterParameters.with(protocol, cluster),
        sites.of(names.size()),
        sites.roundTrip());
  }

  static <T> Optional<T> known(RuleSubject subject, Attribute<T> attribute) {
    return subject.fact(attribute).value();
  }

  static String millis(Duration time) {
    return time.toMillis() + "ms";
  }
}
