package godmode.dev;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.dev.Edit.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MutationsTest {
  private static final String STATEFUL_SET =
      """
      kind: StatefulSet
      metadata:
        name: lock-store
      spec:
        replicas: 3
        template:
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution: []
            containers:
            - image: etcd:3.5.9
        volumeClaimTemplates:
        - metadata:
            name: data
      """;

  private static final String COMPOSE =
      """
      services:
        db1:
          image: mongo
          volumes:
            - one:/data/db
        db2:
          image: mongo
        api:
          image: api
          depends_on:
            - db1
            - db2
      """;

  private static List<String> edited(String text, Kind kind) {
    return Mutations.edits(Map.of("system.yaml", text)).stream()
        .filter(edit -> edit.kind() == kind)
        .flatMap(edit -> edit.written().values().stream())
        .toList();
  }

  @Test
  void weakens_a_stateful_set_in_one_place_at_a_time() {
    assertThat(edited(STATEFUL_SET, Kind.MEMBER))
        .containsExactly(STATEFUL_SET.replace("replicas: 3", "replicas: 2"));
    assertThat(edited(STATEFUL_SET, Kind.ANTI_AFFINITY))
        .singleElement()
        .asString()
        .doesNotContain("ffinity");
    assertThat(edited(STATEFUL_SET, Kind.VOLUME))
        .singleElement()
        .asString()
        .contains("      volumes:\n      - name: data\n        emptyDir: {}\n      containers:")
        .doesNotContain("volumeClaimTemplates");
  }

  @Test
  void removes_a_compose_member_with_the_dependencies_on_it() {
    assertThat(edited(COMPOSE, Kind.MEMBER))
        .singleElement()
        .asString()
        .contains("- db1")
        .doesNotContain("db2");
    assertThat(edited(COMPOSE, Kind.VOLUME)).singleElement().asString().doesNotContain("volumes");
  }

  @Test
  void harmless_edits_do_not_change_the_system() {
    assertThat(edited(STATEFUL_SET, Kind.PATCH_VERSION))
        .containsExactly(STATEFUL_SET.replace("3.5.9", "3.5.10"));
    assertThat(edited(COMPOSE, Kind.RENAME)).contains(COMPOSE.replace("db1", "new-db1"));
    assertThat(edited(COMPOSE, Kind.REORDER).get(0).lines())
        .containsExactlyInAnyOrderElementsOf(COMPOSE.lines().toList())
        .element(1)
        .isEqualTo("  api:");
  }
}
