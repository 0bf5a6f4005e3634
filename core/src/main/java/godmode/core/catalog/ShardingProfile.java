package godmode.core.catalog;

import java.util.Optional;

/**
 * How a technology shards its data.
 *
 * @param key what decides where an item lives
 * @param hotSpot which keys overload one shard
 * @param reversible whether the choice can be undone, and how
 */
public record ShardingProfile(
    String key,
    Optional<String> hotSpot,
    Optional<String> reversible,
    Optional<String> sizing,
    SourceCitations provenance) {}
