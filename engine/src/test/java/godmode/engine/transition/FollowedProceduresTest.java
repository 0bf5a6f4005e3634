package godmode.engine.transition;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.catalog.Catalog;
import godmode.core.analysis.transition.Transition;
import godmode.core.analysis.transition.Transitions;
import godmode.core.facts.upgrade.Effect;
import godmode.core.facts.upgrade.Guidance;
import godmode.core.facts.upgrade.UpgradeGuides;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The edit to which a printed procedure leads passes the check, or needs only a confirmation. */
class FollowedProceduresTest {
  /**
   * The procedure, the old server, the change for which it is printed, and the edit that it asks
   * for. A server is its image, its mount and any further keys.
   */
  private static final String ON_A_NEW_VOLUME =
      """
      postgresql-dump-restore | postgres:16.4 old:/var/lib/postgresql/data | postgres:17.2 old:/var/lib/postgresql/data | postgres:17.2 new:/var/lib/postgresql/data
      postgresql-dump-restore | postgres:17.2 old:/var/lib/postgresql/data | postgres:16.4 old:/var/lib/postgresql/data | postgres:16.4 new:/var/lib/postgresql/data
      postgresql-dump-restore | postgres:17.2 old:/var/lib/postgresql/data | postgres:18.1 old:/var/lib/postgresql/data | postgres:18.1 new:/var/lib/postgresql
      postgresql-dump-restore | postgres:16.4 /var/lib/postgresql/data | postgres:17.2 /var/lib/postgresql/data | postgres:17.2 new:/var/lib/postgresql/data
      postgresql-move-to-volume | bitnami/postgresql:16.4.0 old:/bitnami/postgresql | postgres:16.4 old:/var/lib/postgresql/data | postgres:16.4 new:/var/lib/postgresql/data
      mysql-dump-restore | mysql:8.0.40 old:/var/lib/mysql | mariadb:11.4 old:/var/lib/mysql | mariadb:11.4 new:/var/lib/mysql
      mariadb-dump-restore | mariadb:11.4 old:/var/lib/mysql | mysql:8.4 old:/var/lib/mysql | mysql:8.4 new:/var/lib/mysql
      mysql-move-to-volume | mysql:8.4.3 old:/var/lib/mysql | mysql:8.4.3 old:/var/lib/mysql command: --lower-case-table-names=1 | mysql:8.4.3 new:/var/lib/mysql command: --lower-case-table-names=1
      rabbitmq-drain-and-recreate | rabbitmq:4.1.0 old:/var/lib/rabbitmq hostname: mq | rabbitmq:4.0.9 old:/var/lib/rabbitmq hostname: mq | rabbitmq:4.0.9 new:/var/lib/rabbitmq hostname: mq
      """;

  /** The procedure, the rest of the server, and its images from the old to the new one. */
  private static final String IN_STEPS =
      """
      mysql-upgrade-in-steps | old:/var/lib/mysql | mysql:5.7.44 | mysql:8.0.40 | mysql:8.4.3
      mongodb-upgrade-in-steps | old:/data/db | mongo:5.0.30 | mongo:6.0.19 | mongo:7.0.15
      rabbitmq-upgrade-in-steps | old:/var/lib/rabbitmq hostname: mq | rabbitmq:3.12.14 | rabbitmq:3.13.7 | rabbitmq:4.0.9
      etcd-upgrade-in-steps | old:/var/lib/etcd | quay.io/coreos/etcd:v3.4.37 | quay.io/coreos/etcd:v3.5.32 | quay.io/coreos/etcd:v3.6.11
      """;

  /** These prepare the servers for the very change that was reported, which is then accepted. */
  private static final List<String> WITHOUT_AN_EDIT =
      List.of(
          "etcd-remove-members",
          "kafka-remove-brokers",
          "kafka-remove-controllers",
          "mongodb-remove-members",
          "postgresql-move-data-folder",
          "postgresql-reindex",
          "rabbitmq-remove-nodes",
          "redis-rename-snapshot",
          "redis-turn-on-aof");

  @TempDir private Path folder;

  static Stream<List<String>> onANewVolume() {
    return rows(ON_A_NEW_VOLUME);
  }

  static Stream<List<String>> inSteps() {
    return rows(IN_STEPS);
  }

  private static Stream<List<String>> rows(String table) {
    return table.lines().map(line -> List.of(line.split(" \\| ", -1)));
  }

  private Transitions compare(String before, String after) {
    return new TwoRevisions(folder).compare(compose(before), compose(after));
  }

  private static Map<String, String> compose(String server) {
    return Map.of(
        "compose.yaml",
        "services:\n  db: {image: '%s', restart: always, volumes: ['%s'], %s}\n"
            .formatted((Object[]) (server + " ").split(" ", 3)));
  }

  private void assertPrints(String procedure, String before, String after) {
    String firstStep =
        new Guidance(Optional.empty(), List.of(procedure), Optional.empty()).steps().get(0);
    assertThat(compare(before, after).found())
        .flatExtracting(Transition::steps)
        .anyMatch(step -> step.startsWith(firstStep.replaceFirst("\\{.*", "")));
  }

  @ParameterizedTest
  @MethodSource("onANewVolume")
  void a_server_on_a_new_volume_needs_only_the_confirmation_of_its_restore(List<String> row) {
    assertPrints(row.get(0), row.get(1), row.get(2));

    Transitions followed = compare(row.get(1), row.get(3));

    assertThat(followed.unjudged()).isEmpty();
    assertThat(followed.found())
        .extracting(Transition::effect)
        .containsExactly(Effect.STARTS_EMPTY);
    assertThat(followed.found().get(0).steps())
        .singleElement()
        .asString()
        .startsWith("Confirm that the data gets dumped while the old server still runs");
  }

  @ParameterizedTest
  @MethodSource("inSteps")
  void each_step_of_an_upgrade_in_steps_passes(List<String> row) {
    List<String> servers = row.stream().skip(2).map(image -> image + " " + row.get(1)).toList();
    assertPrints(row.get(0), servers.get(0), servers.get(2));

    assertThat(compare(servers.get(0), servers.get(1)).found()).isEmpty();
    assertThat(compare(servers.get(1), servers.get(2)).found()).isEmpty();
  }

  @Test
  void a_new_volume_at_the_former_path_of_postgresql_still_gets_the_right_path() {
    String path = "/var/lib/postgresql/data";
    assertThat(compare("postgres:17.2 old:" + path, "postgres:18.1 new:" + path).found())
        .flatExtracting(Transition::steps)
        .contains("Mount the new volume at /var/lib/postgresql, not at " + path + ".");
  }

  @Test
  void every_procedure_of_an_upgrade_rule_is_followed_here_or_needs_no_edit() {
    assertThat(
            Catalog.load().all().stream()
                .flatMap(product -> UpgradeGuides.bundled().of(product.id()).stream())
                .flatMap(guide -> guide.rules().stream())
                .flatMap(rule -> rule.guidance().procedures().stream()))
        .hasSameElementsAs(
            Stream.concat(
                    Stream.concat(onANewVolume(), inSteps()).map(row -> row.get(0)),
                    WITHOUT_AN_EDIT.stream())
                .toList());
  }
}
