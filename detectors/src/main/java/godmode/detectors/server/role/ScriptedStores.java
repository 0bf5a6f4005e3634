package godmode.detectors.server.role;

import godmode.detectors.server.settings.CommandParser;
import godmode.detectors.server.settings.ServerExecutables;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A store's image with a script of its own may run the server, a Sentinel or a mere job. */
public final class ScriptedStores {
  private static final int REDIS_PORT = 6379;
  private static final int SENTINEL_PORT = 26379;

  /** Matches a Sentinel's script, its configuration file, or a variable that no server needs. */
  private static final Pattern OF_SENTINEL =
      Pattern.compile("sentinel[^/\\s]*\\.(sh|conf)|SENTINEL_(QUORUM|DOWN_AFTER)");

  private ScriptedStores() {}

  /**
   * Corrects the product of a container whose command does not show what it starts.
   *
   * @param name chooses between a Sentinel and a server if nothing else does
   * @param showsServer whether the platform has a further sign of a server, such as a health check
   */
  public static ContainerProduct refine(
      ContainerProduct product, ContainerProductHints container, String name, boolean showsServer) {
    List<String> programs =
        CommandParser.started(container.words()).stream().map(it -> it.get(0)).toList();
    boolean isScript = !programs.isEmpty() && programs.stream().allMatch(it -> it.endsWith(".sh"));
    boolean isNamedSentinel = ServerExecutables.isSentinel(container.words(), name);
    if (product.isRedis() && (isScript || isNamedSentinel)) {
      return serverOrSentinel(product, container, isNamedSentinel, isScript);
    }
    boolean isOpen =
        product.isStateful()
            && (isScript || container.hasEntryPoint())
            && !showsServer
            && container.ports().isEmpty()
            && product.technology().stream()
                .noneMatch(
                    it ->
                        ProductResolver.dataFolders(container, it).findAny().isPresent()
                            || programs.stream()
                                .anyMatch(
                                    program ->
                                        program.equals(it.id())
                                            || it.spelling().programs().contains(program)));
    return isOpen ? product.guessedUnless(/* isShown= */ false) : product;
  }

  private static ContainerProduct serverOrSentinel(
      ContainerProduct redis,
      ContainerProductHints container,
      boolean isNamedSentinel,
      boolean isScript) {
    ContainerProduct sentinel = ContainerProduct.sentinel(container.imageAt());
    boolean isServer = container.ports().contains(REDIS_PORT);
    boolean isSentinel =
        container.ports().contains(SENTINEL_PORT)
            || (!isServer
                && Stream.of(
                        container.words(),
                        container.mounts(),
                        container.variables().stream().map(RawSetting::key).toList())
                    .flatMap(List::stream)
                    .anyMatch(OF_SENTINEL.asPredicate()));
    if (isScript && isServer == isSentinel) {
      return (isNamedSentinel ? sentinel : redis).guessedUnless(/* isShown= */ false);
    }
    ContainerProduct shown = isSentinel && isScript ? sentinel : redis;
    return shown.isSentinel() == isNamedSentinel ? shown : shown.despiteName();
  }
}
