package godmode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.DecisionOrigin;
import godmode.core.facts.fact.Attributes;
import godmode.core.judgment.promise.Requirements;
import godmode.core.judgment.report.ReviewSection;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.review.SectionFindingFilter;
import godmode.core.judgment.review.Severity;
import godmode.core.judgment.review.Verdict;
import godmode.engine.interview.Interview;
import godmode.engine.interview.SessionFiles;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import godmode.interview.AnswerConsequences;
import godmode.interview.AnswerSource;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.Questionnaire;
import godmode.interview.Reply;
import godmode.interview.Reply.FieldValue;
import godmode.interview.Reply.Provenance;
import godmode.templates.document.DocumentRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole interviews with random answers, over replication families, settings and platforms. */
@Tag("once")
@Tag("slow")
class InterviewPropertiesTest {
  private static final long SEED = 20_261_226;
  private static final int CASES = 42;

  /** Words that a text may use only about a system whose files have them. */
  private static final List<String> MECHANISMS =
      List.of(
          "probe",
          "liveness",
          "readiness",
          "sentinel",
          "down-after",
          "heartbeat",
          "patroni",
          "arbiter");

  /** Settings that only one product has. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "insync",
          "kafka",
          "unclean",
          "kafka",
          "appendonly",
          "redis",
          "synchronous_standby",
          "postgres");

  private record Product(String image, String url, String directory) {}

  /** Primary with replicas, consensus, in-sync replicas, leaderless and single node. */
  private static final List<Product> PRODUCTS =
      List.of(
          new Product("postgres:17", "postgresql://store:5432/app", "/var/lib/postgresql/data"),
          new Product("redis:7", "redis://store:6379", "/data"),
          new Product("mongo:7", "mongodb://store:27017/app", "/data/db"),
          new Product("apache/kafka:3.9.0", "kafka://store:9092", "/var/lib/kafka/data"),
          new Product("cassandra:5", "cassandra://store:9042", "/var/lib/cassandra"),
          new Product("rabbitmq:4", "amqp://store:5672", "/var/lib/rabbitmq"),
          new Product("neo4j:5", "bolt://store:7687", "/data"));

  private record Setup(
      Product product, int members, boolean volume, boolean kubernetes, int minInSync) {
    String settings() {
      return product.image().contains("kafka")
          ? "KAFKA_LOG_DIRS: /var/lib/kafka/data, KAFKA_DEFAULT_REPLICATION_FACTOR: '%d', KAFKA_MIN_INSYNC_REPLICAS: '%d'"
              .formatted(members, minInSync)
          : "TZ: UTC";
    }

    String file() {
      return kubernetes ? manifests() : compose();
    }

    private String compose() {
      return """
          services:
            web: {image: "acme/web:1", environment: {STORE_URL: "%s"}}
            worker: {image: "acme/worker:1", environment: {WEB_URL: "http://web:8080"}}
            store:
              image: "%s"
              hostname: store
              deploy: {replicas: %d}
              environment: {%s}
              volumes: [%s]
          volumes: {data: {}}
          """
          .formatted(
              product.url(),
              product.image(),
              members,
              settings(),
              volume ? "'data:" + product.directory() + "'" : "");
    }

    private String manifests() {
      return """
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: store}
          spec:
            serviceName: store
            replicas: %d
            template:
              spec:
                containers:
                  - {name: store, image: "%s", env: [%s], volumeMounts: [%s]}
            volumeClaimTemplates: [%s]
          """
          .formatted(
              members,
              product.image(),
              settings().replaceAll("(\\w+): ([^,]+)", "{name: $1, value: $2}"),
              volume ? "{name: data, mountPath: " + product.directory() + "}" : "",
              volume ? "{metadata: {name: data}}" : "");
    }
  }

  /** Answers at random, and remembers what it chose itself and every sentence that it saw. */
  private static final class Person implements AnswerSource {
    final Random random;
    final Set<String> chosen = new HashSet<>();
    final Set<String> questions = new HashSet<>();
    final List<String> seen = new ArrayList<>();

    Person(Random random) {
      this.random = random;
    }

    @Override
    public Reply ask(Question question, Progress progress) {
      questions.add(question.id());
      seen.add(question.sentence());
      seen.addAll(question.consequences().today());
      Map<String, FieldValue> said = new LinkedHashMap<>();
      List<AnswerConsequences.Option> options = question.consequences().options();
      if (options.isEmpty()) {
        question.fields().forEach(field -> answer(question, field, said));
      } else {
        Provenance how = random.nextBoolean() ? Provenance.ANSWERED : Provenance.CONFIRMED;
        int index =
            how == Provenance.ANSWERED
                ? random.nextInt(options.size())
                : question.consequences().proposed();
        options
            .get(index)
            .values()
            .forEach((path, text) -> said.put(path, new FieldValue(text, how, "")));
      }
      said.forEach(
          (path, value) -> {
            if (value.how() == Provenance.ANSWERED) {
              chosen.addAll(question.field(path).orElseThrow().paths());
            }
          });
      return said.isEmpty() ? Reply.LEFT : new Reply.Answered(said);
    }

    private void answer(Question question, QuestionField field, Map<String, FieldValue> said) {
      Map<String, String> texts = new HashMap<>();
      said.forEach((path, given) -> texts.put(path, given.text()));
      if (!question.applies(field, texts)) {
        return;
      }
      if (!field.choices().isEmpty() && field.proposal().isEmpty()) {
        String value = field.choices().get(random.nextInt(field.choices().size())).value();
        said.put(field.path(), new FieldValue(value, Provenance.ANSWERED, ""));
      } else {
        field
            .proposal()
            .ifPresent(
                it -> said.put(field.path(), new FieldValue(it.value(), Provenance.CONFIRMED, "")));
      }
    }
  }

  @TempDir private Path folder;

  @Test
  void no_verdict_hides_a_gap_and_nothing_is_invented() throws IOException {
    Engine engine = Engine.bundled();
    Random random = new Random(SEED);
    Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
    Set<Requirement.Kind> broken = EnumSet.noneOf(Requirement.Kind.class);
    for (int i = 0; i < CASES; i++) {
      int members = List.of(1, 1, 2, 3).get(random.nextInt(4));
      Setup setup =
          new Setup(
              PRODUCTS.get(i % PRODUCTS.size()),
              members,
              random.nextInt(3) > 0,
              random.nextInt(3) == 0,
              1 + random.nextInt(members));
      Shop shop =
          new Shop(folder.resolve("case" + i))
              .with(setup.kubernetes() ? "store.yaml" : "compose.yaml", setup.file());
      Session session =
          new Session(
              engine,
              SessionRequest.of(List.of(shop.root()), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
                  .withAnswers(Optional.of("shop"), Optional.empty(), Map.of()));
      Person person = new Person(random);

      new Interview(session, List.of(), 30).run(person);
      Review review =
          new SessionFiles(session, DocumentRequest.whole("docs"), "team", Instant.EPOCH)
              .write()
              .review();

      assertThat(review.isDefective()).as("%s", review.notices()).isFalse();
      assertThat(person.questions)
          .as("%s", setup)
          .hasSizeLessThanOrEqualTo(Questionnaire.QUESTIONS_MAX);
      verdictFollowsRequirements(setup, review);
      onlyChosenValuesAreAnswered(setup, review, person);
      namesOnlyWhatTheFilesHave(setup, shop, person);
      verdicts.add(review.verdict());
      Requirements.of(review).stream()
          .filter(requirement -> requirement.status().isGap())
          .forEach(requirement -> broken.add(requirement.kind()));
    }
    assertThat(verdicts).contains(Verdict.SOUND, Verdict.NEEDS_REVISION);
    assertThat(broken).contains(Requirement.Kind.RPO, Requirement.Kind.FAULT_TOLERANCE);
  }

  @Test
  void pressing_enter_everywhere_causes_no_finding_and_settles_the_cap_choice() throws IOException {
    Engine engine = Engine.bundled();
    Random random = new Random(SEED);
    int proposals = 0;
    for (int i = 0; i < 3 * PRODUCTS.size(); i++) {
      int members = 1 + i / PRODUCTS.size();
      Setup setup =
          new Setup(
              PRODUCTS.get(i % PRODUCTS.size()),
              members,
              random.nextBoolean(),
              random.nextInt(3) == 0,
              1 + random.nextInt(members));
      Shop shop =
          new Shop(folder.resolve("kept" + i))
              .with(setup.kubernetes() ? "store.yaml" : "compose.yaml", setup.file());
      Session session =
          new Session(
              engine,
              SessionRequest.of(List.of(shop.root()), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)));
      List<String> before = findings(session.review());
      Interview interview = new Interview(session, List.of(), 30);

      interview.run((question, progress) -> new Reply.Answered(proposed(question)));

      assertThat(findings(session.review())).as("%s", setup).isSubsetOf(before);
      assertThat(Requirements.of(session.review()))
          .as("%s", setup)
          .noneMatch(requirement -> requirement.status().isGap());
      assertThat(interview.isGateClosed()).as("%s", setup).isFalse();
      proposals += session.answers().answered().size();
    }
    assertThat(proposals).isGreaterThan(100);
  }

  private static List<String> findings(Review review) {
    return review.findings().stream().map(it -> it.rule() + " " + it.subject()).toList();
  }

  private static Map<String, FieldValue> proposed(Question question) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (QuestionField field : question.fields()) {
      field
          .proposal()
          .filter(unused -> question.applies(field, texts))
          .ifPresent(it -> texts.put(field.path(), it.value()));
    }
    Map<String, FieldValue> said = new LinkedHashMap<>();
    texts.forEach((path, text) -> said.put(path, new FieldValue(text, Provenance.CONFIRMED, "")));
    return said;
  }

  private static void verdictFollowsRequirements(Setup setup, Review review) {
    List<Requirement> rows = Requirements.of(review);
    Cluster store = review.design().cluster("store").orElseThrow();
    // Known from how the files were written, without the failure analysis.
    boolean losesData = !setup.volume() && store.fact(Attributes.RPO).value().isPresent();
    boolean stops = setup.members() == 1 && store.fact(Attributes.SURVIVES).value().orElse(0) > 0;
    boolean hasGap = rows.stream().anyMatch(requirement -> requirement.status().isGap());

    assertThat(hasGap || !(losesData || stops)).as("%s %s", setup, rows).isTrue();
    if (hasGap) {
      assertThat(review.verdict()).as("%s", setup).isEqualTo(Verdict.NEEDS_REVISION);
    }
    if (rows.stream().anyMatch(requirement -> requirement.status() == Requirement.Status.UNKNOWN)) {
      assertThat(review.verdict()).as("%s", setup).isNotEqualTo(Verdict.SOUND);
    }
    assertThat(
            SectionFindingFilter.of(review, ReviewSection.CAP.items()).stream()
                .filter(it -> it.severity() == Severity.ERROR)
                .count())
        .as("errors of --cap for %s", setup)
        .isGreaterThanOrEqualTo(
            rows.stream()
                .filter(requirement -> requirement.status() == Requirement.Status.BROKEN)
                // A function has one finding for all of its promises.
                .map(
                    requirement ->
                        requirement.kind().isOfFunction()
                            ? requirement.subject()
                            : requirement.subject() + " " + requirement.kind())
                .distinct()
                .count());
  }

  private static void onlyChosenValuesAreAnswered(Setup setup, Review review, Person person) {
    assertThat(review.declared().keys("decided"))
        .as("%s", setup)
        .filteredOn(path -> DecisionOrigin.of(review.declared(), path) == DecisionOrigin.ANSWERED)
        .isSubsetOf(person.chosen);
  }

  /** Changes and fixes name what to add, so only the other sentences are checked. */
  private static void namesOnlyWhatTheFilesHave(Setup setup, Shop shop, Person person)
      throws IOException {
    String page =
        shop.text("docs/shop-cap-analysis.md")
            .replaceAll("(?m)^(\\| \\*\\*[^|]*\\|[^|]*\\|[^|]*\\|).*$", "$1")
            .replaceAll("(?m)^- \\*\\*(error|warning)\\*\\*.*$", "")
            .replaceAll("(?m)^\\d+\\. \\*\\*.*$", "");
    String text =
        (page + shop.text(".godmode/shop.design.yaml") + person.seen).toLowerCase(Locale.ROOT);

    assertThat(text).as("%s", setup).doesNotContain(MECHANISMS.toArray(String[]::new));
    SETTINGS.forEach(
        (setting, product) ->
            assertThat(!text.contains(setting) || setup.product().image().contains(product))
                .as("%s in %s", setting, setup)
                .isTrue());
  }
}
