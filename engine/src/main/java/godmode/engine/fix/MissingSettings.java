package godmode.engine.fix;

import godmode.core.catalog.DocumentedSetting;
import godmode.core.catalog.SettingSyntax;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.design.Cluster;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.engine.fix.EditPlanner.Addition;
import godmode.engine.fix.Target.Site;
import godmode.formats.edit.EditRefused;
import godmode.formats.edit.SettingInserter;
import godmode.formats.edit.SettingInserter.Setting;
import godmode.formats.edit.YamlSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the place and the spelling for a setting that no file has yet. */
final class MissingSettings {
  /** Their images turn every variable into a setting. Others read only documented variables. */
  private static final Set<String> ANY_VARIABLE =
      Set.of("kafka", "kafka-connect", "etcd", "keycloak", "elasticsearch", "opensearch", "pulsar");

  /** Pseudo settings that describe the container. Nothing can be added beside them. */
  private static final Set<String> OF_CONTAINER =
      Set.of("FLOATING_IMAGE", "CONTAINER_MEMORY", "PROBE", "NETWORK_STORAGE");

  private final TechnologyLookup catalog;

  MissingSettings(TechnologyLookup catalog) {
    this.catalog = catalog;
  }

  /** The setting as the product names it, and its value. */
  private record Wanted(Technology technology, String key, String value) {}

  /** One addition for each server. */
  List<Addition> additions(Target target) {
    Wanted wanted =
        wanted(target)
            .orElseThrow(
                () -> new EditRefused("no file sets " + target.attribute().label() + " directly"));
    String prefix = wanted.technology().id() + ":";
    List<Site> neighbors =
        target.owners().stream()
            .flatMap(owner -> owner.facts().all().stream())
            .filter(fact -> fact.attribute().name().startsWith(prefix))
            .flatMap(Target::sites)
            .filter(site -> !site.key().isEmpty() && !OF_CONTAINER.contains(site.key()))
            .distinct()
            .toList();
    List<SourceLocation> servers =
        target.sites(Attribute.setting(wanted.technology().id(), "configuration")).stream()
            .map(Site::at)
            .distinct()
            .toList();
    if (servers.isEmpty()) {
      throw new EditRefused("no file holds the settings that " + wanted.key() + " belongs to");
    }
    return servers.stream().map(at -> addition(wanted, at, neighbors, target)).toList();
  }

  private Optional<Wanted> wanted(Target target) {
    String name = target.attribute().name();
    if (target.attribute().isSetting()) {
      return catalog
          .byId(name.substring(0, name.indexOf(':')))
          .map(it -> new Wanted(it, target.attribute().label(), target.value()));
    }
    return target.owners().stream()
        .filter(Cluster.class::isInstance)
        .flatMap(it -> ((Cluster) it).technology().stream())
        .flatMap(
            technology ->
                technology.settings().stream()
                    .filter(it -> it.mappings().containsKey(name))
                    .map(it -> new Wanted(technology, it.key(), word(it, name, target.value()))))
        .findFirst();
  }

  /** The product's word for a value of our vocabulary. */
  private static String word(DocumentedSetting setting, String attribute, String value) {
    return setting.mappings().getOrDefault(attribute, new TreeMap<>()).entrySet().stream()
        .filter(it -> it.getValue().equals(value))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(value);
  }

  /**
   * @param at the first setting of a server, or the server itself if it has none
   */
  private static Addition addition(
      Wanted wanted, SourceLocation at, List<Site> neighbors, Target target) {
    if (wanted.key().startsWith("spec.")) {
      return new Addition(
          at,
          text ->
              SettingInserter.nested(
                      YamlSource.at(text, at), List.of(), wanted.key(), wanted.value())
                  .text());
    }
    List<Site> near = neighbors.stream().filter(it -> it.at().file().equals(at.file())).toList();
    Optional<SourceLocation> image =
        target.sites(Attributes.VERSION).stream()
            .map(Site::at)
            .filter(it -> it.file().equals(at.file()))
            .min(Comparator.comparing(it -> Math.abs(it.line() - at.line())));
    return new Addition(
        at,
        text -> {
          Optional<String> written =
              near.stream()
                  .filter(site -> site.at().equals(at))
                  .map(Site::key)
                  .findFirst()
                  .or(() -> SettingInserter.keyAt(text, at));
          SourceLocation container = written.isPresent() ? at : image.orElse(at);
          Setting setting = spelled(wanted, container, written.orElse(""), near, text);
          return written.isPresent()
              ? SettingInserter.beside(text, at, written.get(), setting)
              : SettingInserter.toContainer(text, container, setting);
        });
  }

  private static Setting spelled(
      Wanted wanted, SourceLocation at, String neighbor, List<Site> near, String text) {
    SettingSyntax syntax = wanted.technology().spelling();
    String dashed = wanted.key().replace('_', '-');
    boolean singleDash = syntax.options().contains("-{key}={value}"); // Go's flag package
    Optional<String> option =
        syntax.options().stream()
            .findFirst()
            .map(it -> it.replace("{key}", singleDash ? dashed : wanted.key()))
            .map(it -> it.replace("{value}", wanted.value()));
    return new Setting(
        nestedKey(wanted, at, near), wanted.value(), variable(wanted, at, neighbor, text), option);
  }

  /** The key with the sections above it, for products whose settings have some. */
  private static String nestedKey(Wanted wanted, SourceLocation at, List<Site> near) {
    SettingSyntax syntax = wanted.technology().spelling();
    if (syntax.parentKeys().isEmpty() || !YamlSource.isYaml(at.file())) {
      return wanted.key();
    }
    String key =
        wanted.technology().setting(wanted.key()).stream()
            .flatMap(it -> it.aliases().stream())
            .filter(it -> it.endsWith("." + wanted.key()))
            .findFirst()
            .orElse(wanted.key());
    boolean ownFile = syntax.files().stream().anyMatch(at.file()::endsWith);
    return syntax.parentKeys().stream()
        .filter(it -> ownFile || near.stream().anyMatch(site -> site.key().startsWith(it + ".")))
        .findFirst()
        .map(it -> it + "." + key)
        .orElse(key);
  }

  /** The variable in the pattern that the file uses, or else the documented one. */
  private static Optional<String> variable(
      Wanted wanted, SourceLocation at, String neighbor, String text) {
    Technology technology = wanted.technology();
    Optional<String> documented =
        technology.setting(wanted.key()).flatMap(DocumentedSetting::environment);
    if (!ANY_VARIABLE.contains(technology.id())) {
      return documented.filter(unused -> isOfficial(technology, SettingInserter.imageAt(text, at)));
    }
    List<String> patterns = technology.spelling().environment();
    String upper = wanted.key().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    return patterns.stream()
        .filter(it -> neighbor.startsWith(start(it)))
        .findFirst()
        .or(() -> patterns.stream().filter(it -> text.contains(start(it))).findFirst())
        .or(() -> patterns.size() == 1 ? Optional.of(patterns.get(0)) : Optional.empty())
        .map(it -> it.replace("{KEY}", upper).replace("{key}", wanted.key()))
        .or(() -> documented);
  }

  /** The catalog documents the variables of its first image; other images have their own. */
  private static boolean isOfficial(Technology technology, Optional<String> image) {
    return image
        .map(it -> it.replaceFirst("^([^/]*\\.[^/]*/)?(library/)?([^:@]*).*", "$3"))
        .equals(technology.fingerprints().images().stream().findFirst());
  }

  private static String start(String pattern) {
    return pattern.substring(0, pattern.indexOf('{'));
  }
}
