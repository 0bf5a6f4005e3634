package godmode.interview.advice;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A part of a design, with the facts by which the table selects and fills advice on one topic. */
final class AdviceSubject {
  private final String topic;
  private final String id;
  private final Map<String, String> facts = new HashMap<>();

  AdviceSubject(String topic, String id) {
    this.topic = topic;
    this.id = id;
    facts.put("subject", id);
  }

  AdviceSubject with(String fact, Object value) {
    facts.put(fact, value.toString());
    return this;
  }

  /** Adds the fact if it is known. */
  AdviceSubject withKnown(String fact, Optional<?> value) {
    value.ifPresent(knownValue -> with(fact, knownValue));
    return this;
  }

  /** Adds the fact if the condition holds. */
  AdviceSubject withIf(boolean holds, String fact, Object value) {
    return holds ? with(fact, value) : this;
  }

  String topic() {
    return topic;
  }

  String id() {
    return id;
  }

  Map<String, String> facts() {
    return facts;
  }
}
