package godmode.templates.xml;

import com.google.auto.service.AutoService;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.report.ReportWriter;
import godmode.core.judgment.review.Finding;
import godmode.core.judgment.review.MergeGate;
import godmode.core.judgment.review.Review;
import godmode.templates.FindingLocation;
import godmode.templates.UntrustedTextEscaper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the new findings in Checkstyle's XML format, sorted by file and then by line. */
@AutoService(ReportWriter.class)
public final class CheckstyleReport implements ReportWriter {
  private record Located(SourceLocation at, Finding finding) {}

  @Override
  public String format() {
    return "checkstyle";
  }

  @Override
  public void write(Review review, ReportRequest request, Appendable out) throws IOException {
    SortedMap<String, List<Located>> findingsByFile = new TreeMap<>();
    for (Finding finding : request.gate().newFindings(review.findings())) {
      // The format needs a file and a line, so each finding is reported at one location.
      SourceLocation at = FindingLocation.of(finding, review);
      findingsByFile
          .computeIfAbsent(at.file(), unused -> new ArrayList<>())
          .add(new Located(at, finding));
    }
    XmlWriter xml = new XmlWriter();
    xml.open("checkstyle", "version", "4.3");
    findingsByFile.forEach(
        (file, findings) -> {
          xml.open("file", "name", UntrustedTextEscaper.line(file));
          findings.sort((a, b) -> a.at().compareTo(b.at()));
          findings.forEach(located -> writeError(xml, located, request.gate()));
          xml.close();
        });
    xml.close();
    out.append(xml.document());
  }

  private static void writeError(XmlWriter xml, Located located, MergeGate gate) {
    Finding finding = located.finding();
    xml.empty(
        "error",
        "line",
        Integer.toString(located.at().line()),
        "column",
        Integer.toString(located.at().column()),
        "severity",
        finding.severity().word(),
        "message",
        UntrustedTextEscaper.line(finding.what())
            + ". Fix: "
            + UntrustedTextEscaper.line(
                (finding.fix() + " " + String.join(" ", gate.notesOn(finding))).strip()),
        "source",
        "godmode." + finding.rule());
  }
}
