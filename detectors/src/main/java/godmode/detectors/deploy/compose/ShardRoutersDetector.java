package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ConnectionSeen;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.EvidenceSink;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Connects the routers of a sharded MongoDB to its config servers and shards. Shards are added
 * while the cluster runs, so only their role shows them; that is enough where a Compose project
 * runs one such cluster.
 */
@AutoService(Detector.class)
public final class ShardRoutersDetector implements Detector {
  private static final Pattern CONFIG_SET = Pattern.compile("--configdb[= ]+([^/\\s]+)/");
  private static final Pattern PART = Pattern.compile("--(shardsvr|configsvr)\\b");

  @Override
  public String id() {
    return "compose-shard-routers";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      List<Container> routers =
          project.containers().stream()
              .filter(it -> project.identity(it).runs("mongos") && !configSet(it).isEmpty())
              .toList();
      if (routers.stream().map(ShardRoutersDetector::configSet).distinct().count() == 1) {
        routers.forEach(router -> connect(router, project, sink));
      }
    }
  }

  /** The name of the replica set that holds the metadata of a router's cluster. */
  private static String configSet(Container router) {
    Matcher set = CONFIG_SET.matcher(router.commandText());
    return set.find() ? set.group(1) : "";
  }

  private void connect(Container router, AnalyzedComposeProject project, EvidenceSink sink) {
    for (Container part : project.containers()) {
      if (project.identity(part).runs("mongodb") && PART.matcher(part.commandText()).find()) {
        ConnectionSeen seen =
            new ConnectionSeen(
                router.name(), part.name(), ConnectionKind.DATA, "mongodb", List.of());
        project.evidenceSinks(id(), sink, router).forEach(out -> out.inferred(seen, router.at()));
      }
    }
  }
}
