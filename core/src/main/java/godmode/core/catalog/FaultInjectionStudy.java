package godmode.core.catalog;

/**
 * An independent test under faults.
 *
 * @param target product and version
 * @param year of publication
 */
public record FaultInjectionStudy(
    String target, int year, String finding, String address, SourceCitations provenance) {}
