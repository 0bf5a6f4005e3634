package godmode.patterns.messaging;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a Kafka producer and consumer. Each mechanism names a safeguard
 * in the generated code, and what goes wrong without it. The {@code selectedBy} calls give a path
 * in the design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class KafkaClientRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MESSAGING,
            "kafka-client",
            "a Kafka producer and consumer with settings, retries and dead letters")
        .withAliases("event-bus", "kafka-event-bus")
        .withFiles(
            Flavour.JAVA,
            "KafkaSettings.java",
            "KafkaSender.java",
            "KafkaReceiver.java",
            "MessageId.java",
            "KafkaSettingsTest.java",
            "KafkaReceiverTest.java")
        .needing(Flavour.JAVA, "org.apache.kafka:kafka-clients")
        .withFiles(Flavour.PYTHON, "event_bus.py", "test_event_bus.py")
        .withFiles(
            Flavour.SPRING,
            "KafkaSettings.java",
            "KafkaSender.java",
            "MessageId.java",
            "KafkaConfiguration.java",
            "KafkaSettingsTest.java",
            "KafkaConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter",
            "org.springframework.kafka:spring-kafka",
            "com.fasterxml.jackson.core:jackson-databind")
        .warning(
            "records that were processed but not committed are redelivered, so processing must be idempotent (idempotent-consumer)")
        .withMechanism("wait for all copies in sync", "a failover loses acknowledged records")
        .withMechanism("number what is sent", "a retry duplicates and reorders records")
        .withMechanism(
            "give up before the caller", "a record is sent minutes after the caller gave up")
        .withMechanism("wait for the answer", "failed sends go unnoticed")
        .withMechanism("commit by hand", "records are committed before they are processed")
        .withMechanism("begin with the oldest", "records from before the first start are skipped")
        .withMechanism(
            "pass over what was taken back", "records of aborted transactions are processed")
        .withMechanism(
            "ask again in time",
            "a slow consumer is removed from its group, and its work is repeated")
        .withMechanism("move only what must move", "all consumers stop when one joins or leaves")
        .withMechanism("commit after the effect", "a crash loses unprocessed records")
        .withMechanism("tell a message by its id", "a duplicate message is processed twice")
        .withMechanism(
            "pause between tries", "a short outage sends all records to the dead-letter topic")
        .withMechanism("end after some tries", "one bad record blocks all later ones")
        .withMechanism("keep what cannot be done", "bad records are lost")
        .withMechanism("read again what is not done", "a later commit skips an unprocessed record")
        .withMechanism("outlive the loss of a partition", "a rebalance stops the consumer")
        .selectedBy("stores.*.technology", "kafka")
        .selectedByWord("choices.*.chosen", "kafka");
  }
}
