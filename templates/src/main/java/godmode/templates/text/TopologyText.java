package godmode.templates.text;

import godmode.core.evidence.Topology;
import godmode.core.report.ReportRequest;
import godmode.core.review.Review;
import godmode.templates.ValueFormat;

/** Every part of the system and every connection, and what was read to find them. */
final class TopologyText {
  private TopologyText() {}

  static void print(Review review, ReportRequest request, WrappingTextBuilder page) {
    Topology topology = review.topology();
    page.heading(
        review.system() + ": " + ValueFormat.count(topology.components().size(), "component"));
    page.paragraph(
        2,
        "shape: " + topology.classification().kind() + "; " + topology.classification().because());
    ComponentsText.print(review.topology(), page);
    ConnectionsText.print(review.topology().connections(), page);
    page.blank();
    ReadFilesText.print(review, request, page);
  }
}
