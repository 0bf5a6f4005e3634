package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ClusterSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import java.util.List;

/** Services of a Compose project that are the members of one cluster. */
@AutoService(Detector.class)
public final class ClusterDetector implements Detector {
  @Override
  public String id() {
    return "compose-clusters";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    List<AnalyzedComposeProject> projects = AnalyzedComposeProject.of(units, known);
    for (AnalyzedComposeProject project : projects) {
      for (Container container : project.containers()) {
        MembersFromOtherComposeFiles.joined(container, project, projects)
            .ifPresent(
                joined ->
                    project
                        .evidenceSinks(id(), sink, container)
                        .forEach(
                            out ->
                                out.stated(
                                    new ClusterSeen(joined.technology(), joined.names()),
                                    joined.at())));
        for (ComposeMembership membership : ComposeMembership.shownBy(container, project)) {
          String technology =
              project.technology(membership.members().get(0)).map(Technology::id).orElse("redis");
          List<String> names = membership.members().stream().map(Container::name).toList();
          SourceLocation at = membership.at();
          project
              .evidenceSinks(id(), sink, container)
              .forEach(out -> out.stated(new ClusterSeen(technology, names), at));
        }
      }
    }
  }
}
