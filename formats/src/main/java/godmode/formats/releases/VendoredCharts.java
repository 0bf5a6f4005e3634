package godmode.formats.releases;

import godmode.core.evidence.SourceFile;
import godmode.formats.RepositoryPath;
import godmode.formats.helm.ChartName;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Charts that a tool downloads to a folder: by {@code vendir.yml}, or Tanka's chart file. */
final class VendoredCharts {
  private VendoredCharts() {}

  /** By the folder that they are downloaded to. */
  static Map<String, ChartName> in(List<SourceFile> files) {
    Map<String, ChartName> found = new HashMap<>();
    for (SourceFile file : files) {
      boolean vendir = file.name().equals("vendir.yml") || file.name().equals("vendir.yaml");
      if (vendir || file.name().equals("chartfile.yaml")) {
        for (ConfigNode root : YamlReader.probe(file).roots()) {
          if (vendir) {
            vendir(file.folder(), root, found);
          } else {
            tanka(file.folder(), root, found);
          }
        }
      }
    }
    return found;
  }

  private static void vendir(String folder, ConfigNode root, Map<String, ChartName> into) {
    for (TreePath.Match one : TreePath.find(root, "directories/[]/contents/[]")) {
      String outer = one.above().get(one.above().size() - 2).text("path").orElse("");
      Optional<ConfigNode> chart = one.node().at("helmChart");
      chart
          .flatMap(found -> found.text("name"))
          .ifPresent(
              name ->
                  put(
                      folder,
                      RepositoryPath.join(outer, one.node().text("path").orElse("")),
                      ChartName.of(
                          name,
                          chart.flatMap(found -> found.text("repository.url")),
                          chart.flatMap(found -> found.text("version"))),
                      into));
    }
  }

  private static void tanka(String folder, ConfigNode root, Map<String, ChartName> into) {
    String below = root.text("directory").orElse("charts");
    for (TreePath.Match one : TreePath.find(root, "requires/[]")) {
      Optional<String> written = one.node().text("chart");
      if (written.isPresent()) {
        ChartName plain = ChartName.of(written.get(), Optional.empty(), one.node().text("version"));
        Optional<String> address =
            plain
                .repository()
                .flatMap(
                    name ->
                        root.at("repositories")
                            .flatMap(all -> HelmRepositoryNames.address(all, name)));
        ChartName chart =
            address.isPresent() ? ChartName.of(plain.name(), address, plain.version()) : plain;
        String path = one.node().text("directory").orElse(plain.name());
        put(folder, RepositoryPath.join(below, path), chart, into);
      }
    }
  }

  private static void put(
      String folder, String path, ChartName chart, Map<String, ChartName> into) {
    RepositoryPath.resolve(folder, path).ifPresent(found -> into.put(found, chart));
  }
}
