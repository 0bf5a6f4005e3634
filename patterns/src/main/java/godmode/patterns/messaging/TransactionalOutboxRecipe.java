package godmode.patterns.messaging;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a transactional outbox. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class TransactionalOutboxRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MESSAGING,
            "transactional-outbox",
            "sends a message if and only if a change is committed")
        .withAliases("outbox")
        .withFiles(Flavour.JAVA, "Outbox.java", "OutboxRelay.java", "outbox.sql", "OutboxTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .withFiles(
            Flavour.SPRING,
            "Outbox.java",
            "OutboxRelay.java",
            "OutboxConfiguration.java",
            "outbox.sql",
            "OutboxTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-jdbc")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .warning(
            "messages are delivered at least once, so consumers must deduplicate them (idempotent-consumer)")
        .withMechanism(
            "refuse without a transaction", "a crash leaves the change without its message")
        .withMechanism("mark after the send", "a message is lost when the relay is killed")
        .withMechanism("claim before the send", "two relays send the same message")
        .withMechanism("pass over what others send", "one slow send blocks every relay")
        .withMechanism("keep the order of a key", "a message overtakes an earlier one that failed")
        .withMechanism("pause after a failure", "one undeliverable message blocks all others")
        .selectedBy("dual-writes.*.after-crash", "both")
        .selectedBy("dependencies.*.when-down", "queue")
        .selectedByWord("choices.*.chosen", "outbox", "saga");
  }
}
