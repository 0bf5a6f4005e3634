package godmode.core.assembly.design;

import godmode.core.facts.fact.Attribute;
import godmode.core.facts.fact.Fact;
import godmode.core.facts.fact.Facts;
import godmode.core.facts.fact.RuleSubject;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.EnumSpelling;
import java.util.List;
import java.util.Optional;

/**
 * What the design record says about two copies of one fact.
 *
 * @param between both copies, the original first, or one store for its own replicas
 * @param declared the whole record
 */
public record DeclaredPair(String id, List<String> between, DeclaredValues declared)
    implements RuleSubject {

  private static final Attribute<Boolean> MAY_DISAGREE =
      new Attribute<>(
          "may-disagree",
          Boolean.class,
          Attribute.Kind.OBSERVABLE,
          Field.MAY_DISAGREE.pattern(),
          /* question= */ "");

  /** The fields of an entry. */
  public enum Field {
    BETWEEN,
    THROUGH,
    FACT,
    CUT_OFF,
    NORMALLY,
    CAN_DISAGREE,
    NOTE,
    HARM,
    MAY_DISAGREE,
    REJECTED;

    public String pattern() {
      return "pairs.*." + EnumSpelling.of(this);
    }

    public String agentPattern() {
      return "pairs.*.agent." + EnumSpelling.of(this);
    }

    public String path(String pair) {
      return DesignRecordKey.of(pattern(), pair);
    }
  }

  public static List<DeclaredPair> allOf(DeclaredValues declared) {
    return declared.keys("pairs").stream()
        .map(name -> new DeclaredPair(name, between(name, declared), declared))
        .toList();
  }

  /** Without {@code between}, the name lists the copies, as in "db and search". */
  private static List<String> between(String name, DeclaredValues declared) {
    List<String> copies = declared.list(Field.BETWEEN.path(name));
    return copies.isEmpty() ? List.of(name.split(" and ", -1)) : copies;
  }

  /** A person's answer. The word "none" takes a text back. */
  public Optional<String> text(Field field) {
    return declared.text(field.path(id)).filter(it -> !it.equals(DeclaredValues.NO_NEEDS));
  }

  public Optional<String> agentText(Field field) {
    return citation()
        .flatMap(unused -> declared.text(DesignRecordKey.of(field.agentPattern(), id)));
  }

  public Optional<Citation> citation() {
    return Citation.at(declared, DesignRecordKey.of("pairs.*.agent", id));
  }

  public List<SourceLocation> places(Field field) {
    return declared.at(field.path(id)).flatMap(it -> it.origin().place()).stream().toList();
  }

  public Fact<Boolean> mayDisagree() {
    return declared
        .at(Field.MAY_DISAGREE.path(id))
        .<Fact<Boolean>>map(
            it -> new Fact.Known<>(MAY_DISAGREE, Boolean.valueOf(it.text()), List.of(it.origin())))
        .orElseGet(() -> fact(MAY_DISAGREE));
  }

  @Override
  public Facts facts() {
    return Facts.none(id);
  }

  @Override
  public String component() {
    return "";
  }
}
