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

/**
 * Reports the entries of one application (its routes, listeners and schedules), and what each of
 * them needs. A need says that an entry uses another component, and what happens while that is
 * down: the work fails (WAITS), is done later (QUEUED), or goes on (OPTIONAL).
 */
final class ApplicationNeeds {
  private static final LibraryNames NAMES = LibraryNames.of("needs.yaml");

  /**
   * A schedule that sends the rows of an outbox.
   *
   * @param job the scheduled method that reads the outbox
   * @param send its use of the broker
   */
  private record Relay(EntryMethod job, UsedTarget send) {}

  private final List<EntryMethod> entries;

  /** Finds the services, stores and brokers that a method uses. */
  private final UsedTargets targets;

  /**
   * Gives the sink for the evidence of an environment. DEFAULT is for what holds in all of them.
   */
  private final Function<Environment, EvidenceSink.Scoped> sinks;

  /** The dependency on an issuer of access tokens; empty if the application checks none. */
  private final Optional<TokenNeeds> tokens;

  /** The relay of each outbox, by the outbox's name, which is the {@code detail()} of a use. */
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
    // Paths such as /health and /metrics serve operators, and are no work for users.
    entries.stream().filter(it -> !NAMES.matches("operational", it.path())).forEach(this::report);
  }

  private void report(EntryMethod entry) {
    EvidenceSink.Scoped out = sinks.apply(Environment.DEFAULT);
    out.inferred(
        new Claim.WiringSeen(
            new Wiring.Entry(
                entry.function(), entry.kind(), entry.owner(), /* through= */ List.of())),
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
    // The send of a relay is only QUEUED, because the rows wait in the outbox while the broker is
    // down.
    List<UsedTarget> needs =
        merged(
            Stream.concat(
                uses.stream()
                    .filter(
                        it -> involvedRelays.stream().noneMatch(relay -> relay.send().equals(it))),
                involvedRelays.stream().map(relay -> relay.send().with(UseOutcome.FROM_OUTBOX))));
    needs.forEach(used -> report(entry, used, out));
    reportUnrelayedOutbox(entry, uses, out);
    // A deployment can give a call another address, and so another target.
    targets
        .overrides(entry.method())
        .forEach(
            (environment, overridingUses) ->
                overridingUses.forEach(used -> report(entry, used, sinks.apply(environment))));
    // A writer of the outbox leaves the sending to a schedule of its own application, which is
    // stated as a need of itself.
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
    // A use is "addressed" if its target is known.
    if (used.isAddressed()) {
      Wiring.Need need =
          new Wiring.Need(
              entry.owner(),
              entry.function(),
              used.target(),
              used.targetRoute(),
              used.type(),
              used.because());
      // Being in a branch matters only for a use whose failure would fail the work.
      out.inferred(
          new Claim.WiringSeen(
              need.conditional(used.isConditional() && used.type() == EdgeType.WAITS)),
          used.at());
    } else {
      // A request without a known path may go to any service. Otherwise the target stays empty.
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
    // An entry that uses a broker directly already has a need of it.
    if (uses.stream().noneMatch(it -> it.kind() == UsedTarget.Kind.BROKER)) {
      uses.stream()
          .filter(it -> it.isOutbox() && it.writes() && !relaysByOutbox.containsKey(it.detail()))
          // Uses also count tables of events as outboxes. Without a relay, only a name such as
          // "outbox" shows that the rows are sent.
          .filter(it -> LibraryNames.of("messages.yaml").matches("outboxes", it.detail()))
          .findFirst()
          .ifPresent(
              outboxWrite ->
                  out.inferred(
                      need(
                          entry,
                          UsedTargets.TECHNOLOGY + "broker",
                          /* targetRoute= */ "",
                          EdgeType.QUEUED,
                          outboxWrite.user() + " writes to an outbox"),
                      outboxWrite.at()));
    }
  }

  /**
   * Reports that a listener's work is delayed while its broker is down. This is left out if the
   * listener also sends to that broker and waits, which is the stronger need.
   */
  private static void reportBroker(
      EntryMethod entry, AnnotationUse listener, List<UsedTarget> needs, EvidenceSink.Scoped out) {
    String broker =
        UsedTargets.TECHNOLOGY + NAMES.table("listeners").getOrDefault(listener.name(), "broker");
    if (needs.stream().noneMatch(it -> it.target().equals(broker) && it.type() == EdgeType.WAITS)) {
      out.inferred(
          need(
              entry,
              broker,
              /* targetRoute= */ "",
              EdgeType.QUEUED,
              entry.function() + " gets its messages from it"),
          listener.at());
    }
  }

  private static Claim need(
      EntryMethod entry, String target, String targetRoute, EdgeType type, String because) {
    return new Claim.WiringSeen(
        new Wiring.Need(entry.owner(), entry.function(), target, targetRoute, type, because));
  }
}
