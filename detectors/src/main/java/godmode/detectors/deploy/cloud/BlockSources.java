package godmode.detectors.deploy.cloud;

import godmode.formats.hcl.Body;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the blocks about backups and deletion cite their sources. */
final class BlockSources {
  /** What a block may say without a source, because it reassures nobody. */
  private static final Set<String> HARMLESS =
      Set.of(
          "unverified",
          "takeover",
          "change",
          "deleted",
          "may_be_replaced_by",
          "holds_data",
          "is_guess",
          "version");

  private BlockSources() {}

  /**
   * Throws unless the block has a source, is only advice, or is marked as unverified and cannot
   * make anything look safe.
   */
  static void check(Body.Block block) {
    Body body = block.body();
    List<String> parts =
        Stream.concat(
                body.attributes().stream().map(Body.Attribute::name),
                body.blocks().stream().map(Body.Block::type))
            .toList();
    if (parts.contains("unverified")) {
      // ManagedPrecautions makes an unverified backup unknown.
      boolean isHarmless =
          block.type().equals("backup")
              || (HARMLESS.containsAll(parts)
                  && body.blocks().stream()
                      .allMatch(
                          it ->
                              it.body().attribute("snapshot").isEmpty()
                                  && it.body().attribute("series").isEmpty()));
      if (!isHarmless) {
        throw new IllegalStateException(block.at() + ": an unverified block may only warn");
      }
    } else if (!parts.contains("source") && !parts.equals(List.of("takeover"))) {
      throw new IllegalStateException(
          block.at() + ": a block needs a source or the mark 'unverified'");
    }
  }
}
