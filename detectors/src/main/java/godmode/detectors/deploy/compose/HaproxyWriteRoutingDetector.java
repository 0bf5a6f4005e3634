package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.ClusteringTrait;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.WriteRouting;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.servers.HaproxyConfiguration;
import godmode.formats.servers.HaproxyConfiguration.Section;
import java.util.List;
import java.util.Locale;

/**
 * Detects how HAProxy selects the writable server of a store: by a role check, or only by liveness.
 * Sections whose name marks them as read-only, or that have a single non-backup server, are
 * skipped.
 */
@AutoService(Detector.class)
public final class HaproxyWriteRoutingDetector implements Detector {
  @Override
  public String id() {
    return "compose-write-routes";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      FilesVisibleToContainer files = new FilesVisibleToContainer(project, units.snapshot());
      for (Container proxy : project.containers()) {
        if (!project.identity(proxy).runs("haproxy")) {
          continue;
        }
        for (SourceFile file : files.of(proxy)) {
          if (!file.name().toLowerCase(Locale.ROOT).matches(".*\\.(cfg|conf)")) {
            continue;
          }
          for (Section section : HaproxyConfiguration.read(file)) {
            if (isForWrites(section, project)) {
              report(proxy, section, project, sink);
            }
          }
        }
      }
    }
  }

  private void report(
      Container proxy, Section section, AnalyzedComposeProject project, EvidenceSink sink) {
    ObservedValue<WriteRouting> observed =
        ObservedValue.stated(
            Attributes.WRITES_ROUTED_BY,
            section.asksForRole() ? WriteRouting.ROLE : WriteRouting.LIVENESS,
            section.at());
    project
        .evidenceSinks(id(), sink, proxy)
        .forEach(out -> out.stated(new AttributeSeen(proxy.name(), observed), observed.at()));
    ObservedValue<Boolean> follows =
        ObservedValue.stated(Attributes.FOLLOWS_PRIMARY, section.asksForRole(), section.at());
    project
        .named(section.servers().get(0))
        .ifPresent(
            member ->
                project
                    .evidenceSinks(id(), sink, member)
                    .forEach(out -> out.attribute(member.name(), follows)));
  }

  private static boolean isForWrites(Section section, AnalyzedComposeProject project) {
    List<Technology> technologies =
        section.servers().stream()
            .flatMap(host -> project.named(host).stream())
            .distinct()
            .flatMap(server -> project.technology(server).stream())
            .toList();
    return !section.isForReads()
        && technologies.size() > 1
        && technologies.size() == section.servers().size()
        && technologies.stream().map(Technology::id).distinct().count() == 1
        && technologies.get(0).has(ClusteringTrait.SINGLE_PRIMARY);
  }
}
