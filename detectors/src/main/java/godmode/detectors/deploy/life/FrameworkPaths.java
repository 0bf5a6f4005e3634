package godmode.detectors.deploy.life;

import godmode.core.assembly.evidence.SourceFile;
import godmode.core.facts.vocabulary.BundledText;
import godmode.core.facts.vocabulary.EnumSpelling;
import godmode.detectors.app.modules.Modules;
import godmode.detectors.deploy.life.WrittenPaths.Content;
import godmode.detectors.deploy.life.WrittenPaths.Written;
import godmode.formats.LineIndex;
import godmode.formats.build.Dependency;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the paths that the settings files of an application name, by {@code framework-paths.tsv}.
 */
final class FrameworkPaths {
  private record Row(
      String name,
      Content content,
      Pattern files,
      Pattern setting,
      String path,
      Optional<Pattern> needs,
      Pattern unless) {}

  private static final List<Row> ROWS =
      BundledText.rows(FrameworkPaths.class, "framework-paths.tsv")
          .map(
              it ->
                  new Row(
                      it[0],
                      EnumSpelling.parse(Content.class, it[1]),
                      Pattern.compile(it[2]),
                      Pattern.compile(it[3]),
                      it[4],
                      Optional.of(it[5]).filter(cell -> !cell.equals("-")).map(Pattern::compile),
                      Pattern.compile(it[6])))
          .toList();

  private FrameworkPaths() {}

  static Stream<Written> of(LivingUnit living, boolean mayUseObjectStore) {
    List<SourceFile> candidates =
        living.image().files().stream()
            .filter(
                it ->
                    it.path().contains("settings")
                        || it.path().contains("config/")
                        || it.name().endsWith(".prisma"))
            .filter(it -> isOwn(it, living))
            .toList();
    return ROWS.stream()
        .filter(row -> row.content() == Content.DATABASE || !mayUseObjectStore)
        .flatMap(row -> written(row, candidates, living).stream());
  }

  /** The folder of a module may hold other modules, whose settings are not those of this image. */
  private static boolean isOwn(SourceFile file, LivingUnit living) {
    return Modules.of(living.repository()).around(file).equals(living.image().module());
  }

  private static Optional<Written> written(
      Row row, List<SourceFile> candidates, LivingUnit living) {
    List<SourceFile> files =
        candidates.stream().filter(it -> row.files().matcher(it.path()).matches()).toList();
    List<SourceFile> setters =
        files.stream().filter(it -> row.setting().matcher(text(it)).find()).toList();
    if (setters.size() != 1 || mayBeElsewhere(row, files, living) || !isUsed(row, living)) {
      return Optional.empty();
    }
    SourceFile file = setters.get(0);
    return row.setting()
        .matcher(text(file))
        .results()
        .findFirst()
        .map(
            it ->
                new Written(
                    List.of(
                        it.groupCount() == 0 ? row.path() : row.path().replace("$1", it.group(1))),
                    row.name() + " points there",
                    row.content(),
                    new LineIndex(text(file)).place(file.path(), it.start())));
  }

  private static boolean mayBeElsewhere(Row row, List<SourceFile> files, LivingUnit living) {
    return Stream.of(
            // Generated settings name other products in their comments.
            files.stream().map(it -> text(it).replaceAll("(?m)^\\s*(#|//).*", "")),
            living.variables().stream().map(RawSetting::key),
            living.unit().variables().values().keySet().stream(),
            living.image().module().stream()
                .flatMap(it -> it.dependencies().stream())
                .map(Dependency::coordinate))
        .flatMap(it -> it)
        .anyMatch(row.unless().asPredicate());
  }

  private static boolean isUsed(Row row, LivingUnit living) {
    return row.needs().stream()
        .allMatch(
            needs ->
                living.image().files().stream()
                    .filter(it -> it.name().matches(".*\\.(py|rb|cs)"))
                    .anyMatch(it -> needs.matcher(text(it)).find()));
  }

  private static String text(SourceFile file) {
    return file.text().orElse("");
  }
}
