package godmode.formats.releases;

import godmode.core.catalog.ChartVersion;
import godmode.core.fact.SourceLocation;
import godmode.formats.helm.ChartName;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.List;

/**
 * The probes that {@code app-template} adds to containers. They are enabled by default up to
 * version 2, and disabled by default from version 3.
 */
final class AppTemplateProbes {
  private static final ChartVersion OFF_FROM = ChartVersion.of("3");

  private final boolean areOn;

  AppTemplateProbes(ChartName chart) {
    this.areOn =
        chart.version().map(ChartVersion::of).filter(v -> v.compareTo(OFF_FROM) >= 0).isEmpty();
  }

  /** As a container has them: {@code readinessProbe} and others. */
  List<ConfigNode.Entry> of(ConfigNode container) {
    List<ConfigNode.Entry> found = new ArrayList<>();
    SourceLocation at = container.place();
    for (String kind : List.of("liveness", "readiness", "startup")) {
      ConfigNode written = container.get("probes." + kind).orElse(ConfigTreeCopier.empty(at));
      if (written.at("enabled").flatMap(ConfigNode::flag).orElse(areOn)) {
        boolean isCustom = written.at("custom").flatMap(ConfigNode::flag).orElse(false);
        ConfigNode spec = written.at("spec").orElse(ConfigTreeCopier.empty(written.place()));
        String way = written.at("path").isPresent() ? "httpGet" : "tcpSocket";
        ConfigNode probe = isCustom ? spec : ConfigTreeCopier.with(spec, way, written);
        found.add(new ConfigNode.Entry(kind + "Probe", written.place(), probe));
      }
    }
    return found;
  }
}
