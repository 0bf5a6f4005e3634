package godmode.interview;

import godmode.core.design.Cluster;
import godmode.core.design.DesignRecordKey;
import godmode.core.failure.Loss;
import godmode.core.requirement.ReviewedStore;
import godmode.core.vocabulary.SharedPhrases;
import godmode.interview.AnswerConsequences.Option;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One question for each class of data: this is what a failure does today; is that acceptable? The
 * answer sets tolerated failures and RPO, and the CAP choice where there are replicas.
 */
final class StoreQuestions {
  private final QuestionContext context;
  private final String data;
  private final DataClassFailureRisk risk;
  private final boolean isGate;
  private final boolean replicated;

  private StoreQuestions(QuestionContext context, String data) {
    this.context = context;
    this.data = data;
    this.risk = context.risk(data);
    this.isGate = context.isWanted(path("reads")) || context.isWanted(path("partition"));
    this.replicated = isGate || context.review().declared().has(path("partition"));
  }

  /** The open ones, the costliest risk first. */
  static List<Question> open(QuestionContext context) {
    return context.context().classes().stream()
        .map(data -> new StoreQuestions(context, data))
        .filter(StoreQuestions::isOpen)
        .sorted(
            Comparator.comparingInt((StoreQuestions it) -> it.risk.rank())
                .thenComparingLong(it -> -it.risk.reach()))
        .map(StoreQuestions::question)
        .toList();
  }

  private String path(String field) {
    return DesignRecordKey.of("data.*." + field, data);
  }

  /** A record that has decided anything about the data is asked only for the CAP choice. */
  private boolean isOpen() {
    return isGate
        || (risk.isInScope()
            && Stream.of("rpo", "disposable", "survives", "partition")
                .allMatch(it -> context.isMissing(path(it))));
  }

  private Question question() {
    Map<String, ServiceLevel> levels = levels();
    String preferred = preferred(levels);
    List<Option> options =
        levels.entrySet().stream()
            .filter(it -> fitsRecord(it.getValue()))
            .map(it -> option(it.getKey(), it.getValue()))
            .toList();
    int proposed = Math.max(0, options.stream().map(Option::name).toList().indexOf(preferred));
    Map<String, String> values =
        options.isEmpty()
            ? option(preferred, Objects.requireNonNull(levels.get(preferred))).values()
            : options.get(proposed).values();
    List<Cluster> stores = risk.stores().stream().map(ReviewedStore::cluster).toList();
    String names = SharedPhrases.some(stores.stream().map(Cluster::id).toList(), 3);
    return context
        .question(
            "cap " + data,
            isGate ? QuestionTopic.CAP : QuestionTopic.STORES,
            risk.isUnknown()
                ? "What do you need from " + names + "?"
                : "Is that acceptable for " + names + "?",
            List.of("one-copy", "invariant", "latest", "bounded"),
            context.brief(stores),
            fields(stores.size() == 1 ? names : data, names, values))
        .with(new AnswerConsequences(risk.sentences(), options, proposed));
  }

  /** Today's level under the name "yes", then the others that the stores could reach. */
  private Map<String, ServiceLevel> levels() {
    ServiceLevel today = risk.provided();
    boolean mayServe = replicated && isPossible("serve");
    Map<String, ServiceLevel> levels = new LinkedHashMap<>();
    if (!risk.isUnknown() || risk.isCache()) {
      levels.put(
          "yes",
          new ServiceLevel(
              today.failures(),
              today.loss(),
              today.serves() && mayServe,
              today.staleReads(),
              today.recent()));
    }
    Map<String, ServiceLevel> others = new LinkedHashMap<>();
    others.put("durable", new ServiceLevel(0, Loss.NONE, false, today.staleReads()));
    others.put("available", new ServiceLevel(1, Loss.RECENT, false, true));
    others.put("both", new ServiceLevel(1, Loss.NONE, false, risk.isSearch()));
    if (mayServe && risk.isLeaderless()) {
      others.put("always-on", new ServiceLevel(1, Loss.RECENT, true, true));
    }
    others.put("disposable", new ServiceLevel(0, Loss.ALL, today.serves() && mayServe, true));
    others.forEach(
        (name, level) -> {
          if (levels.values().stream()
              .noneMatch(it -> it.values(replicated).equals(level.values(replicated)))) {
            levels.put(name, level);
          }
        });
    return levels;
  }

  /** What the files provide, unless that defeats the purpose of the setup. */
  private String preferred(Map<String, ServiceLevel> levels) {
    ServiceLevel today = risk.provided();
    String name = "yes";
    if (!risk.isCache()) {
      boolean redundant = risk.hasSeveralMembers();
      if (risk.isUnknown() || today.loss() == Loss.ALL) {
        name = redundant ? redundant(today) : "durable";
      } else if (redundant && (today.failures() == 0 || (today.serves() && !risk.isLeaderless()))) {
        name = redundant(today);
      }
    }
    return levels.containsKey(name) ? name : "yes";
  }

  /** Failover without loss, unless the replicas lag today. */
  private String redundant(ServiceLevel today) {
    return today.loss() == Loss.RECENT || risk.isAsynchronous() ? "available" : "both";
  }

  private String label(String name, ServiceLevel level) {
    return switch (name) {
      case "yes" ->
          level.loss() == Loss.ALL ? "the data can be rebuilt or thrown away" : "keep it as it is";
      case "durable" ->
          switch (risk.provided().loss()) {
            case ALL -> "may be down, must keep its data; needs persistent storage";
            case RECENT -> "may be down, must lose nothing; writes get slower";
            case NONE, UNKNOWN -> "may be down, must keep its data; one member is enough";
          };
      case "available" -> "must stay up, may lose recent writes; needs failover";
      case "both" -> "must stay up and lose nothing; writes wait for a replica";
      case "always-on" -> "both sides of a partition write; needs conflict resolution";
      default -> "may be down and lose everything";
    };
  }

  /** Whether it agrees with everything that is decided already. */
  private boolean fitsRecord(ServiceLevel level) {
    Map<String, String> values = level.values(replicated);
    return Stream.of("survives", "rpo", "disposable", "reads", "partition", "else")
        .filter(field -> !context.isMissing(path(field)))
        .allMatch(
            field ->
                context
                    .context()
                    .text(path(field))
                    .equals(Optional.of(values.getOrDefault(field, "false"))));
  }

  private Option option(String name, ServiceLevel level) {
    Map<String, String> values = new LinkedHashMap<>();
    level.values(replicated).forEach((field, value) -> values.put(path(field), value));
    values.keySet().removeIf(path -> !context.isMissing(path));
    return new Option(name, label(name, level), level.terms(replicated), values);
  }

  /** Whether the stores can do that in a partition, whatever is decided about their reads. */
  private boolean isPossible(String value) {
    String partition = path("partition");
    return context
        .context()
        .consistency()
        .with(Map.of(partition, value, path("reads"), ""))
        .impossible()
        .stream()
        .noneMatch(it -> it.paths().equals(List.of(partition)));
  }

  /** The same decisions one by one, for answers files and for people who want other values. */
  private List<QuestionField> fields(String label, String names, Map<String, String> proposed) {
    List<QuestionContext.Draft> drafts = new ArrayList<>();
    if (isGate) {
      drafts.add(
          context
              .field(
                  path("reads"),
                  label + " reads",
                  "Must every read from " + names + " return the latest write?")
              .of(AnswerChoices.READS)
              .like(AnswerChoices.STALE + " 5s"));
      drafts.add(
          context
              .field(
                  path("partition"),
                  label + " in a partition",
                  "If the replicas of "
                      + names
                      + " lose contact with each other, what should happen?")
              .of(AnswerChoices.PARTITION.stream().filter(it -> isPossible(it.value())).toList())
              .like("refuse"));
      drafts.add(
          optional(
                  "else",
                  label + " normally",
                  "In normal operation, what matters more for " + names + "?")
              .of(AnswerChoices.ELSE));
    }
    drafts.add(
        optional(
                "survives",
                label + " failures",
                "How many failed members must " + names + " tolerate?")
            .like("1"));
    drafts.add(
        optional(
                "rpo",
                label + " RPO",
                "How much recent data may " + names + " lose, as a time span?")
            .like("0s, 5m, 1d"));
    drafts.add(
        optional("disposable", label + " disposable", "May all data in " + names + " be lost?")
            .of(AnswerChoices.DISPOSABLE));
    drafts.add(optional("because", "reason", "Why?"));
    return drafts.stream()
        .filter(draft -> context.isMissing(draft.path()))
        .map(
            draft ->
                draft
                    .propose(
                        Optional.ofNullable(proposed.get(draft.path()))
                            .map(it -> new Proposal(it, "it fits this setup")))
                    .make())
        .toList();
  }

  private QuestionContext.Draft optional(String field, String label, String sentence) {
    return context.field(path(field), label, sentence).role(Role.OPTIONAL);
  }
}
