package godmode.core.catalog;

/**
 * A default duration, or a relation between durations.
 *
 * @param key ends in {@code -ms} or {@code -s} when the value is a bare number
 */
public record DefaultTimeout(String key, String value, SourceCitations provenance) {}
