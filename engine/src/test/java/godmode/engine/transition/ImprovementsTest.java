package godmode.engine.transition;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.analysis.failure.ChangeDirection;
import godmode.core.judgment.change.ChangeTable;
import godmode.core.judgment.change.Consequence;
import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.review.Review;
import godmode.engine.check.RevisionComparison;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store never just gets better through its storage, its members or its persistence. */
@Tag("slow")
class ImprovementsTest {
  private static final long SEED = 20_261_228;
  private static final int EDITS = 60;

  private record Product(String chart, String image, String directory) {}

  private static final List<Product> PRODUCTS =
      List.of(
          new Product("postgresql", "postgres:16.4", "/var/lib/postgresql/data"),
          new Product("mysql", "mysql:8.4.2", "/var/lib/mysql"),
          new Product("redis", "redis:7.4.1", "/data"),
          new Product("mongodb", "mongo:7.0.14", "/data/db"),
          new Product("rabbitmq", "rabbitmq:3.13.7", "/var/lib/rabbitmq"),
          new Product("etcd", "quay.io/coreos/etcd:v3.5.16", "/var/lib/etcd"),
          new Product("cassandra", "cassandra:4.1.7", "/var/lib/cassandra"),
          new Product("zookeeper", "zookeeper:3.9.2", "/data"));

  private enum Disk {
    NONE,
    TEMPORARY,
    HOST,
    VOLUME
  }

  private record Store(Product product, Disk disk, int members) {
    Store edited(Random random) {
      List<Disk> better = Stream.of(Disk.values()).filter(it -> it.compareTo(disk) > 0).toList();
      return random.nextBoolean()
          ? new Store(product, better.get(random.nextInt(better.size())), members)
          : new Store(product, disk, members + 2);
    }

    Map<String, String> compose() {
      String storage =
          switch (disk) {
            case NONE -> "";
            case TEMPORARY -> "tmpfs: [%s]";
            case HOST -> "volumes: ['./data:%s']";
            case VOLUME -> "volumes: ['data:%s']";
          };
      return Map.of(
          "compose.yaml",
          """
          services:
            db:
              image: %s
              deploy: {replicas: %d}
              %s
          volumes: {data: {}}
          """
              .formatted(product.image, members, storage.formatted(product.directory)));
    }

    Map<String, String> statefulSet() {
      String storage =
          switch (disk) {
            case NONE -> "";
            case TEMPORARY -> "      volumes: [{name: data, emptyDir: {}}]";
            case HOST -> "      volumes: [{name: data, hostPath: {path: /srv/db}}]";
            case VOLUME -> "  volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]";
          };
      String mounts = disk == Disk.NONE ? "" : "{name: data, mountPath: " + product.directory + "}";
      return Map.of(
          "db.yaml",
          """
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec:
            replicas: %d
            template:
              spec:
                containers: [{name: db, image: '%s', volumeMounts: [%s]}]
          %s
          """
              .formatted(members, product.image, mounts, storage));
    }

    Map<String, String> chart() {
      return Map.of(
          "db.yaml",
          """
          apiVersion: argoproj.io/v1alpha1
          kind: Application
          metadata: {name: db}
          spec:
            destination: {namespace: data}
            source:
              repoURL: https://charts.bitnami.com/bitnami
              chart: %s
              targetRevision: 11.1.0
              helm:
                valuesObject:
                  replicaCount: %d
                  persistence: &persistence {enabled: %b}
                  primary: {persistence: *persistence}
                  master: {persistence: *persistence}
          """
              .formatted(product.chart, members, disk == Disk.VOLUME));
    }
  }

  @TempDir Path folder;

  @Test
  void the_danger_of_getting_there_comes_before_each_improvement() {
    Random random = new Random(SEED);
    List<Function<Store, Map<String, String>>> platforms =
        List.of(Store::compose, Store::statefulSet, Store::chart);
    List<String> unwarned = new ArrayList<>();
    int improvements = 0;
    for (int i = 0; i < EDITS; i++) {
      Function<Store, Map<String, String>> files = platforms.get(i % platforms.size());
      Store before =
          new Store(
              PRODUCTS.get(random.nextInt(PRODUCTS.size())),
              Disk.values()[random.nextInt(3)],
              1 + 2 * random.nextInt(2));
      Store after = before.edited(random);
      RevisionComparison comparison =
          new TwoRevisions(folder).check(files.apply(before), files.apply(after));
      if (comparison.changes().changes().stream()
          .anyMatch(it -> it.direction() == ChangeDirection.BETTER)) {
        improvements++;
        Review review = new TwoRevisions(folder).session(files.apply(after)).review();
        ReportRequest request =
            ReportRequest.WHOLE
                .withChanges(Optional.of(comparison.changes()))
                .withTransitions(comparison.transitions());
        Consequence first = ChangeTable.of(review, request).rows().get(0);
        if (!first.kind().isOfApplying() || first.kind() == Consequence.Kind.SAFE) {
          unwarned.add("edit " + i + ", " + before + " to " + after + ": " + first);
        }
      }
    }

    assertThat(unwarned).isEmpty();
    assertThat(improvements).isGreaterThan(EDITS / 4);
  }
}
