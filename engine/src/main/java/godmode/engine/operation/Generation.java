package godmode.engine.operation;

import godmode.engine.UserError;
import godmode.patterns.BuildFiles;
import godmode.patterns.CodeGenerator;
import godmode.patterns.CodeGenerator.SourceFile;
import godmode.patterns.KubernetesNamespace;
import godmode.patterns.PatternRegistry;
import godmode.patterns.Zones;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Fills the templates of patterns; writes nothing. */
final class Generation {
  private static final String PACKAGE = "com.example";
  private static final int MEMBERS_STANDARD = 3;

  private final List<Pattern> known = PatternRegistry.onClassPath();

  GenerateResponse of(GenerateRequest request) {
    if (request.patterns().isEmpty()) {
      throw Refused.value("patterns", "patterns is empty; name at least one", names());
    }
    List<Pattern> patterns = new ArrayList<>();
    for (int i = 0; i < request.patterns().size(); i++) {
      patterns.add(named("patterns[" + i + "]", request.patterns().get(i)));
    }
    Language language = request.language().orElse(Language.JAVA);
    CodeGenerator code = code(request);
    List<SourceFile> files = new ArrayList<>();
    for (Pattern pattern : patterns.stream().distinct().toList()) {
      files.addAll(code.of(pattern, flavour(pattern, language)));
    }
    if (request.namespace().isPresent()) {
      KubernetesNamespace namespace = namespace(request.namespace().get(), files);
      files.replaceAll(namespace::of);
    }
    return new GenerateResponse(
        files.stream().map(file -> new GeneratedFile(file.path(), file.text())).toList(),
        libraries(patterns, language.flavour()),
        patterns.stream()
            .flatMap(it -> it.caution().stream().map(text -> it.name() + ": " + text))
            .distinct()
            .toList());
  }

  private List<String> names() {
    return known.stream().map(Pattern::name).toList();
  }

  private Pattern named(String field, String name) {
    try {
      return new PatternSearch(known).named(List.of(name)).get(0);
    } catch (UserError unknown) {
      throw Refused.value(field, String.valueOf(unknown.getMessage()), names());
    }
  }

  /** The pattern that deploys a store, where there is one. */
  Optional<String> deploymentOf(String technology) {
    return known.stream()
        .map(Pattern::name)
        .filter(name -> name.equals(technology + "-kubernetes"))
        .findFirst();
  }

  /** Whether a pattern is files to deploy. */
  boolean isDeployment(String name) {
    return known.stream()
        .anyMatch(it -> it.name().equals(name) && it.flavours().contains(Flavour.DEPLOYMENT));
  }

  private static CodeGenerator code(GenerateRequest request) {
    String folder = request.packageName().orElse(PACKAGE);
    if (!CodeGenerator.isPackage(folder)) {
      throw Refused.of(
          Problem.Code.INVALID_VALUE,
          "packageName",
          "packageName is no Java package; use a name such as com.example.orders");
    }
    int members = request.members().orElse(MEMBERS_STANDARD);
    if (!CodeGenerator.isMembership(members)) {
      throw Refused.value(
          "members",
          "an even number of members tolerates no more failures",
          List.of("3", "5", "7"));
    }
    Optional<Zones> zones = request.zones().flatMap(Zones::read);
    if (request.zones().isPresent() && zones.isEmpty()) {
      throw Refused.of(
          Problem.Code.INVALID_VALUE,
          "zones",
          "use a number from 0 to 9, or names separated by commas");
    }
    return new CodeGenerator(folder, members, Optional.empty(), zones.orElse(Zones.ANY), Set.of());
  }

  private static Flavour flavour(Pattern pattern, Language language) {
    if (pattern.flavours().contains(Flavour.DEPLOYMENT)) {
      return Flavour.DEPLOYMENT;
    }
    if (!pattern.flavours().contains(language.flavour())) {
      throw Refused.value(
          "language",
          pattern.name() + " is not available in " + language.flavour().word(),
          pattern.flavours().stream().map(Flavour::word).toList());
    }
    return language.flavour();
  }

  private static KubernetesNamespace namespace(String name, List<SourceFile> files) {
    if (!KubernetesNamespace.isName(name)
        || files.stream().noneMatch(KubernetesNamespace::matters)) {
      throw Refused.of(
          Problem.Code.INVALID_VALUE,
          "namespace",
          "use up to 63 lowercase letters, digits and dashes, and only for Kubernetes manifests");
    }
    return new KubernetesNamespace(name);
  }

  private static List<String> libraries(List<Pattern> patterns, Flavour flavour) {
    List<Pattern> code =
        patterns.stream().filter(it -> it.flavours().contains(flavour)).distinct().toList();
    return flavour.isJava() && !code.isEmpty()
        ? Stream.of(BuildFiles.of(code, flavour))
            .flatMap(build -> build.libraries().stream())
            .map(
                it ->
                    flavour == Flavour.SPRING && it.comesWithSpringBoot()
                        ? it.name()
                        : it.name() + ":" + it.version())
            .toList()
        : List.of();
  }
}
