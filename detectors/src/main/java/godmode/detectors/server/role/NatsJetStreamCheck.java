package godmode.detectors.server.role;

import godmode.core.catalog.Technology;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** NATS passes messages on and stores none, unless JetStream is switched on. */
public final class NatsJetStreamCheck {
  private static final Set<String> SWITCHES = Set.of("jetstream", "js", "store_dir", "sd");

  private NatsJetStreamCheck() {}

  /** Whether a server keeps what it is sent; true for every other technology. */
  public static boolean storesMessages(
      Optional<Technology> technology, Supplier<List<RawSetting>> settings) {
    return technology.filter(known -> known.id().equals("nats")).isEmpty()
        || settings.get().stream()
            .anyMatch(
                setting ->
                    setting
                        .key()
                        .lines()
                        .anyMatch(key -> SWITCHES.contains(key.split("\\.", 2)[0])));
  }
}
