package godmode.patterns.messaging;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for an idempotent consumer. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class IdempotentConsumerRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MESSAGING,
            "idempotent-consumer",
            "deduplicates redelivered messages, so that each takes effect once")
        .withAliases("inbox")
        .withFiles(Flavour.JAVA, "Inbox.java", "inbox.sql", "InboxTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .withFiles(
            Flavour.SPRING, "Inbox.java", "InboxConfiguration.java", "inbox.sql", "InboxTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-jdbc")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .withMechanism("know it again", "a message that is delivered twice takes effect twice")
        .withMechanism(
            "remember with the effect", "a crash in between loses the effect of a message")
        .withMechanism(
            "remember before the effect",
            "two consumers that get a message at once both process it")
        .withMechanism("remember for each consumer", "the second consumer skips the message")
        .selectedBy("messages.*.duplicates", "must-not")
        .selectedBy("operations.*.duplicates", "deduplicated")
        .selectedByWord("choices.*.chosen", "inbox", "saga");
  }
}
