package godmode.core.facts.fact;

import godmode.core.facts.vocabulary.Orchestrator;
import java.util.Optional;

/** Something that a rule can evaluate. Each rule evaluates one subject of one kind at a time. */
public interface RuleSubject {
  /** Its name in reports; unique among the subjects of its kind. */
  String id();

  /** The component a finding about it belongs to. */
  String component();

  /** Everything known about it. */
  Facts facts();

  /** What is known about one attribute. */
  default <T> Fact<T> fact(Attribute<T> attribute) {
    return facts().get(attribute);
  }

  /**
   * Whether the files leave open what it runs, so that all that follows from the product is a
   * guess.
   */
  default boolean isProductGuessed() {
    return facts().mentions(Attributes.PRODUCT_GUESSED)
        && Ground.ofAny(fact(Attributes.TECHNOLOGY).origins()) != Ground.ANSWERED;
  }

  /** Whether it is a guess that it keeps any data. */
  default boolean isDataGuessed() {
    return isProductGuessed() || fact(Attributes.DATA_GUESSED).value().orElse(false);
  }

  /** Whether a cloud provider runs it. */
  default boolean isManaged() {
    return fact(Attributes.ORCHESTRATOR).value().equals(Optional.of(Orchestrator.MANAGED));
  }
}
