package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The question whether to show the automatic fixes at the end of an interview. */
class FixOfferRunTest {
  private static final String COMPOSE =
      """
      name: shop
      services:
        kafka:
          image: apache/kafka:3.9.0
          restart: unless-stopped
          environment:
            KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: 'true'
            KAFKA_LOG_DIRS: /var/lib/kafka/data
          volumes: ["data:/var/lib/kafka/data"]
      volumes: {data: {}}
      """;
  private static final String FIXED = COMPOSE.replace("'true'", "'false'");
  private static final String OFFER = "Show the automatic fixes now? [y/N]";
  private static final String EDIT = "Apply this edit?";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"\n", "n\n", "later\n", ""})
  void anything_but_yes_shows_no_edit_and_changes_no_file(String answer) throws IOException {
    Repository shop = shop();

    String screen = interview(shop, answer, "y\n");

    assertThat(screen).containsOnlyOnce(OFFER).doesNotContain(EDIT);
    assertThat(shop.text("compose.yaml")).isEqualTo(COMPOSE);
  }

  @Test
  void yes_shows_the_edits_and_writes_only_accepted_ones() throws IOException {
    Repository shop = shop();

    String screen = interview(shop, "y\n", "n\n");

    assertThat(screen).containsSubsequence(OFFER, EDIT);
    assertThat(shop.text("compose.yaml")).isEqualTo(COMPOSE);
  }

  @Test
  void an_accepted_edit_is_written() throws IOException {
    Repository shop = shop();

    interview(shop, "YES\n", "y\n");

    assertThat(shop.text("compose.yaml")).isEqualTo(FIXED);
  }

  @Test
  void nothing_is_offered_if_no_finding_has_an_edit() throws IOException {
    assertThat(interview(shop().with("compose.yaml", FIXED), "y\n", "y\n"))
        .isNotEmpty()
        .doesNotContain(OFFER, EDIT);
  }

  private Repository shop() throws IOException {
    return new Repository(folder.resolve("shop")).with("compose.yaml", COMPOSE);
  }

  /** The questions, the offer and the edits each open the terminal, and get their own keys. */
  private static String interview(Repository shop, String atOffer, String atEdits) {
    Iterator<String> keys = List.of("\n".repeat(20), atOffer, atEdits).iterator();
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    Godmode.RunContext context =
        new Godmode.RunContext(
            Clock.fixed(Repository.NOW, ZoneOffset.UTC),
            true,
            false,
            "team",
            80,
            false,
            () ->
                new DumbTerminal(
                    new ByteArrayInputStream(keys.next().getBytes(StandardCharsets.UTF_8)),
                    screen));
    PrintWriter out = new PrintWriter(new StringWriter());
    Godmode.run(out, out, context, "distributed", shop.root().toString(), "--cap");
    return screen.toString(StandardCharsets.UTF_8);
  }
}
