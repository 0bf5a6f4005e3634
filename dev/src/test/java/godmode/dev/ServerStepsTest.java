package godmode.dev;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.analysis.transition.Revision;
import godmode.core.analysis.transition.Transitions;
import godmode.core.judgment.review.Review;
import godmode.engine.Engine;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares godmode with what {@link ServerSteps} has recorded of real servers. */
class ServerStepsTest {
  private record Image(String name, String program, String volume) {}

  private static final Map<String, Image> BY_PACKAGE =
      Map.of(
          "postgresql", new Image("postgres", "postgres", "/var/lib/postgresql/data"),
          "mysql-server", new Image("mysql", "mysqld", "/var/lib/mysql"),
          "mongodb", new Image("mongo", "mongod", "/data/db"),
          "redis-server", new Image("redis", "redis-server", "/data"),
          "valkey-server", new Image("valkey/valkey", "valkey-server", "/data"),
          "rabbitmq-server", new Image("rabbitmq", "rabbitmq-server", "/var/lib/rabbitmq"));

  @Test
  void godmode_predicts_what_real_servers_do_with_old_data(@TempDir Path folder)
      throws IOException {
    List<Table.Row> rows = Table.read(Path.of("..").resolve(ServerSteps.TABLE));
    Transitions transitions =
        Transitions.between(revision(folder, rows, "before"), revision(folder, rows, "after"));
    List<String> wrong = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      String service = service(i);
      String predicted =
          transitions.found().stream()
              .filter(it -> it.component().equals(service))
              .map(it -> it.effect().word())
              .collect(Collectors.joining(" "));
      if (!rows.get(i).get("answer").equals(predicted.isEmpty() ? ServerSteps.SAFE : predicted)) {
        wrong.add(rows.get(i).get("before") + " to " + rows.get(i).get("after") + ": " + predicted);
      }
    }
    // RabbitMQ supports no downgrade, so godmode warns that it may fail. This one worked.
    assertThat(wrong)
        .containsExactly("rabbitmq-server-4.1.3 to rabbitmq-server-3.13.7: does-not-start");
    // The upgrade rules decide every step. People still check each that is no patch release.
    assertThat(transitions.unjudged()).allMatch(it -> it.why().startsWith("its image changes"));
    assertThat(rows).hasSizeGreaterThanOrEqualTo(12);
    assertThat(rows)
        .filteredOn(row -> row.get("answer").equals(ServerSteps.SAFE))
        .hasSizeGreaterThanOrEqualTo(4);
  }

  /** Numbered services could be taken for the members of one cluster. */
  private static String service(int row) {
    return "store" + (char) ('a' + row / 26) + (char) ('a' + row % 26);
  }

  private static Revision revision(Path folder, List<Table.Row> rows, String side)
      throws IOException {
    StringBuilder compose = new StringBuilder("name: shop\nservices:\n");
    for (int i = 0; i < rows.size(); i++) {
      String build = rows.get(i).get(side);
      Image image =
          Objects.requireNonNull(BY_PACKAGE.get(build.substring(0, build.lastIndexOf('-'))), build);
      Map<Boolean, List<String>> settings =
          rows.get(i).words("settings-" + side).stream()
              .map(it -> it.replace("{volume}", image.volume()))
              .collect(Collectors.partitioningBy(ServerBuild::isVariable));
      compose.append(
          "  %s: {image: '%s:%s', command: '%s %s', environment: %s, volumes: ['%1$s:%s']}\n"
              .formatted(
                  service(i),
                  image.name(),
                  build.substring(build.lastIndexOf('-') + 1),
                  image.program(),
                  String.join(" ", settings.get(false)),
                  settings.get(true),
                  image.volume()));
    }
    Path root = Files.createDirectory(folder.resolve(side));
    Files.writeString(root.resolve("compose.yaml"), compose);
    Review review =
        new Session(Engine.bundled(), SessionRequest.of(List.of(root), Clock.systemUTC())).review();
    return Revision.of(review.designs(), review.topology());
  }
}
