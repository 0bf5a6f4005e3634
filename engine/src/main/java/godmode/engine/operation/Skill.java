package godmode.engine.operation;

import godmode.catalog.AdviceCatalog;
import godmode.core.catalog.Advice;
import godmode.core.catalog.AdviceTopic;
import godmode.core.catalog.Technology;
import godmode.core.consistency.ConflictingAnswers;
import godmode.core.design.DeclaredValues;
import godmode.core.report.ReviewSection;
import godmode.core.review.ChecklistItem;
import godmode.core.review.Review;
import godmode.engine.Engine;
import godmode.engine.names.ExplainableNameIndex;
import godmode.interview.advice.DecisionContext;
import godmode.templates.Recommendations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Advice on one topic: the first recommendation that fits what is described, and what the rules say
 * about it.
 */
final class Skill {
  private static final int SHARDS_STANDARD = 3;

  private final Map<String, AdviceTopic> topics = AdviceCatalog.load().topics();
  private final ExplainableNameIndex names = ExplainableNameIndex.bundled();
  private final Engine engine;
  private final Repositories repositories;
  private final Simulations simulations;
  private final Generation generation;

  Skill(Engine engine, Repositories repositories, Simulations simulations, Generation generation) {
    this.engine = engine;
    this.repositories = repositories;
    this.simulations = simulations;
    this.generation = generation;
  }

  SkillResponse answer(SkillRequest request) {
    Topic topic = request.topic();
    Action action = request.action().orElse(Action.ANALYZE);
    AdviceTopic book = book(topic);
    SystemDescription system = request.described();
    Optional<Technology> technology = system.db().map(this::technology);
    Optional<AdviceTopic.Algorithm> algorithm = algorithm(book, system);
    KnownFacts known = new KnownFacts(topic, system, technology);
    AdviceTopic.Choice choice = book.choice(known.words());
    Advice advice = choice.advice().filled(known.values());
    DeclaredValues declared = DescribedSystem.of(topic, system, technology.map(Technology::id));
    Review review =
        system.path().isPresent()
            ? repositories.at(system.path()).review()
            : engine.planned("system", declared);
    List<godmode.core.review.Finding> findings = findings(topic, review);
    List<ConflictingAnswers> impossible = impossible(review, declared);
    return new SkillResponse(
        topic,
        action,
        advice.choose(),
        advice.because(),
        advice.insteadOf().stream().map(other -> new Rejected(other.what(), other.why())).toList(),
        verdict(
            topic, review, !findings.isEmpty() || !impossible.isEmpty(), system.path().isEmpty()),
        impossible.stream().map(ConflictingAnswers::explained).toList(),
        system.path().isPresent()
            ? Views.findings(findings)
            : Views.findings(findings).stream().map(Finding::elsewhere).toList(),
        Views.recommendations(Recommendations.of(review, topic.parts())),
        known.facts(),
        explained(book, findings),
        action == Action.SIMULATE
            ? Optional.of(simulated(book, algorithm, system))
            : Optional.empty(),
        action == Action.IMPLEMENT
            ? Optional.of(implemented(request, choice, algorithm, known))
            : Optional.empty());
  }

  private AdviceTopic book(Topic topic) {
    AdviceTopic book = topics.get(topic.word());
    if (book == null) {
      throw new IllegalStateException("no advice on " + topic);
    }
    return book;
  }

  private Technology technology(String name) {
    return names
        .technology(name)
        .filter(it -> it.type().keepsState())
        .orElseThrow(() -> Refused.value("system.db", names.unknownStore(name), names.stores()));
  }

  private static Optional<AdviceTopic.Algorithm> algorithm(
      AdviceTopic topic, SystemDescription system) {
    Optional<String> asked = system.algorithm();
    Optional<AdviceTopic.Algorithm> found = asked.flatMap(topic::algorithm);
    if (asked.isPresent() && found.isEmpty()) {
      throw Refused.value(
          "system.algorithm",
          topic.algorithms().isEmpty()
              ? "the topic " + topic.name() + " has no algorithm to choose; remove it"
              : asked.get() + " is no algorithm of the topic " + topic.name(),
          topic.algorithms().keySet());
    }
    return found;
  }

  private static List<godmode.core.review.Finding> findings(Topic topic, Review review) {
    return review.findings().stream()
        .filter(
            it -> topic.parts().stream().anyMatch(section -> section.items().contains(it.item())))
        .toList();
  }

  /** Guarantees that were asked for and exclude each other. */
  private static List<ConflictingAnswers> impossible(Review review, DeclaredValues declared) {
    return new DecisionContext(review.designs(), declared)
        .consistency().impossible().stream()
            .filter(it -> it.paths().stream().allMatch(path -> declared.text(path).isPresent()))
            .toList();
  }

  /** Of a described system only the gate can be open: the rest is not asked for. */
  private static String verdict(Topic topic, Review review, boolean isWrong, boolean isDescribed) {
    if (isWrong) {
      return "NEEDS REVISION";
    }
    List<ChecklistItem> items =
        topic.parts().stream().map(ReviewSection::items).flatMap(List::stream).toList();
    boolean open =
        review.open().stream()
            .anyMatch(
                it -> isDescribed ? it.isGate() : it.items().stream().anyMatch(items::contains));
    return open ? "OPEN QUESTIONS" : "SOUND";
  }

  private static List<String> explained(
      AdviceTopic topic, List<godmode.core.review.Finding> findings) {
    List<String> pages = new ArrayList<>(List.of(topic.concept()));
    findings.forEach(finding -> pages.add(finding.rule()));
    return pages.stream().distinct().toList();
  }

  private SimulateResponse simulated(
      AdviceTopic topic, Optional<AdviceTopic.Algorithm> algorithm, SystemDescription system) {
    String protocol = algorithm.map(AdviceTopic.Algorithm::simulate).orElse(topic.simulate());
    if (protocol.equals("shards")) {
      return ShardSpread.of(
          system.algorithm().orElse("consistent-hashing"),
          system.nodes().orElse(SHARDS_STANDARD),
          system.keyOrder().filter(SystemDescription.KeyOrder.INCREASING::equals).isPresent());
    }
    Map<String, String> settings = new LinkedHashMap<>();
    String[] words = protocol.split(" ", -1);
    for (String setting : List.of(words).subList(1, words.length)) {
      String[] pair = setting.split("=", 2);
      settings.put(pair[0], pair[1]);
    }
    return simulations.run(
        new SimulateRequest(
            words[0],
            system.nodes(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            settings));
  }

  private GenerateResponse implemented(
      SkillRequest request,
      AdviceTopic.Choice choice,
      Optional<AdviceTopic.Algorithm> algorithm,
      KnownFacts known) {
    List<String> patterns =
        algorithm.map(it -> List.of(it.generate())).orElse(choice.generate()).stream()
            .map(
                name ->
                    generation.isDeployment(name)
                        ? known.technology().flatMap(generation::deploymentOf).orElse(name)
                        : name)
            .toList();
    return generation.of(
        new GenerateRequest(
            patterns,
            request.language(),
            Optional.empty(),
            Optional.of(Math.max(3, Math.min(known.voters(), 7))),
            Optional.empty(),
            Optional.empty()));
  }
}
