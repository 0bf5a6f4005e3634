package godmode.patterns.messaging;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for idempotency keys. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class IdempotencyKeyRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MESSAGING, "idempotency-key", "replays the stored response to a retried request")
        .withFiles(
            Flavour.JAVA,
            "IdempotencyKeys.java",
            "IdempotentHandler.java",
            "idempotency.sql",
            "IdempotencyKeysTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .withFiles(
            Flavour.SPRING,
            "IdempotencyKeys.java",
            "IdempotencyFilter.java",
            "IdempotencyConfiguration.java",
            "idempotency.sql",
            "IdempotencyFilterTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter-jdbc",
            "org.springframework.boot:spring-boot-starter-web")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .withMechanism("answer again", "a retry cannot get the response of the first request")
        .withMechanism(
            "store with the effect", "a crash in between makes a request take effect twice")
        .withMechanism("one at a time", "two concurrent requests both start, and one is wasted")
        .withMechanism("refuse another request", "a request gets the response of a different one")
        .withMechanism("take over from the dead", "a request cannot be retried after a crash")
        .withMechanism("shut out who was overtaken", "a paused request takes effect a second time")
        .withMechanism(
            "begin anew after a failure", "a failed request cannot be retried for minutes")
        .withMechanism("keep callers apart", "one caller gets the response of another")
        .withMechanism("forget in the end", "a key that is reused next year gets an old response")
        .selectedBy("operations.*.duplicates", "idempotency-key");
  }
}
