package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.resource.Precaution.Backup;
import godmode.core.facts.resource.Precaution.Mode;
import godmode.core.facts.resource.Precaution.Separation;
import godmode.formats.shell.Truth;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way to make backups, as {@code backups.yaml} describes it.
 *
 * @param isCertain whether the entry is verified, and known to be about this store
 * @param maker who makes them: {@code its operator}, {@code the ScheduledBackup nightly}
 * @param at the resource or release that is cited if no written value decides
 */
record BackupWay(ConfigNode entry, boolean isCertain, String maker, SourceLocation at) {
  /** The setting that asks for the backup. */
  String path() {
    return ConfigConditions.pathOf(entry.text("each").or(() -> entry.text("when")).orElseThrow());
  }

  /**
   * Returns the backups that a document asks for, whether or not they are made.
   *
   * @param name the subject of the clause that says what is wrong
   * @param because the clause for a backup that is made
   */
  List<Backup> in(ConfigConditions document, String name, String because) {
    Stream<ConfigConditions> requests =
        entry.at("each").isPresent()
            ? document.values(path()).stream().map(it -> document.with("it", it))
            : Stream.of(document)
                .filter(it -> it.holds(entry.text("when").orElseThrow()) != Truth.NO);
    return requests.map(it -> backup(it, name, because)).toList();
  }

  BackupWay citingItsSettingIn(ConfigConditions document) {
    return new BackupWay(entry, isCertain, maker, placeOf(path(), document));
  }

  /** Where the value of a condition is written, unless it is missing or a default. */
  private SourceLocation placeOf(String condition, ConfigConditions document) {
    return document.values(ConfigConditions.pathOf(condition)).stream()
        .map(ConfigNode::place)
        .filter(it -> !it.file().equals(entry.place().file()))
        .findFirst()
        .orElse(at);
  }

  private Backup backup(ConfigConditions document, String name, String because) {
    List<String> conditions = new ArrayList<>(Tables.texts(entry, "expects"));
    conditions.addAll(Tables.texts(entry, "when"));
    for (ConfigNode.Entry need : entry.entriesAt("needs")) {
      if (document.holds(need.key()) == Truth.NO) {
        return Backup.of(
            Mode.UNUSED, maker, name + " " + need.value().written(), placeOf(need.key(), document));
      }
      conditions.add(need.key());
    }
    String command =
        entry.text("command").stream()
            .flatMap(it -> document.values(it).stream())
            .map(ConfigNode::written)
            .collect(Collectors.joining(" "));
    Truth saves = command.isEmpty() ? Truth.YES : BackupCommand.savesData(command);
    if (saves == Truth.NO) {
      return Backup.of(Mode.UNUSED, maker, name + " saves no data", at);
    } else if (!isCertain
        || saves == Truth.UNKNOWN
        || conditions.stream().anyMatch(it -> document.holds(it) != Truth.YES)) {
      return Backup.possible(maker, at);
    }
    return new Backup(
        Mode.valueOf(entry.text("mode").orElse("periodic").toUpperCase(Locale.ROOT)),
        maker,
        document.text(entry, "schedule"),
        document.text(entry, "retention"),
        entry.text("location").orElse(""),
        entry.at("goes-along").isPresent()
            ? Separation.SAME_RESOURCE
            : entry.at("location").isPresent() ? Separation.SEPARATE : Separation.UNKNOWN,
        because,
        at);
  }
}
