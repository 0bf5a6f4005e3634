package godmode.patterns.messaging;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class IdempotentConsumerRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MESSAGING,
            "idempotent-consumer",
            "deduplicates redelivered messages, so that each takes effect once")
        .called("inbox")
        .in(Flavour.JAVA, "Inbox.java", "inbox.sql", "InboxTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .in(Flavour.SPRING, "Inbox.java", "InboxConfiguration.java", "inbox.sql", "InboxTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-jdbc")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .without("know it again", "a message that is delivered twice takes effect twice")
        .without("remember with the effect", "a crash in between loses the effect of a message")
        .without(
            "remember before the effect",
            "two consumers that get a message at once both process it")
        .without("remember for each consumer", "the second consumer skips the message")
        .after("messages.*.duplicates", "must-not")
        .after("operations.*.duplicates", "deduplicated")
        .afterWord("choices.*.chosen", "inbox", "saga");
  }
}
