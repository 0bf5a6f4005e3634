package godmode.templates.text;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.facts.fact.FactOrigin;
import godmode.core.facts.fact.InferenceLevel;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.review.SupportingFact;
import godmode.interview.AnswerChoices;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.QuestionTopic;
import godmode.interview.advice.Recommendation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuestionTextTest {
  private static final QuestionField PARTITION =
      new QuestionField(
          List.of("data.events.partition"),
          "in a partition",
          "If the network splits between the copies of events, what must happen?",
          AnswerChoices.PARTITION,
          "refuse",
          Optional.of(new Question.Proposal("refuse", "Apache Kafka as it comes refuses (CP)")),
          "",
          Optional.empty(),
          QuestionField.Role.NEEDED);

  private static final Question GATE =
      new Question(
          "cap events",
          QuestionTopic.CAP,
          "What must hold for events (kafka)?",
          List.of("unstated-trade-off"),
          List.of("one-copy", "latest"),
          List.of(seen("members = 3", 16), seen("members = 3", 22), seen("copies = 2", 30)),
          List.of(PARTITION),
          List.of());

  private static Progress progress(String remark) {
    return new Progress(2, 7, remark, (path, text) -> Optional.empty());
  }

  @Test
  void a_question_shows_progress_and_lists_each_fact_once() {
    assertThat(QuestionText.head(GATE, progress(""), ReportRequest.WHOLE, true))
        .isEqualTo(
            """

            [2 of about 7] What must hold for events (kafka)?
                members = 3  compose.yaml:16 and 1 more
                copies = 2   compose.yaml:30
            """);
  }

  @Test
  void a_repeated_question_says_why_it_is_asked_again() {
    assertThat(
            QuestionText.head(
                GATE, progress("CRASH: both cannot hold."), ReportRequest.WHOLE, true))
        .contains("    CRASH: both cannot hold.\n");
  }

  @Test
  void choices_are_numbered_and_include_dont_know_where_allowed() {
    assertThat(QuestionText.choices(PARTITION, false, true, ReportRequest.WHOLE))
        .containsExactly(
            "    1 refuse       the minority side returns errors, data stays consistent",
            "    2 serve        both sides keep accepting requests, conflicts are resolved\n"
                + "                   later",
            "    3 single-copy  no replica, the store may be unavailable");
    assertThat(QuestionText.choices(PARTITION, true, true, ReportRequest.WHOLE))
        .last()
        .asString()
        .startsWith("    0 not sure");
  }

  @Test
  void the_hint_shows_the_default_and_its_reason() {
    assertThat(QuestionText.hint(PARTITION, ReportRequest.WHOLE))
        .isEqualTo("    Enter for refuse: Apache Kafka as it comes refuses (CP)\n");
    assertThat(QuestionText.prompt(Optional.of("refuse"))).isEqualTo("    [refuse] > ");
  }

  @Test
  void a_form_shows_current_values_and_marks_missing_ones() {
    assertThat(
            QuestionText.form(
                QuestionText.rows(List.of(PARTITION), Map.of(), ReportRequest.WHOLE),
                ReportRequest.WHOLE))
        .isEqualTo("     1  in a partition  ?\n");
    assertThat(
            QuestionText.rows(
                List.of(PARTITION), Map.of("data.events.partition", "serve"), ReportRequest.WHOLE))
        .containsExactly(new QuestionText.Row("in a partition", "serve", 14));
  }

  @Test
  void a_recommendation_lists_the_rejected_alternatives() {
    Recommendation outbox =
        new Recommendation(
            "outbox",
            "transactions",
            "orders",
            "a transactional outbox in orders",
            "A crash between the two leaves one without the other.",
            List.of(new Recommendation.Rejected("a dual write", "the process can die between")),
            List.of("Richardson, Microservices Patterns, 2018"));

    assertThat(QuestionText.follows(List.of(outbox), ReportRequest.WHOLE))
        .startsWith("    Recommended: a transactional outbox in orders\n")
        .endsWith("    Rejected:    a dual write: the process can die between\n");
    assertThat(QuestionText.advice(outbox, ReportRequest.WHOLE))
        .contains("A crash between the two")
        .contains("see Richardson");
  }

  private static SupportingFact seen(String text, int line) {
    return new SupportingFact(
        text,
        new FactOrigin.Detected(
            new SourceLocation("compose.yaml", line, 3), "compose", InferenceLevel.STATED));
  }
}
