package godmode.flows.calls;

import godmode.code.libraries.LibraryNames;
import godmode.code.program.AnnotationUse;
import godmode.core.evidence.Claim;
import godmode.core.evidence.Environment;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.Wiring;
import godmode.core.vocabulary.EdgeType;
import godmode.flows.MessageListeners;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reports the entries of one application, and what each of them needs. */
final class ApplicationNeeds {
  private static final LibraryNames NAMES = LibraryNames.of("needs.yaml");

  /** A schedule sends the rows of an outbox. */
  private record Relay(EntryMethod job, UsedTarget send) {}

  private final List<EntryMethod> entries;
  private final UsedTargets targets;
  private final Function<Environment, EvidenceSink.Scoped> sinks;
  private final Optional<TokenNeeds> tokens;
  private final Map<String, Relay> relaysByOutbox = new HashMap<>();

  ApplicationNeeds(
      List<EntryMethod> entries,
      UsedTargets targets,
      Function<Environment, EvidenceSink.Scoped> sinks) {
    this.entries = entries;
    this.targets = targets;
    this.sinks = sinks;
    this.tokens = TokenNeeds.of(entries.get(0).method());
    for (EntryMethod entry : entries) {
      if (entry.kind() == Wiring.EntryKind.SCHEDULE) {
        addRelays(entry, targets.of(entry.method()));
      }
    }
  }

  private void addRelays(EntryMethod job, List<UsedTarget> uses) {
    for (UsedTarget outboxRead :
        uses.stream().filter(it -> it.isOutbox() && !it.writes()).toList()) {
      uses.stream()
          .filter(used -> used.kind() == UsedTarget.Kind.BROKER)
          .forEach(send -> relaysByOutbox.putIfAbsent(outboxRead.detail(), new Relay(job, send)));
    }
  }

  void report() {
    entries.stream().filter(it -> !NAMES.matches("operational", it.path())).forEach(this::report);
  }

  private void report(EntryMethod entry) {
    EvidenceSink.Scoped out = sinks.apply(Environment.DEFAULT);
    out.inferred(
        new Claim.WiringSeen(
            new Wiring.Entry(entry.function(), entry.kind(), entry.owner(), List.of())),
        entry.method().method().at());
    List<UsedTarget> uses = targets.of(entry.method());
    // A relay concerns the entries that write to its outbox, and its own schedule.
    List<Relay> involvedRelays =
        uses.stream()
            .filter(UsedTarget::isOutbox)
            .flatMap(
                outboxUse ->
                    Stream.ofNullable(relaysByOutbox.get(outboxUse.detail()))
                        .filter(relay -> outboxUse.writes() || relay.job().equals(entry)))
            .distinct()
            .toList();
    List<UsedTarget> needs =
        merged(
            Stream.concat(
                uses.stream()
                    .filter(
                        it -> involvedRelays.stream().noneMatch(relay -> relay.send().equals(it))),
                involvedRelays.stream().map(relay -> relay.send().with(UseOutcome.FROM_OUTBOX))));
    needs.forEach(used -> report(entry, used, out));
    reportUnrelayedOutbox(entry, uses, out);
    targets
        .overrides(entry.method())
        .forEach(
            (environment, overridingUses) ->
                overridingUses.forEach(used -> report(entry, used, sinks.apply(environment))));
    for (Relay relay : involvedRelays.stream().filter(it -> !it.job().equals(entry)).toList()) {
      String job = relay.job().function();
      out.inferred(
          need(entry, entry.owner(), job, EdgeType.QUEUED, job + " sends its messages"),
          relay.job().method().method().at());
    }
    tokens
        .flatMap(it -> it.of(entry, uses))
        .ifPresent(need -> out.inferred(new Claim.WiringSeen(need), entry.method().method().at()));
    MessageListeners.of(entry.method()).ifPresent(it -> reportBroker(entry, it, needs, out));
  }

  /** The most harmful use of each target. */
  private static List<UsedTarget> merged(Stream<UsedTarget> uses) {
    Map<List<?>, UsedTarget> needs = new LinkedHashMap<>();
    uses.forEach(
        used ->
            needs.merge(
                List.of(used.kind(), used.target(), used.targetRoute(), used.request()),
                used,
                UsedTarget::or));
    return List.copyOf(needs.values());
  }

  private static void report(EntryMethod entry, UsedTarget used, EvidenceSink.Scoped out) {
    if (used.isAddressed()) {
      Wiring.Need need =
          new Wiring.Need(
              entry.owner(),
              entry.function(),
              used.target(),
              used.targetRoute(),
              used.type(),
              used.because());
      out.inferred(
          new Claim.WiringSeen(
              need.conditional(used.isConditional() && used.type() == EdgeType.WAITS)),
          used.at());
    } else {
      // A request without a known path may go to any service.
      String target =
          used.request().filter(WrittenRequest::hasNoPath).isPresent() ? Wiring.Need.ANYWHERE : "";
      String because = used.user() + " makes a call that was not followed";
      out.inferred(
          new Claim.WiringSeen(
              Wiring.Need.unfollowed(entry.owner(), entry.function(), target, because)),
          used.at());
    }
  }

  /**
   * Reports a queued need of a broker for an outbox that no schedule sends. Something that the code
   * does not show sends these rows, such as change data capture.
   */
  private void reportUnrelayedOutbox(
      EntryMethod entry, List<UsedTarget> uses, EvidenceSink.Scoped out) {
    if (uses.stream().noneMatch(it -> it.kind() == UsedTarget.Kind.BROKER)) {
      uses.stream()
          .filter(it -> it.isOutbox() && it.writes() && !relaysByOutbox.containsKey(it.detail()))
          .filter(it -> LibraryNames.of("messages.yaml").matches("outboxes", it.detail()))
          .findFirst()
          .ifPresent(
              outboxWrite ->
                  out.inferred(
                      need(
                          entry,
                          UsedTargets.TECHNOLOGY + "broker",
                          "",
                          EdgeType.QUEUED,
                          outboxWrite.user() + " writes to an outbox"),
                      outboxWrite.at()));
    }
  }

  private static void reportBroker(
      EntryMethod entry, AnnotationUse listener, List<UsedTarget> needs, EvidenceSink.Scoped out) {
    String broker =
        UsedTargets.TECHNOLOGY + NAMES.table("listeners").getOrDefault(listener.name(), "broker");
    if (needs.stream().noneMatch(it -> it.target().equals(broker) && it.type() == EdgeType.WAITS)) {
      out.inferred(
          need(entry, broker, "", EdgeType.QUEUED, entry.function() + " gets its messages from it"),
          listener.at());
    }
  }

  private static Claim need(
      EntryMethod entry, String target, String targetRoute, EdgeType type, String because) {
    return new Claim.WiringSeen(
        new Wiring.Need(entry.owner(), entry.function(), target, targetRoute, type, because));
  }
}
