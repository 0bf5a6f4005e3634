package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The screens about facts that are kept twice. */
class PairInterviewRunTest {
  private static final String RECORD = ".godmode/shop.design.yaml";

  private Repository shop;

  @BeforeEach
  void answerAllButThePairs(@TempDir Path folder) throws IOException {
    shop =
        new Repository(folder.resolve("shop"))
            .with(
                "compose.yaml",
                """
      name: shop
      services:
        web:
          image: acme/web:1
          ports: ["8080:8080"]
          environment: {DATABASE_URL: "postgresql://db:5432/app", REDIS_URL: "redis://redis:6379"}
        db: {image: "postgres:17", volumes: ["data:/var/lib/postgresql/data"]}
        redis: {image: "redis:7"}
      volumes: {data: {}}
      """)
            .with(
                RECORD,
                """
      schema: 1
      functions:
        buy: {covers: [web], on-failure: may-stop, without: {stops: [db, redis]}}
      data:
        orders: {stores: [db], backup: snapshots}
      """);
  }

  private String typing(String... lines) throws IOException {
    return TypedSession.on("dumb", "\n" + String.join("\n", lines) + "\n".repeat(5), shop, "--cap")
        .everything();
  }

  @Test
  void enter_and_unknown_keys_record_nothing() throws IOException {
    assertThat(typing("z", "", "a b"))
        .containsSubsequence(
            "Does redis hold a copy of data in db?",
            "Is that what you want?",
            "none of the keys",
            "Name two places");
    assertThat(shop.text(RECORD)).doesNotContain("pairs");
  }

  @Test
  void an_unwanted_difference_fails_the_check() throws IOException {
    assertThat(shop.command("check").code()).isZero();
    typing("3", "t", "entries never expire", "n", "a price", "Buyers see old prices");
    assertThat(shop.text(RECORD))
        .contains(
            "fact: a price",
            "normally: lags",
            "can-disagree: true",
            "note: entries never expire",
            "harm: Buyers see old prices",
            "may-disagree: false");
    assertThat(shop.command("check").code()).isEqualTo(1);
  }

  @Test
  void without_a_known_writer_the_answer_leaves_the_grid_alone() throws IOException {
    assertThat(typing("1"))
        .containsSubsequence("from redis: the request fails (a guess)", "accepts work (A)");
    assertThat(shop.text(RECORD)).contains("stops: [db, redis]", "cut-off: accepts");
  }

  @Test
  void a_pair_is_rejected_and_another_is_added() throws IOException {
    typing("x", "db api.stripe.com", "m");
    assertThat(shop.text(RECORD))
        .containsSubsequence(
            "rejected: true", "between: [db, api.stripe.com]", "may-disagree: false")
        .doesNotContain("can-disagree");
  }

  @Test
  void the_answers_template_has_the_pairs() throws IOException {
    assertThat(shop.design("--cap", "--answers-template").out())
        .containsSubsequence("pairs:", "db and redis:", "Is that what you want?", "#may-disagree:");
  }
}
