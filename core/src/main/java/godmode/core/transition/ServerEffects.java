package godmode.core.transition;

import godmode.core.evidence.Installation;
import godmode.core.fact.SourceLocation;
import godmode.core.resource.FieldValue;
import godmode.core.resource.Resource;
import godmode.core.resource.Server;
import godmode.core.transition.ServerChange.Truth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Answers whether a new server can use the old data, and whether its cluster survives the step,
 * from the upgrade guide of its product.
 */
final class ServerEffects {
  private final Revision before;
  private final Revision after;

  /** The clusters whose loss of members is judged already, since each member is an installation. */
  private final Set<List<?>> countedClusters = new HashSet<>();

  ServerEffects(Revision before, Revision after) {
    this.before = before;
    this.after = after;
  }

  /** Judges the server of an installation, unless the verdicts so far leave it without its data. */
  void judge(Installation old, Installation current, Verdicts verdicts) {
    Optional<Resource> keptStorage =
        old.storage().stream()
            .flatMap(it -> AbandonedStorage.same(it, current).stream())
            .findFirst();
    boolean losesData =
        verdicts.transitions().stream()
            .anyMatch(it -> it.effect() == Effect.DESTROYS || it.effect() == Effect.STARTS_EMPTY);
    if (keptStorage.isEmpty()
        || losesData
        || old.server().isEmpty()
        || current.server().isEmpty()) {
      return;
    }
    ServerChange change = new ServerChange(old.server().get(), current.server().get());
    Optional<UpgradeGuide> guide = UpgradeGuides.bundled().of(change.after().product());
    boolean sharesGuide = guide.equals(UpgradeGuides.bundled().of(change.before().product()));
    if (!sharesGuide) {
      verdicts.cannotJudge(
          "another product takes over " + keptStorage.get().label(), change.after().at());
      return;
    }
    // Data outside the volume does not outlive the container, whatever else changes.
    if (change.before().value(Server.FOLDER).equals(FieldValue.UNSET)) {
      return;
    }
    Map<String, List<UpgradeRule>> rulesByTopic =
        guide.map(UpgradeGuide::rules).orElse(List.of()).stream()
            .collect(
                Collectors.groupingBy(UpgradeRule::topic, LinkedHashMap::new, Collectors.toList()));
    List<UpgradeRule> memberRules = rulesByTopic.remove(UpgradeRule.MEMBERS);
    Judgement judgement = new Judgement(change, keptStorage.get().label(), verdicts);
    judgement.ofData(List.copyOf(rulesByTopic.values()));
    if (memberRules != null
        && countedClusters.add(List.of(current.environment(), current.component()))) {
      MemberLoss.of(before, old, after, current)
          .ifPresent(loss -> judgement.ofMembers(old.component(), memberRules, loss));
    }
  }

  /**
   * Applies the upgrade rules to one server.
   *
   * @param storage the label of the storage that the server keeps
   */
  private record Judgement(ServerChange change, String storage, Verdicts verdicts) {
    void ofData(List<List<UpgradeRule>> topics) {
      Truth isMoved = change.changes(Server.FOLDER);
      List<UpgradeRule> undecidedRules = new ArrayList<>();
      boolean isMoveExplained = false;
      for (List<UpgradeRule> rules : topics) {
        Optional<UpgradeRule> decidingRule =
            decide(rules.stream().filter(it -> isRelevant(it, isMoved)).toList(), undecidedRules);
        if (decidingRule.isPresent()) {
          UpgradeRule rule = decidingRule.get();
          isMoveExplained |= rule.appliesIfMoved();
          report(rule, change.words(rule), verdicts.name(), place(rule));
          if (rule.effect().filter(Effect::isDangerous).isPresent()) {
            return; // The server does not get far enough for another topic to matter.
          }
        }
      }
      if (isMoved == Truth.YES && !isMoveExplained) {
        reportMove();
      } else if (!undecidedRules.isEmpty()) {
        verdicts.cannotJudge(whyUndecided(undecidedRules.get(0)), place(undecidedRules.get(0)));
      } else if (isMoved == Truth.MAYBE && !isMoveExplained) {
        verdicts.cannotJudge(
            "its data directory may move, and the files do not show both places",
            change.after().fact(Server.FOLDER).at());
      }
    }

    /**
     * After a certain move of the data directory, the server sees no old data, so few rules apply.
     */
    private static boolean isRelevant(UpgradeRule rule, Truth isMoved) {
      return isMoved == Truth.YES ? rule.appliesIfMoved() : !rule.topic().equals(Server.FOLDER);
    }

    /**
     * The first rule that holds, unless one before it may make the change safe.
     *
     * @param undecidedRules receives a dangerous rule that may hold, if none decides
     */
    private Optional<UpgradeRule> decide(
        List<UpgradeRule> rules, List<UpgradeRule> undecidedRules) {
      List<UpgradeRule> possibleDangers = new ArrayList<>();
      boolean mayBeSafe = false;
      for (UpgradeRule rule : rules) {
        Truth holds = change.meets(rule);
        if (holds == Truth.YES && (!mayBeSafe || rule.effect().isEmpty())) {
          // A certain danger makes possible ones irrelevant, but a harmless result does not.
          if (rule.effect().filter(Effect::isDangerous).isEmpty()) {
            undecidedRules.addAll(possibleDangers);
          }
          return Optional.of(rule);
        }
        mayBeSafe |= holds == Truth.MAYBE && rule.effect().isEmpty();
        if (holds != Truth.NO && rule.effect().filter(Effect::isDangerous).isPresent()) {
          possibleDangers.add(rule);
        }
      }
      undecidedRules.addAll(possibleDangers);
      return Optional.empty();
    }

    private String whyUndecided(UpgradeRule rule) {
      if (rule.changes().isPresent()) {
        return change.words(rule).get("setting")
            + " may change, and the files do not show all that this depends on";
      }
      return change.knowsVersions()
          ? "the step from %s to %s depends on a release or setting that the files do not fix"
              .formatted(ServerChange.title(change.before()), ServerChange.title(change.after()))
          : "its version may change, and the files do not show both versions";
    }

    private SourceLocation place(UpgradeRule rule) {
      return change.after().fact(rule.topic()).at();
    }

    private void reportMove() {
      Server.Fact folder = change.after().fact(Server.FOLDER);
      String oldFolder = change.before().value(Server.FOLDER).shown();
      String newLocation =
          folder.value().equals(FieldValue.UNSET)
              ? change.after().value(Server.DIRECTORY).shown() + ", which is not on " + storage
              : describe(folder.value().shown()) + " of " + storage;
      verdicts.add(
          Effect.STARTS_EMPTY,
          true,
          "data directory",
          "%s starts empty: it looks for its data in %s, but the data lies in %s of the volume"
              .formatted(verdicts.name(), newLocation, describe(oldFolder)),
          List.of(
              "Keep the data directory and the mount as they were.",
              "Or stop the server, back up the volume and move the files to the new place before"
                  + " you apply the change."),
          List.of(folder.at(), change.after().at()));
    }

    private static String describe(String folder) {
      return folder.equals("/") ? "the top folder" : "the folder " + folder.substring(1);
    }

    void ofMembers(String cluster, List<UpgradeRule> rules, MemberLoss loss) {
      Optional<UpgradeRule> undecidedRule = Optional.empty();
      for (UpgradeRule rule : rules) {
        UpgradeRule.Loss lossKind = rule.loses().orElseThrow();
        Truth holds = change.meets(rule) == Truth.YES ? loss.includes(lossKind) : Truth.NO;
        if (holds == Truth.YES) {
          report(rule, loss.words(lossKind), cluster, place(loss, lossKind));
          return;
        }
        undecidedRule = holds == Truth.MAYBE ? Optional.of(rule) : undecidedRule;
      }
      undecidedRule
          .flatMap(UpgradeRule::loses)
          .ifPresent(
              lossKind ->
                  verdicts.cannotJudge(
                      "members are removed, and the files do not show whether their data was moved",
                      place(loss, lossKind)));
    }

    private SourceLocation place(MemberLoss loss, UpgradeRule.Loss lossKind) {
      return loss.evidence(lossKind).stream().findFirst().orElse(change.after().at());
    }

    private void report(
        UpgradeRule rule, Map<String, String> words, String store, SourceLocation at) {
      Map<String, String> placeholders = new LinkedHashMap<>(words);
      placeholders.put("store", store);
      placeholders.put("storage", storage);
      rule.effect()
          .ifPresent(
              effect ->
                  verdicts.add(
                      effect,
                      rule.isCertain(),
                      rule.topic(),
                      rule.messageWith(placeholders),
                      rule.stepsWith(placeholders),
                      List.of(at)));
    }
  }
}
