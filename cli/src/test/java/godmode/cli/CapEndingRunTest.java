package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a session calls the person's requirements, and how {@code --cap} ends. */
class CapEndingRunTest {
  private static final String RECORD = ".godmode/shop.design.yaml";
  private static final String ENTERS = "\r".repeat(40);
  private static final List<String> IMAGES =
      List.of(
          "postgres:17",
          "redis:7",
          "mongo:7",
          "apache/kafka:3.9.0",
          "cassandra:5",
          "quay.io/coreos/etcd:v3.5.17");

  @TempDir private Path folder;

  private Repository shop(String name, String image, int members, boolean hasVolume)
      throws IOException {
    return new Repository(folder.resolve(name).resolve("shop"))
        .with(
            "compose.yaml",
            """
            name: shop
            services:
              web: {image: "acme/web:1", ports: ["80:80"], environment: {STORE_HOST: store}}
              store: {image: "%s", deploy: {replicas: %d}, volumes: [%s]}
            """
                .formatted(image, members, hasVolume ? "'./a:/var/lib', './b:/data'" : ""));
  }

  private static String ending(TypedSession session) {
    String afterCommit = session.out().substring(session.out().indexOf("git commit"));
    String ending = afterCommit.substring(afterCommit.indexOf('\n')).strip();
    assertThat(ending.lines()).hasSizeLessThanOrEqualTo(20).allMatch(it -> it.length() <= 80);
    assertThat(session.out())
        .containsOnlyOnce("Next:")
        .containsSubsequence("Verdict:", "git commit", "Next:");
    assertThat(ending).doesNotContain("SOUND", "NEEDS REVISION");
    return ending;
  }

  @Test
  @Tag("slow")
  void enter_alone_states_no_requirement_for_any_system() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 2 * IMAGES.size(); i++) {
      Repository shop =
          shop("case" + i, IMAGES.get(i / 2), random.nextBoolean() ? 1 : 3, random.nextBoolean());
      boolean isCap = i % 2 == 0;

      TypedSession session =
          TypedSession.on("dumb", ENTERS, shop, isCap ? "--cap" : "--also-write=decisions");

      assertThat(shop.text(RECORD)).as("case %d", i).doesNotContain("from: answered");
      assertThat(isCap ? ending(session) : session.out()).contains("You stated no requirement");
      assertThat(session.out())
          .doesNotContainPattern("requirements? (is|are)|linearizable needed|-- linearizable");
      if (!isCap) {
        assertThat(shop.text("docs/distributed/shop-architecture.md"))
            .doesNotContain("## Requirements", "## Decisions");
        assertThat(shop.root().resolve("docs/distributed/decisions")).doesNotExist();
      }
    }
  }

  @Test
  void an_option_states_only_what_its_label_names() throws IOException {
    Repository shop = shop("durable", "postgres:17", 1, false);

    TypedSession session =
        TypedSession.on("dumb", "\rneeds store\rdurable\r" + ENTERS, shop, "--cap");

    assertThat(shop.text(RECORD))
        .containsPattern("may-lose: .*from: answered")
        .containsPattern("on-failure: .*from: defaulted");
    assertThat(ending(session))
        .containsOnlyOnce(" must ")
        .contains(
            "must keep all work",
            "Next: When its containers are removed and recreated, store loses");
  }

  @Test
  void many_requirements_still_fit_one_screen() throws IOException {
    Repository shop = shop("many", "postgres:17", 1, false);
    shop.with(
        RECORD,
        IntStream.range(0, 25)
            .mapToObj(i -> "  task %d: {covers: [gone-%d], may-lose: false}\n".formatted(i, i))
            .collect(Collectors.joining("", "schema: 1\nsystem: {name: shop}\nfunctions:\n", "")));

    assertThat(ending(TypedSession.on("dumb", ENTERS, shop, "--cap")))
        .contains("25 unknown", "lists all");
  }
}
