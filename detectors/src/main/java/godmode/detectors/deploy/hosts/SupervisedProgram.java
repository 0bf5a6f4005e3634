package godmode.detectors.deploy.hosts;

import godmode.formats.ansible.Host;
import godmode.formats.ansible.HostFile;
import godmode.formats.jinja.Rendered;
import godmode.formats.jinja.Unknown;
import godmode.formats.jinja.Values;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A program that systemd, Supervisor or PM2 keeps running, as a file on its host defines it. */
record SupervisedProgram(String name, Host host, HostFile file, Rendered.Line line) {
  /** Finds a job, an exporter, or a wrapper of containers, which are read from their own files. */
  private static final Pattern NO_SERVER =
      Pattern.compile("(?m)^(Type=oneshot|ExecStart=.*(docker|podman|exporter))");

  private static final Pattern SUPERVISOR_SECTION =
      Pattern.compile("^\\[(?:fcgi-)?program:([^\\]]+)]");
  private static final Pattern PM2_NAME =
      Pattern.compile("(?<![\\w-])name[\"']? *: *[\"']?([$\\w.-]+)");

  static List<SupervisedProgram> on(Host host) {
    return host.files().stream()
        .flatMap(
            file -> {
              if (file.name().endsWith(".service")) {
                return ofUnit(file, host);
              }
              if (file.path().contains("supervisor")) {
                return listed(SUPERVISOR_SECTION, file, host);
              }
              return file.name().matches(".*(pm2|ecosystem).*\\.(ya?ml|json|c?js)")
                  ? listed(PM2_NAME, file, host)
                  : Stream.empty();
            })
        .toList();
  }

  /** The name of a unit without its type and instance. */
  static String stem(String unit) {
    return unit.replaceFirst("@.*|\\.(service|socket)$", "");
  }

  /** Its name, in which that of its role stands in for an unknown part; empty without a role. */
  Optional<String> label() {
    String role = file.origin().role();
    return Optional.of(role.isEmpty() ? name : name.replace(Unknown.TEXT, role))
        .filter(Values::isKnown);
  }

  boolean isCertain() {
    return line.isCertain() && file.origin().isCertain();
  }

  private static Stream<SupervisedProgram> ofUnit(HostFile unit, Host host) {
    String name = stem(unit.name());
    String text = unit.content().text();
    boolean runs =
        has(host, Host.Kind.SERVICE, name)
            || (!has(host, Host.Kind.STOPPED_SERVICE, name)
                && (text.contains("WantedBy=") || has(host, Host.Kind.HANDLED_SERVICE, name)));
    return runs
            && text.contains("ExecStart")
            && !NO_SERVER.matcher(text).find()
            && host.file(unit.path().replaceFirst("service$", "timer")).isEmpty()
        ? Stream.of(new SupervisedProgram(name, host, unit, unit.content().line(1)))
        : Stream.empty();
  }

  private static boolean has(Host host, Host.Kind kind, String name) {
    return host.items(kind).stream().anyMatch(it -> stem(it.name()).equals(name));
  }

  private static Stream<SupervisedProgram> listed(Pattern name, HostFile file, Host host) {
    return file.content().lines().stream()
        .flatMap(
            line ->
                name.matcher(line.text())
                    .results()
                    .map(it -> new SupervisedProgram(it.group(1), host, file, line)));
  }
}
