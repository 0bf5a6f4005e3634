package godmode.templates.document;

import godmode.core.design.CitedLocationChooser;
import godmode.core.evidence.Component;
import godmode.core.evidence.DetectionSite;
import godmode.core.fact.Fact;
import godmode.core.fact.FactOrigin;
import godmode.core.fact.SourceLocation;
import godmode.templates.UntrustedTextEscaper;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A place in the repository, as a link in a document.
 *
 * @param text such as {@code compose.yml:34}
 * @param href relative to the document
 */
public record EvidenceLink(String text, String href) {
  private static final int MAX = 3;

  /** The first few of these places, each once; what is for tests or development comes last. */
  static List<EvidenceLink> of(List<SourceLocation> places, String up) {
    return ordered(places).limit(MAX).map(place -> of(place, up)).toList();
  }

  /** The main file that shows a component: near the root, with the plainest name. */
  static List<EvidenceLink> of(Component component, String up) {
    return component.detectionSites().stream()
        .map(DetectionSite::at)
        .sorted(CitedLocationChooser.FIRST)
        .limit(1)
        .map(place -> of(place, up))
        .toList();
  }

  /** The first of these places. */
  static List<EvidenceLink> first(List<SourceLocation> places, String up) {
    return ordered(places).limit(1).map(place -> of(place, up)).toList();
  }

  private static Stream<SourceLocation> ordered(List<SourceLocation> places) {
    return places.stream()
        .distinct()
        .sorted(Comparator.comparing(CitedLocationChooser::isForDevelopment));
  }

  /** Where a fact stands. */
  static List<EvidenceLink> of(Fact<?> fact, String up) {
    return of(places(fact.origins()), up);
  }

  static List<SourceLocation> places(List<FactOrigin> origins) {
    return origins.stream().flatMap(origin -> origin.place().stream()).toList();
  }

  private static EvidenceLink of(SourceLocation place, String up) {
    return new EvidenceLink(
        place.toString(), up + UntrustedTextEscaper.link(place.file()) + "#L" + place.line());
  }
}
