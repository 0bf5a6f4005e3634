package godmode.detectors.app.clients;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.FlowSeen;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.app.modules.Modules;
import godmode.formats.ParsedRepository;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the modifying HTTP handlers and queue tasks of services outside the JVM, by their
 * registration with a framework. It does not analyze what they change.
 */
@AutoService(Detector.class)
public final class NonJvmHandlerDetector implements Detector {
  private static final long SIZE_MAX = 300_000;

  /** The greatest distance between an annotation and the name of its function. */
  private static final int LINES_BELOW = 6;

  /**
   * A way to register an operation.
   *
   * @param files extensions
   * @param hint a framework that the file must name, because HTTP clients look alike
   * @param line may have the groups {@code verb}, {@code path} and {@code name}
   * @param below finds the name in a following line; empty if it is on the same line
   */
  private record Form(Set<String> files, Pattern hint, Pattern line, Optional<Pattern> below) {
    Form(Set<String> files, String hint, String line, String below) {
      this(
          files,
          Pattern.compile(hint),
          Pattern.compile(line),
          Optional.of(below).filter(text -> !text.isEmpty()).map(Pattern::compile));
    }
  }

  private static final String VERB = "(?<verb>(?i:post|put|patch|delete))";
  private static final String DEF = "^\\s*(?:async\\s+)?def\\s+(?<name>\\w+)";
  private static final Set<String> SCRIPT = Set.of("js", "mjs", "cjs", "ts");

  private static final List<Form> FORMS =
      List.of(
          new Form(
              SCRIPT,
              "express|fastify|koa|hono|restify",
              "\\b(?:app|server|fastify|\\w*[rR]outer?s?)\\."
                  + VERB
                  + "\\(\\s*['\"`](?<path>/[^'\"`]*)",
              ""),
          new Form(
              SCRIPT,
              "@nestjs/",
              "^\\s*@(?<verb>Post|Put|Patch|Delete)\\((?:\\s*['\"`](?<path>[^'\"`]*))?",
              "^\\s*(?:public\\s+)?(?:async\\s+)?(?<name>\\w+)\\("),
          new Form(
              Set.of("py"),
              "fastapi|flask|sanic|starlette|quart",
              "^\\s*@\\w+(?:\\.\\w+)*\\." + VERB + "\\(\\s*['\"](?<path>/?[^'\"]*)",
              DEF),
          new Form(
              Set.of("py"),
              "flask|quart",
              "^\\s*@\\w+\\.route\\(\\s*['\"](?<path>[^'\"]*)['\"].*methods\\s*=.*?['\"]"
                  + VERB
                  + "['\"]",
              DEF),
          new Form(
              Set.of("py"),
              "celery|dramatiq",
              "^\\s*@(?:\\w+\\.(?:task|actor)|shared_task)\\b",
              DEF),
          new Form(
              Set.of("go"),
              "net/http|gin-gonic|labstack/echo|go-chi|gofiber",
              "\\." + VERB + "\\(\\s*\"(?<path>/[^\"]*)\"\\s*,\\s*(?:\\w+\\.)*(?<name>\\w+)\\s*\\)",
              ""),
          new Form(
              Set.of("go"),
              "net/http",
              "\\.Handle(?:Func)?\\(\\s*\"(?<verb>POST|PUT|PATCH|DELETE) (?<path>/[^\"]*)\"\\s*,"
                  + "\\s*(?:\\w+\\.)*(?<name>\\w+)",
              ""),
          new Form(
              Set.of("go"),
              "gorilla/mux",
              "\\.HandleFunc\\(\\s*\"(?<path>/[^\"]*)\"\\s*,\\s*(?:\\w+\\.)*(?<name>\\w+)\\)"
                  + "\\.Methods\\((?:http\\.Method|\")"
                  + VERB,
              ""),
          new Form(
              Set.of("cs"),
              "AspNetCore|ControllerBase",
              "^\\s*\\[Http(?<verb>Post|Put|Patch|Delete)(?:\\(\\s*\"(?<path>[^\"]*))?",
              "^\\s*public\\s+(?:async\\s+)?[\\w<>?, ]+\\s(?<name>\\w+)\\("),
          new Form(
              Set.of("cs"),
              "WebApplication|IEndpointRouteBuilder|MapGroup",
              "\\.Map(?<verb>Post|Put|Patch|Delete)\\(\\s*\"(?<path>[^\"]*)",
              ""),
          new Form(
              Set.of("php"), "Route", "\\bRoute::" + VERB + "\\(\\s*['\"](?<path>[^'\"]*)", ""));

  private static final List<String> EXTENSIONS =
      FORMS.stream().flatMap(form -> form.files().stream()).distinct().sorted().toList();

  @Override
  public String id() {
    return "endpoints";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    ApplicationFolders folders = new ApplicationFolders(units, Modules.of(units));
    for (SourceFile file : units.files().ending(EXTENSIONS)) {
      List<ApplicationFolders.Owner> owners =
          file.size() > SIZE_MAX ? List.of() : folders.owners(file);
      String extension = file.name().substring(file.name().lastIndexOf('.') + 1);
      String text = owners.isEmpty() ? "" : file.text().orElse("");
      List<Form> forms =
          FORMS.stream()
              .filter(form -> form.files().contains(extension) && form.hint().matcher(text).find())
              .toList();
      if (!forms.isEmpty()) {
        read(file.path(), text.lines().toList(), forms, owners, sink);
      }
    }
  }

  private void read(
      String path,
      List<String> lines,
      List<Form> forms,
      List<ApplicationFolders.Owner> owners,
      EvidenceSink sink) {
    Set<String> once = new TreeSet<>();
    for (int i = 0; i < lines.size(); i++) {
      for (Form form : forms) {
        Matcher found = form.line().matcher(lines.get(i));
        if (lines.get(i).length() < 500 && found.find()) {
          String trigger = trigger(form, found);
          String name = name(form, found, lines, i).orElseGet(() -> defaultName(trigger));
          SourceLocation at = new SourceLocation(path, i + 1, 1);
          if (once.add(trigger + " " + name)) {
            owners.forEach(owner -> report(owner, name, trigger, at, sink));
          }
        }
      }
    }
  }

  private void report(
      ApplicationFolders.Owner owner,
      String name,
      String trigger,
      SourceLocation at,
      EvidenceSink sink) {
    sink.of(id(), owner.source())
        .inferred(
            new FlowSeen(
                name,
                CodeFlowKind.OPERATION,
                owner.id(),
                List.of(new CodeFlowStep(trigger + " starts " + name, at)),
                List.of(ObservedValue.inferred(Attributes.TRIGGER, trigger, at))),
            at);
  }

  /** {@code POST /orders}; a task comes from a queue. */
  private static String trigger(Form form, Matcher found) {
    if (!has(form.line(), "verb")) {
      return "a message";
    }
    String path = has(form.line(), "path") ? found.group("path") : "";
    return (found.group("verb").toUpperCase(Locale.ROOT) + " " + (path == null ? "" : path))
        .strip();
  }

  private static Optional<String> name(Form form, Matcher found, List<String> lines, int at) {
    if (has(form.line(), "name")) {
      return Optional.of(found.group("name"));
    }
    for (int i = at + 1; form.below().isPresent() && i <= at + LINES_BELOW; i++) {
      Matcher name = form.below().get().matcher(i < lines.size() ? lines.get(i) : "");
      if (name.find()) {
        return Optional.of(name.group("name"));
      }
    }
    return Optional.empty();
  }

  private static boolean has(Pattern pattern, String group) {
    return pattern.pattern().contains("(?<" + group + ">");
  }

  /** A name for an anonymous handler: {@code POST /orders/:id/refunds} is post-refunds. */
  private static String defaultName(String trigger) {
    String[] words = trigger.toLowerCase(Locale.ROOT).split("[^a-z0-9:{<*_-]+", -1);
    for (int i = words.length - 1; i > 0; i--) {
      if (words[i].matches("[a-z][a-z0-9_-]*")) {
        return words[0] + "-" + words[i];
      }
    }
    return words[0];
  }
}
