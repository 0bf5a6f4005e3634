package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.Claim.AttributeUnread;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;

/** Reports how many containers a Compose service runs; the default is one. */
@AutoService(Detector.class)
public final class ReplicaCountDetector implements Detector {
  @Override
  public String id() {
    return "compose-members";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      for (Container container : project.containers()) {
        if (!project.identity(container).isJob()) {
          project.evidenceSinks(id(), sink, container).forEach(out -> members(container, out));
        }
      }
    }
  }

  private static void members(Container container, EvidenceSink.Scoped out) {
    List<ConfigNode> written = container.service().replicas();
    if (container.service().isGlobal()) {
      unread(
          container,
          "deploy.mode is global: one container runs on each node of the swarm",
          at(container),
          out);
    } else if (written.isEmpty()) {
      report(container, 1, container.at(), out);
    } else {
      written.forEach(value -> members(container, value, out));
    }
  }

  private static SourceLocation at(Container container) {
    return container
        .service()
        .tree()
        .get("deploy.mode")
        .map(ConfigNode::place)
        .orElse(container.at());
  }

  private static void members(Container container, ConfigNode written, EvidenceSink.Scoped out) {
    Optional<Integer> number =
        written.number().filter(n -> n >= 0 && n <= Integer.MAX_VALUE).map(Long::intValue);
    if (number.isEmpty()) {
      String why =
          written.isUnresolved()
              ? written.reason()
              : "'" + written.written() + "' is not a number of containers";
      unread(container, why, written.place(), out);
    } else if (number.get() == 0) {
      unread(container, "replicas is 0: it is off until it is scaled up", written.place(), out);
    } else if (number.get() > 1 && container.service().containerName().isPresent()) {
      // "Compose does not scale a service beyond one container if the Compose file specifies a
      // container_name" (Compose Specification, 05-services.md)
      unread(
          container,
          number.get()
              + " containers cannot share the container_name "
              + container.service().containerName().get().written()
              + ": Compose refuses this",
          written.place(),
          out);
    } else {
      report(container, number.get(), written.place(), out);
    }
  }

  private static void report(
      Container container, int members, SourceLocation at, EvidenceSink.Scoped out) {
    out.stated(
        new AttributeSeen(container.name(), ObservedValue.stated(Attributes.MEMBERS, members, at)),
        at);
  }

  private static void unread(
      Container container, String why, SourceLocation at, EvidenceSink.Scoped out) {
    out.stated(new AttributeUnread(container.name(), Attributes.MEMBERS, why), at);
  }
}
