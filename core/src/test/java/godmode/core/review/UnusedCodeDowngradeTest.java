package godmode.core.review;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.design.CodeFlow;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.fact.Attributes;
import godmode.core.fact.FactOrigin;
import godmode.core.fact.Facts;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.OnlyUser;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusedCodeDowngradeTest {
  private static final SourceLocation AT = new SourceLocation("Bank.java", 3, 1);
  private static final RuleOutcome FOUND =
      RuleOutcome.violated(Severity.WARNING, "Bank.pay waits for ever")
          .because("Nothing ends it.")
          .fix(Fix.needsDecision("Give it a time."));

  private static RuleOutcome told(Facts facts) {
    CodeFlow flow =
        new CodeFlow(
            "Bank.pay",
            CodeFlowKind.REMOTE_CLIENT,
            "shop",
            List.of(new CodeFlowStep("pays", AT)),
            facts);
    return UnusedCodeDowngrade.tell(FOUND, flow);
  }

  @Test
  void a_hazard_in_unused_code_is_downgraded_to_info_with_a_note() {
    FactOrigin seen = new FactOrigin.Detected(AT, "java", InferenceLevel.INFERRED);
    Facts facts =
        Facts.about("Bank.pay").add(Attributes.ONLY_USED_BY, OnlyUser.TESTS, seen).facts();

    RuleOutcome.Violated told = (RuleOutcome.Violated) told(facts);

    assertThat(told.severity()).isEqualTo(Severity.INFO);
    assertThat(told.what()).isEqualTo("Bank.pay waits for ever; only tests use its class");
    assertThat(told.because()).isEqualTo("Nothing ends it.");
  }

  @Test
  void other_findings_are_unchanged() {
    assertThat(told(Facts.none("Bank.pay"))).isSameAs(FOUND);
  }
}
