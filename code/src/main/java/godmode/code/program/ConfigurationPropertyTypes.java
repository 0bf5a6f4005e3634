package godmode.code.program;

import godmode.code.syntax.Declaration;
import godmode.code.syntax.Declaration.Kind;
import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the types that a framework binds to configuration, with the key of each property:
 * {@code @ConfigurationProperties} in Spring and Micronaut, and {@code @ConfigMapping} in Quarkus.
 * A type that is bound to several keys gets none.
 */
final class ConfigurationPropertyTypes {
  static final List<String> ANNOTATIONS = List.of("ConfigurationProperties", "ConfigMapping");
  private static final int DEPTH_MAX = 10;

  private final SourceIndex index;
  private final StringEvaluator texts;
  private final Set<String> read = new HashSet<>();
  private final Map<String, List<NameBindings>> byName = new HashMap<>();

  /** The configuration prefixes of each type, by its location. */
  private final Map<SourceLocation, Set<String>> prefixes = new HashMap<>();

  /**
   * A type bound to a configuration prefix.
   *
   * @param prefix with a dot at its end, if it is not empty
   */
  record Bound(NameBindings type, String prefix) {}

  /** Finds the annotated types, the types of their members, and those that factory methods bind. */
  ConfigurationPropertyTypes(SourceIndex index, List<KeywordScanResult> speaking) {
    this.index = index;
    this.texts = new StringEvaluator(index, Optional.empty());
    speaking.parallelStream().forEach(index::types);
    for (NameBindings type : speaking.stream().flatMap(source -> add(source).stream()).toList()) {
      prefix(type.owner(), type).ifPresent(prefix -> bind(new Bound(type, prefix), 0));
      for (Declaration method : type.owner().members()) {
        if (method.annotation(Set.of("Bean")).isPresent()) {
          prefix(method, type)
              .flatMap(prefix -> load(method, type.folder()).map(made -> new Bound(made, prefix)))
              .ifPresent(made -> bind(made, 0));
        }
      }
    }
  }

  private List<NameBindings> add(KeywordScanResult source) {
    List<NameBindings> types = read.add(source.file().path()) ? index.types(source) : List.of();
    types.forEach(
        type -> byName.computeIfAbsent(type.owner().name(), unused -> new ArrayList<>()).add(type));
    return types;
  }

  /**
   * The type of a member, even from a file of the module that does not mention the configuration.
   */
  private Optional<NameBindings> load(Declaration member, String folder) {
    if (type(member.type(), folder).isEmpty()) {
      index.named(JavaNames.simple(member.type())).stream()
          .filter(source -> source.folder().equals(folder))
          .forEach(this::add);
    }
    return type(member.type(), folder);
  }

  /** The type of a module by that name; else the only one of the repository. */
  private Optional<NameBindings> type(String name, String folder) {
    List<NameBindings> all = byName.getOrDefault(JavaNames.simple(name), List.of());
    List<NameBindings> near = all.stream().filter(type -> type.folder().equals(folder)).toList();
    List<NameBindings> found = near.isEmpty() ? all : near;
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private Optional<String> prefix(Declaration of, NameBindings type) {
    return said(of, type, Set.copyOf(ANNOTATIONS))
        .map(prefix -> prefix.isEmpty() || prefix.endsWith(".") ? prefix : prefix + ".");
  }

  /** The value of one of some annotations; empty if it is not there or not known. */
  private Optional<String> said(Declaration of, NameBindings type, Set<String> annotations) {
    return of.annotation(annotations)
        .flatMap(use -> JavaNames.annotationValue(use, Set.of("prefix", "value")))
        .flatMap(value -> texts.known(value, type));
  }

  private void bind(Bound bound, int depth) {
    SourceLocation at = bound.type().owner().at();
    prefixes.computeIfAbsent(at, unused -> new TreeSet<>()).add(bound.prefix());
    for (Declaration member :
        depth < DEPTH_MAX ? properties(bound).toList() : List.<Declaration>of()) {
      load(member, bound.type().folder())
          .filter(inner -> !inner.owner().at().equals(at))
          .ifPresent(inner -> bind(new Bound(inner, key(bound, member) + "."), depth + 1));
    }
  }

  private static Stream<Declaration> properties(Bound of) {
    Declaration type = of.type().owner();
    return type.members().stream()
        .filter(
            member ->
                member.is(Kind.METHOD)
                    ? type.is(Kind.INTERFACE) && member.members().isEmpty()
                    : member.is(Kind.PARAMETER)
                        || (member.is(Kind.FIELD) && !member.has("static")));
  }

  private static Optional<Declaration> property(Bound of, String name) {
    return properties(of).filter(member -> member.name().equals(name)).findFirst();
  }

  private String key(Bound of, Declaration member) {
    return of.prefix() + said(member, of.type(), Set.of("WithName")).orElse(member.name());
  }

  /** A type of a module that is bound to exactly one prefix. */
  Optional<Bound> bound(String name, String folder) {
    return type(name, folder)
        .flatMap(
            type ->
                Optional.ofNullable(prefixes.get(type.owner().at()))
                    .filter(all -> all.size() == 1)
                    .map(all -> new Bound(type, all.iterator().next())));
  }

  /** The type of a property, bound below the prefix of its owner. */
  Optional<Bound> inside(Bound outer, String name) {
    return property(outer, name)
        .flatMap(
            member ->
                type(member.type(), outer.type().folder())
                    .map(inner -> new Bound(inner, key(outer, member) + ".")));
  }

  /** The placeholder that a property stands for: {@code ${stock.url:http://stock}}. */
  Optional<String> placeholder(Bound of, String name) {
    return property(of, name)
        .map(member -> ConfigurationPlaceholders.of(key(of, member), standard(of.type(), member)));
  }

  private Optional<String> standard(NameBindings type, Declaration member) {
    return member.is(Kind.FIELD)
        ? texts.known(member.body(), type)
        : said(member, type, Set.of("DefaultValue", "WithDefault"));
  }
}
