package godmode.detectors.deploy.hosts;

import godmode.core.catalog.Technology;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.detectors.server.settings.MemberHosts;
import godmode.formats.settings.RawSetting;
import godmode.formats.settings.RawSettingParser;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration of one server. */
record ServerConfigFile(SourceFile file, Technology technology, List<RawSetting> settings) {
  private static final int CHARACTERS_MAX = 200_000;
  private static final Pattern ROLE =
      Pattern.compile("(?:.*/)?roles/(?:.*/)?([^/]+)/(?:templates|files)/.*");
  private static final Pattern PARTS =
      Pattern.compile(
          "\\{%-?\\s*if\\b[^}]{0,200}(group_names|role|server|master|observer)"
              + "|(?m)^\\W*(server|node\\.(roles|master)|process\\.roles)\\W*[:=].*\\{\\{");

  /** Empty for a file that configures no server. */
  static Optional<ServerConfigFile> of(SourceFile file, ServerConfigFileNames names) {
    List<Technology> possible = file.size() > CHARACTERS_MAX ? List.of() : names.of(file.path());
    if (possible.isEmpty()) {
      return Optional.empty();
    }
    String name = ServerConfigFileNames.plain(file.name());
    List<RawSetting> written =
        RawSettingParser.ofFile(name, file.text().orElse(""), SourceLocation.startOf(file.path()));
    List<ServerConfigFile> all =
        possible.stream()
            .map(technology -> new ServerConfigFile(file, technology, written))
            .toList();
    return Stream.concat(
            all.stream().filter(server -> server.joining().isPresent()),
            all.stream().filter(server -> server.technology().spelling().files().contains(name)))
        .findFirst();
  }

  /** The setting that makes it one of several; a primary may have none. */
  Optional<SourceLocation> joining() {
    return settings.stream().filter(this::joins).map(RawSetting::at).findFirst();
  }

  /** How many hosts those settings name; a template fills in one for each setting. */
  int hosts() {
    return settings.stream()
        .filter(this::joins)
        .mapToInt(setting -> setting.isExpression() ? 1 : MemberHosts.in(setting.value()).size())
        .sum();
  }

  /** Its Ansible role, unless the role's hosts have different functions. */
  Optional<String> role() {
    Matcher role = ROLE.matcher(file.path());
    return role.matches() && !PARTS.matcher(file.text().orElse("")).find()
        ? Optional.of(role.group(1))
        : Optional.empty();
  }

  /** Whether it only watches other servers, as a Sentinel does. */
  boolean isSentinel() {
    return settings.stream().anyMatch(setting -> setting.key().equals("sentinel"));
  }

  private boolean joins(RawSetting setting) {
    return !setting.value().isBlank()
        && technology.spelling().joins().stream()
            .anyMatch(
                key ->
                    key.endsWith("*")
                        ? setting.key().startsWith(key.substring(0, key.length() - 1))
                        : setting.key().equals(key));
  }
}
