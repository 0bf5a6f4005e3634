package godmode.detectors;

import godmode.core.evidence.Claim;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.RepositorySnapshot;
import godmode.core.fact.Attribute;
import godmode.core.fact.SourceLocation;
import godmode.core.secret.RepositorySecrets;
import godmode.core.secret.Secrets;
import godmode.formats.ParallelExecutor;
import godmode.formats.RepositoryPath;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes secrets from evidence. Rules, reports, documents and servers know a repository only
 * through evidence, so none of them can print a secret, and none has to escape a mask.
 */
final class EvidenceRedactor {
  private static final ClassValue<RecordComponent[]> RECORD_COMPONENTS =
      new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
          return type.getRecordComponents();
        }
      };

  /**
   * Matches a name such as {@code orders-db} or {@code path:api}. Components and catalog entries
   * are joined by such names, so they are kept even if a password equals one.
   */
  private static final Pattern NAME = Pattern.compile("path:.*|[a-z0-9._-]*+");

  /**
   * The secrets that each file shows, so that they are also masked where they appear without a key.
   */
  private final RepositorySecrets secrets;

  /**
   * Caches each text with the secrets masked that its own form reveals, such as a password in a
   * URL.
   */
  private final Map<String, String> redactedTexts = new ConcurrentHashMap<>();

  /**
   * Caches each fully redacted text, by its file and its original. The claims about a file repeat
   * the same few texts.
   */
  private final Map<String, Map<String, String>> redactedInFiles = new ConcurrentHashMap<>();

  EvidenceRedactor(RepositorySnapshot snapshot) {
    this.secrets = new RepositorySecrets(snapshot);
  }

  /**
   * Returns the redacted evidence in its original order. Scanning the cited files is most of the
   * work, so it runs in parallel.
   */
  List<Evidence> redactAll(List<Evidence> evidence, ParallelExecutor threads) {
    return threads.mapMany(evidence, this::redact);
  }

  private Evidence redact(Evidence evidence) {
    Claim claim = (Claim) redact(evidence.claim(), evidence.at().file());
    return new Evidence(
        claim, evidence.at(), evidence.detector(), evidence.directness(), evidence.source());
  }

  /** Walks the records of a claim by reflection, so that new kinds of claims are covered too. */
  private Object redact(Object value, String file) {
    if (value instanceof String text) {
      return redactedInFiles
          .computeIfAbsent(file, unused -> new ConcurrentHashMap<>())
          .computeIfAbsent(text, unused -> redactText(text, file));
    }
    if (value instanceof List<?> list) {
      List<Object> redactedItems = new ArrayList<>(list.size());
      list.forEach(item -> redactedItems.add(redact(item, file)));
      return redactedItems.equals(list) ? list : List.copyOf(redactedItems);
    }
    if (value instanceof Optional<?> optional) {
      return optional.map(item -> redact(item, file));
    }
    if (value instanceof ObservedValue<?> observed) {
      return redactValue(observed);
    }
    // Locations and attributes identify things and hold no values from the files.
    if (value instanceof SourceLocation || value instanceof Attribute<?>) {
      return value;
    }
    return value instanceof Record record ? redactRecord(record, file) : value;
  }

  private <T> ObservedValue<T> redactValue(ObservedValue<T> observed) {
    Attribute<T> attribute = observed.attribute();
    // A product's setting may be secret by its name alone, such as "password". The attributes that
    // godmode defines have no such names.
    Object value =
        attribute.isSetting() && observed.value() instanceof String text
            ? Secrets.redact(attribute.label(), text)
            : observed.value();
    T redacted = attribute.type().cast(redact(value, observed.at().file()));
    return new ObservedValue<>(
        attribute,
        redacted,
        observed.at(),
        observed.directness(),
        redactedTexts.computeIfAbsent(observed.key(), Secrets::redact));
  }

  private Object redactRecord(Record record, String file) {
    RecordComponent[] components = RECORD_COMPONENTS.get(record.getClass());
    Object[] values = new Object[components.length];
    boolean isChanged = false;
    try {
      for (int i = 0; i < values.length; i++) {
        Object value = components[i].getAccessor().invoke(record);
        values[i] = redact(value, file);
        isChanged |= !values[i].equals(value);
      }
      return isChanged
          ? record.getClass().getDeclaredConstructor(types(components)).newInstance(values)
          : record;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("claims must be public records", e);
    }
  }

  private static Class<?>[] types(RecordComponent[] components) {
    return Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
  }

  private String redactText(String text, String file) {
    String redacted = redactedTexts.computeIfAbsent(text, Secrets::redact);
    if (NAME.matcher(redacted).matches()) {
      return redacted;
    }
    // Compose inserts the variables of the .env file next to it.
    String envFile = RepositoryPath.join(RepositoryPath.folder(file), ".env");
    return secrets.shownBy(envFile).redact(secrets.shownBy(file).redact(redacted));
  }
}
