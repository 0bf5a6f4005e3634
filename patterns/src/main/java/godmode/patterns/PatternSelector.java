package godmode.patterns;

import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.SourceLocation;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Selects the patterns that a design record calls for. */
public final class PatternSelector {
  private static final Set<Theme> CHOICES =
      EnumSet.of(Theme.DEPLOYMENT, Theme.CRDT, Theme.EXPERIMENT);

  private final DeclaredValues declared;

  private PatternSelector(DeclaredValues declared) {
    this.declared = declared;
  }

  /** Looks at what people declared. */
  public static PatternSelector of(DeclaredValues declared) {
    return new PatternSelector(declared);
  }

  /**
   * A declared value and the patterns that it calls for.
   *
   * @param path of the value
   * @param at where it stands, if in a file
   * @param patterns all of them; among deployments and among replicated types, any one is enough
   */
  public record Followed(
      String path, String value, Optional<SourceLocation> at, List<Pattern> patterns) {
    public Followed {
      patterns = List.copyOf(patterns);
    }

    /** Whether the patterns are alternatives. */
    public boolean isChoice() {
      return patterns.size() > 1
          && patterns.stream().allMatch(one -> CHOICES.contains(one.theme()));
    }
  }

  /**
   * A cluster as the design record declares it.
   *
   * @param name a valid Kubernetes and Compose name
   * @param members as declared; possibly an unsupported size
   * @param at where it is declared, if in a file
   */
  public record Deployed(String name, Optional<String> members, Optional<SourceLocation> at) {}

  /**
   * Every value that asks for one of these patterns, in the order of the record; of a value first
   * what else follows from it, then each kind of alternatives.
   */
  public List<Followed> followed(List<Pattern> patterns) {
    List<Followed> found = new ArrayList<>();
    declared
        .all()
        .forEach(
            (path, value) -> {
              List<Pattern> its =
                  patterns.stream().filter(one -> isMet(one, path, value.text())).toList();
              Map<Optional<Theme>, List<Pattern>> kinds =
                  its.stream()
                      .collect(
                          Collectors.groupingBy(
                              one -> Optional.of(one.theme()).filter(CHOICES::contains),
                              LinkedHashMap::new,
                              Collectors.toList()));
              kinds.values().stream()
                  .map(some -> new Followed(path, value.text(), value.origin().place(), some))
                  .forEach(found::add);
            });
    return found;
  }

  private static boolean isMet(Pattern pattern, String path, String text) {
    return pattern.decisions().stream()
        .anyMatch(decision -> isAt(decision.path(), path) && decision.isMetBy(text));
  }

  private static boolean isAt(String wanted, String path) {
    List<String> parts = DesignRecordKey.split(wanted);
    List<String> names = DesignRecordKey.split(path);
    return parts.size() == names.size()
        && IntStream.range(0, parts.size())
            .allMatch(i -> parts.get(i).equals("*") || parts.get(i).equals(names.get(i)));
  }

  /** The stores that run what a pattern deploys, in the order of the record. */
  public List<Deployed> deployedBy(Pattern pattern) {
    List<Deployed> found = new ArrayList<>();
    for (String store : declared.keys("stores")) {
      String path = "stores." + DesignRecordKey.key(store);
      Optional<String> technology = declared.text(path + ".technology");
      if (technology.filter(one -> isMet(pattern, path + ".technology", one)).isPresent()) {
        Optional<DeclaredValues.Declared> nodes =
            declared.at(path + ".nodes").or(() -> declared.at("consensus.members"));
        found.add(
            new Deployed(
                label(store),
                nodes.map(DeclaredValues.Declared::text),
                nodes.flatMap(one -> one.origin().place())));
      }
    }
    return found;
  }

  /** The number of zones that voters are in; 0 if not declared. */
  public int zones() {
    return declared.list("consensus.zones").size();
  }

  /** Converts a name to a valid resource name. */
  private static String label(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String label = plain.replaceAll("^[^a-z]+|-+$", "");
    return label.isEmpty() ? "store" : label.substring(0, Math.min(label.length(), 40));
  }
}
