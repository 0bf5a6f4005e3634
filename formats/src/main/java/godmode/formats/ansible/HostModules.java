package godmode.formats.ansible;

import godmode.core.assembly.evidence.SourceFile;
import godmode.core.facts.fact.SourceLocation;
import godmode.formats.RepositoryPath;
import godmode.formats.jinja.Rendered;
import godmode.formats.jinja.Unknown;
import godmode.formats.jinja.Values;
import godmode.formats.variables.ShellWords;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the modules that leave something on a host. */
final class HostModules {
  private static final Map<String, BiConsumer<HostModules, Task>> MODULES = new HashMap<>();

  static {
    register(
        HostModules::install, "package", "apt", "yum", "dnf", "dnf5", "zypper", "apk", "pacman");
    register(HostModules::service, "service", "systemd", "systemd_service");
    register(HostModules::copy, "template", "copy", "synchronize");
    register(HostModules::edit, "lineinfile", "blockinfile", "ini_file", "replace");
    register(HostModules::file, "file");
    register(HostModules::cron, "cron");
    register(HostModules::container, "docker_container", "podman_container");
    register(HostModules::command, "command", "shell");
    register(HostModules::alterSystem, "postgresql_set", "postgresql_alter_system");
    register(HostModules::mount, "mount");
  }

  /** The key of a Compose service for each argument of a container. */
  private static final Map<String, String> COMPOSE_KEYS =
      new HashMap<>(
          Map.of(
              "env",
              "environment",
              "published_ports",
              "ports",
              "publish",
              "ports",
              "restart_policy",
              "restart",
              "memory",
              "mem_limit"));

  static {
    Stream.of(
            "image",
            "command",
            "entrypoint",
            "env_file",
            "ports",
            "hostname",
            "links",
            "labels",
            "healthcheck",
            "network_mode",
            "tmpfs",
            "volumes_from")
        .forEach(it -> COMPOSE_KEYS.put(it, it));
  }

  private final Host host;
  private final AnsibleFiles files;

  HostModules(Host host, AnsibleFiles files) {
    this.host = host;
    this.files = files;
  }

  private static void register(BiConsumer<HostModules, Task> action, String... names) {
    Stream.of(names).forEach(it -> MODULES.put(it, action));
  }

  static boolean knows(String module) {
    return MODULES.containsKey(module);
  }

  void apply(Task task) {
    Objects.requireNonNull(MODULES.get(task.module()))
        .accept(
            this,
            task.doubtedUnless(
                Values.isKnown(task.text("state") + task.text("enabled") + task.text("disabled"))));
  }

  private void add(Host.Kind kind, String name, Task task) {
    host.items.add(new Host.Item(kind, name, task.at(), task.origin()));
  }

  private void install(Task task) {
    for (ConfigNode names : task.node("name", "pkg", "package").stream().toList()) {
      (names.isSequence() ? names.items() : List.of(names))
          .forEach(it -> install(task.scope().value(it), it.place(), task));
    }
  }

  private void install(Object names, SourceLocation at, Task task) {
    Values.children(names)
        .forEach(it -> install(it, at, task.doubtedUnless(!(names instanceof Unknown))));
    for (String name :
        names instanceof String text ? List.of(text.split(", *", -1)) : List.<String>of()) {
      if (!task.removes()) {
        host.items.add(new Host.Item(Host.Kind.PACKAGE, name, at, task.origin()));
      } else if (task.origin().isCertain() && Values.isKnown(name)) {
        host.items.removeIf(it -> it.kind() == Host.Kind.PACKAGE && it.name().equals(name));
      }
    }
  }

  private void service(Task task) {
    String name = task.text("name", "service", "unit");
    boolean isOff =
        task.removes()
            || Values.isYes(task.text("masked"))
            || (task.text("state").isEmpty() && task.text("enabled").matches("(?i)no|false"));
    if (task.origin().isCertain()) {
      host.items.removeIf(
          it ->
              it.kind() == (isOff ? Host.Kind.SERVICE : Host.Kind.STOPPED_SERVICE)
                  && it.name().equals(name));
    }
    if (!name.isEmpty()) {
      add(isOff ? Host.Kind.STOPPED_SERVICE : Host.Kind.SERVICE, name, task);
    }
  }

  private void mount(Task task) {
    String path = task.text("path", "name");
    if (task.text("fstype").matches("tmpfs|ramfs")
        && !task.removes()
        && !path.matches("/(var/)?(tmp|run|dev)(/.*)?")) {
      add(Host.Kind.MEMORY_MOUNT, path, task);
    }
  }

  private void command(Task task) {
    String text = task.text("cmd", Task.FREE_FORM);
    add(Host.Kind.COMMAND, text, task);
    List<String> words = ShellWords.ofCommand(text);
    if (words.contains("systemctl") && (words.contains("enable") || words.contains("start"))) {
      words.stream()
          .filter(it -> it.endsWith(".timer"))
          .forEach(it -> add(Host.Kind.SERVICE, it, task));
    }
  }

  private void write(
      String written, Task task, Optional<SourceFile> source, Supplier<Rendered> content) {
    String path = Host.resolve("", written);
    host.files.put(path, new HostFile(path, task.origin(), source, /* isWhole= */ true, content));
  }

  private void remove(String written, Task task) {
    String path = Host.resolve("", written);
    if (task.origin().isCertain() && Values.isKnown(path)) {
      host.files.remove(path);
      host.files.subMap(path + "/", path + "/" + Character.MAX_VALUE).clear();
    }
  }

  private void copy(Task task) {
    String destination = task.text("dest");
    String name = task.text("src");
    boolean isTemplate = task.module().equals("template");
    Optional<String> found =
        name.isEmpty() || Values.isYes(task.text("remote_src"))
            ? Optional.empty()
            : files.find(task.searched(isTemplate ? "templates" : "files"), name);
    if (found.isEmpty()) {
      write(
          destination,
          task,
          Optional.empty(),
          () ->
              task.node("content")
                  .filter(it -> it.isScalar() && it.tag().isEmpty())
                  .map(it -> inline(it, task))
                  .orElse(Rendered.of(Unknown.TEXT, task.at())));
      return;
    }
    for (SourceFile file : files.at(found.get())) {
      // Without a final slash, a folder is copied itself, and not only what it holds.
      String relative =
          RepositoryPath.relative(
              name.endsWith("/") ? found.get() : RepositoryPath.folder(found.get()), file.path());
      boolean isIntoFolder =
          !file.path().equals(found.get()) || destination.endsWith("/") || isFolder(destination);
      write(
          isIntoFolder ? destination + "/" + relative : destination,
          task,
          Optional.of(file),
          () -> task.content(file, files, isTemplate));
    }
  }

  private boolean isFolder(String path) {
    return host.folders.contains(Host.resolve("", path))
        || path.matches(".*(/s?bin|/systemd/system|\\.d|/cron\\.\\w+ly)");
  }

  /** YAML folds the lines of most scalars, so all of them cite the start. */
  private static Rendered inline(ConfigNode text, Task task) {
    return new Rendered(
        task.scope().render(text.written(), text.place(), it -> Optional.empty()).lines().stream()
            .map(it -> new Rendered.Line(it.text(), text.place(), it.isCertain()))
            .toList());
  }

  private void file(Task task) {
    String path = task.text("path", "dest", "name");
    switch (task.text("state")) {
      case "absent" -> remove(path, task);
      case "directory" -> host.folders.add(Host.resolve("", path));
      case "link", "hard" ->
          host.file(task.text("src"))
              .ifPresent(
                  it ->
                      write(
                          path,
                          task.doubtedUnless(it.origin().isCertain()),
                          it.source(),
                          it::content));
      default -> {}
    }
  }

  private void edit(Task task) {
    String path = Host.resolve("", task.text("path", "dest", "destfile", "name"));
    String text =
        task.module().equals("ini_file")
            ? task.text("option") + " = " + task.text("value")
            : task.text("line", "block", "content", "replace");
    // These change only what matches, and the file may have no such line.
    boolean needsMatch = task.module().equals("replace") || Values.isYes(task.text("backrefs"));
    String replaced =
        task.value("regexp")
            .map(Values::text)
            .or(() -> task.value("option").map(it -> "^" + Pattern.quote(Values.text(it)) + " *="))
            .orElse("^" + Pattern.quote(text) + "$");
    edit(path, replaced, task.removes() ? "" : text, task.doubtedUnless(!needsMatch));
  }

  private void alterSystem(Task task) {
    String key = task.text("name", "param");
    edit(
        "/var/lib/postgresql/postgresql.auto.conf",
        "^" + Pattern.quote(key + " "),
        key + " = " + task.text("value"),
        task);
  }

  private void edit(String path, String replaced, String text, Task task) {
    Optional<HostFile> before = host.file(path);
    boolean isCertain = task.origin().isCertain();
    List<Rendered.Line> lines = new ArrayList<>();
    int position = -1;
    for (Rendered.Line line : before.map(it -> it.content().lines()).orElse(List.of())) {
      if (!HostPattern.matches("~.*?(?:" + replaced + ")", line.text())) {
        lines.add(line);
        continue;
      }
      if (!isCertain) {
        lines.add(new Rendered.Line(line.text(), line.at(), /* isCertain= */ false));
      }
      position = lines.size();
    }
    lines.addAll(
        position < 0 ? lines.size() : position,
        Rendered.computed(text, task.at()).doubtedUnless(isCertain).lines());
    host.files.put(
        path,
        new HostFile(
            path,
            before.map(HostFile::origin).orElse(task.origin()),
            before.flatMap(HostFile::source),
            before.filter(HostFile::isWhole).isPresent(),
            () -> new Rendered(lines)));
  }

  /** Ansible knows a job by its name, so each one is kept as a crontab of its own. */
  private void cron(Task task) {
    String path =
        "/var/spool/cron/" + (task.text("user") + "-" + task.text("name", "job")).replace('/', '-');
    if (task.removes() || Values.isYes(task.text("disabled"))) {
      remove(path, task);
    } else if (!Values.isYes(task.text("env"))) {
      String times =
          task.value("special_time")
              .map(it -> "@" + Values.text(it))
              .orElseGet(
                  () ->
                      Stream.of(
                              task.text("minute"),
                              task.text("hour"),
                              task.text("day", "dom"),
                              task.text("month"),
                              task.text("weekday", "dow"))
                          .map(it -> it.isEmpty() ? "*" : it)
                          .collect(Collectors.joining(" ")));
      write(
          path,
          task,
          Optional.empty(),
          () ->
              Rendered.computed(
                  times + " " + task.text("job").replace('\n', ' '),
                  task.node("job").orElse(task.arguments()).place()));
    }
  }

  /** Each container becomes a Compose file, and those of one role form a project. */
  private void container(Task task) {
    String folder = Host.resolve("/containers", task.origin().unit());
    String path = Host.resolve(folder, task.text("name") + ".yaml");
    if (task.removes()) {
      remove(path, task);
    } else if (task.node("image").isPresent() && !task.text("detach").matches("(?i)no|false")) {
      write(path, task, Optional.empty(), () -> composeService(task));
      host.items.add(
          new Host.Item(
              Host.Kind.IMAGE,
              task.text("image"),
              task.node("image").orElseThrow().place(),
              task.origin()));
      host.stacks.merge(
          folder,
          List.of(path),
          (old, added) -> Stream.concat(old.stream(), added.stream()).distinct().toList());
    }
  }

  private static Rendered composeService(Task task) {
    Rendered yaml =
        Rendered.computed("services:\n " + composeValue(task.text("name")) + ":", task.at());
    for (ConfigNode.Entry argument : task.arguments().entries()) {
      String key = COMPOSE_KEYS.get(argument.key());
      Optional<Object> value = key == null ? Optional.empty() : task.value(argument.key());
      if (value.isPresent()) {
        yaml =
            yaml.plus(
                Rendered.computed(
                    "  " + key + ": " + composeValue(value.get()), argument.keyPlace()));
      }
    }
    List<Object> volumes =
        Values.flatten(
            Stream.of("volumes", "volume", "mounts")
                .flatMap(it -> task.value(it).stream())
                .toList(),
            1);
    return yaml.plus(
        Rendered.computed(
            "  volumes: " + composeValue(volumes),
            task.node("volumes", "volume", "mounts").orElse(task.arguments()).place()));
  }

  private static String composeValue(Object value) {
    return Values.json(value).replace("$", "$$").replace("$" + Unknown.TEXT, Unknown.TEXT);
  }
}
