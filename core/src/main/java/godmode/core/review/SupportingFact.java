package godmode.core.review;

import godmode.core.fact.Attribute;
import godmode.core.fact.Fact;
import godmode.core.fact.FactOrigin;
import java.util.List;

/**
 * A fact that an outcome rests on.
 *
 * @param text the fact as {@code name = value}
 */
public record SupportingFact(String text, FactOrigin origin) {
  /** Every reason behind a fact. */
  public static List<SupportingFact> of(Fact<?> fact) {
    return fact.match(
        known ->
            known.reasons().stream()
                .map(origin -> of(known.attribute(), known.known(), origin))
                .toList(),
        disputed -> disputed.sides().stream().flatMap(side -> of(side).stream()).toList(),
        unknown -> List.of());
  }

  /** Whether it is about that attribute. */
  boolean isOf(Attribute<?> attribute) {
    return text.startsWith(attribute.label() + " = ");
  }

  private static SupportingFact of(Attribute<?> attribute, Object value, FactOrigin origin) {
    return new SupportingFact(attribute.label() + " = " + value, origin);
  }
}
