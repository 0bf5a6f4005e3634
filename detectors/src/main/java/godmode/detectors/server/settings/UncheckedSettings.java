package godmode.detectors.server.settings;

import godmode.core.catalog.FactExtractionPattern;
import godmode.core.catalog.Technology;
import godmode.core.fact.Attributes;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Settings that decide about replication, durability or failover, as their names show, and that
 * nothing else has read. A review that does not know them cannot call a system sound.
 */
final class UncheckedSettings {
  private static final int NAMED_MAX = 3;

  /** Words in the names of such settings, in whatever product. */
  private static final Pattern RELEVANT =
      Pattern.compile(
          "(?i)(^|[-_.])(replicas?|replicat\\w*|repl|quorum|f?sync\\w*|flush\\w*|isr|insync|acks?"
              + "|elections?|leaders?|masters?|primary|failover|peers?|joins?|retry_join|seeds?"
              + "|bootstrap\\w*|expect|heartbeats?|ttl|lease|evict\\w*|appendonly|wal"
              + "|journal\\w*|durab\\w*|consistency|factor|partition_handling|split|recover\\w*"
              + "|quarantine|arbiter|witness|voters?|votes?)([-_.]|$)");

  /** Where something is, and who may use it, decides nothing of that. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?i).*(urls?|address(es)?|hosts?|ports?|names?|path|dir|file|user\\w*|passw\\w*|secret"
              + "|token|key|enabled_protocols)");

  private UncheckedSettings() {}

  /** Of the settings that the catalog does not describe, those that no clue is about. */
  static void read(Technology technology, List<RawSetting> written, FactsFromSettings into) {
    List<Pattern> extractions =
        technology.spelling().patterns().stream()
            .flatMap(extraction -> extraction.key().stream())
            .map(FactExtractionPattern::pattern)
            .toList();
    List<RawSetting> others =
        written.stream()
            .filter(setting -> RELEVANT.matcher(setting.key()).find())
            .filter(setting -> !setting.key().contains("$")) // a line of a script
            .filter(setting -> !ADDRESS.matcher(setting.key()).matches())
            .filter(
                setting ->
                    extractions.stream().noneMatch(key -> key.matcher(setting.key()).matches()))
            .toList();
    if (!others.isEmpty()) {
      List<String> names = others.stream().map(RawSetting::key).distinct().sorted().toList();
      int more = names.size() - NAMED_MAX;
      String text =
          more < 1
              ? String.join(", ", names)
              : String.join(", ", names.subList(0, NAMED_MAX)) + " and " + more + " more";
      into.say(Attributes.UNCHECKED_SETTINGS, text, others.get(0).at());
    }
  }
}
