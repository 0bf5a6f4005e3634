package godmode.templates.page;

import godmode.core.evidence.Environment;
import godmode.core.failure.Fault;
import godmode.core.function.ComponentNeed;
import godmode.core.function.FunctionBehavior;
import godmode.core.impact.Impact;
import godmode.core.recovery.StoreRecovery;
import godmode.core.risk.Risk;
import godmode.core.vocabulary.SharedPhrases;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The opening of the page: which deployment it is, and what matters most about it. */
final class Summary {
  private static final int FILES_MAX = 3;

  private final PageContext page;

  Summary(PageContext page) {
    this.page = page;
  }

  /** Empty if only source code or a plan describes the system. */
  Optional<Statement> subject() {
    return page.deployment()
        .filter(it -> !it.files().isEmpty())
        .map(
            it -> {
              Sentence sentence = page.about(it, page.files()).text("Describes ");
              if (page.review().designs().size() > 1
                  && !it.environment().equals(Environment.DEFAULT)) {
                sentence.text("the deployment ").code(it.environment().name()).text(": ");
              }
              List<String> files = it.files().stream().limit(FILES_MAX).toList();
              for (int i = 0; i < files.size(); i++) {
                sentence.text(i == 0 ? "" : ", ").file(files.get(i));
              }
              int others = it.files().size() - files.size();
              return sentence.text(others == 0 ? "" : " and " + others + " more").end();
            });
  }

  List<Statement> statements() {
    return Stream.of(oneHost(), neededByAll(), smallestFault(), losses(), restores())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Statement> oneHost() {
    return page.deployment()
        .filter(unused -> page.isOnOneHost())
        .map(
            it ->
                page.about(it, page.files())
                    .text("Compose runs all containers on one host, so they fail together with it")
                    .end());
  }

  private Optional<Statement> neededByAll() {
    List<FunctionBehavior> functions = page.functions();
    List<ComponentNeed> shared =
        functions.stream()
            .limit(1)
            .flatMap(it -> it.needs().stream())
            .filter(need -> functions.stream().allMatch(it -> stops(it, need.component())))
            .toList();
    return shared.stream()
        .findFirst()
        .filter(unused -> functions.size() > 1)
        .map(
            first ->
                page.about(first, first.step().evidence(), first.component())
                    .text("Every function below stops without ")
                    .names(shared.stream().map(ComponentNeed::component).toList(), "or")
                    .end());
  }

  private static boolean stops(FunctionBehavior function, String component) {
    return function
        .need(component)
        .filter(
            it ->
                it.certain()
                    && it.extent() == ComponentNeed.Extent.ALL
                    && it.effect() == ComponentNeed.Effect.STOPS)
        .isPresent();
  }

  /** The smaller of a node and a zone whose loss certainly stops a function. */
  private Optional<Statement> smallestFault() {
    for (Fault fault : page.isOnOneHost() ? List.<Fault>of() : List.of(Fault.NODE, Fault.ZONE)) {
      Map<String, Impact> stopped = new LinkedHashMap<>();
      for (FunctionBehavior function : page.functions()) {
        Impact impact = function.faults().get(fault);
        if (impact != null && impact.certain() && impact.effect() == Impact.Effect.STOPS) {
          stopped.put('"' + function.name() + '"', impact);
        }
      }
      if (!stopped.isEmpty()) {
        Impact first = stopped.values().iterator().next();
        boolean isAll = stopped.size() > 1 && stopped.size() == page.functions().size();
        return Optional.of(
            page.about(first, first.evidence(), first.component())
                .text("The loss of one " + fault + " can stop ")
                .text(isAll ? "any function" : SharedPhrases.list(List.copyOf(stopped.keySet())))
                .end());
      }
    }
    return Optional.empty();
  }

  private Optional<Statement> restores() {
    List<StoreRecovery> stores = page.analysis().recovery();
    return stores.stream()
        .findFirst()
        .filter(unused -> stores.stream().allMatch(it -> it.made().isEmpty()))
        .map(
            first ->
                page.about(first, first.evidence(), first.component())
                    .text(
                        stores.stream().allMatch(it -> it.backup() == StoreRecovery.Backup.NONE)
                            ? "No backup is made"
                            : "No backup was found in this repository")
                    .end());
  }

  /** Which stores an ordinary fault empties, and else whether messages get lost. */
  private Optional<Statement> losses() {
    List<Risk> risks = page.analysis().risks();
    List<Risk> ofData =
        risks.stream()
            .filter(it -> it.damage() == Risk.Damage.ALL_DATA && it.certain())
            .filter(it -> it.components().stream().anyMatch(page::holdsRecords))
            .toList();
    Optional<Risk> ofMessages =
        risks.stream().filter(it -> it.damage() == Risk.Damage.LOST_MESSAGES).findFirst();
    if (ofData.isEmpty()) {
      return ofMessages.map(
          it -> page.about(it, it.evidence(), it.component()).text("Messages can be lost").end());
    }
    Risk first = ofData.get(0);
    return Optional.of(
        page.about(first, first.evidence(), first.component())
            .text("The data in ")
            .names(
                ofData.stream()
                    .flatMap(it -> it.components().stream())
                    .filter(page::holdsRecords)
                    .distinct()
                    .toList())
            .text(" can be lost" + (ofMessages.isPresent() ? ", and so can messages" : ""))
            .end());
  }
}
