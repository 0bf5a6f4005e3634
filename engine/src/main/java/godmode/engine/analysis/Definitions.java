package godmode.engine.analysis;

import godmode.core.assembly.evidence.DefinedEvidence;
import godmode.core.assembly.evidence.Deployment;
import godmode.core.assembly.evidence.DeploymentOrigin;
import godmode.core.assembly.evidence.Environment;
import godmode.core.assembly.evidence.Evidence;
import godmode.core.assembly.evidence.Omission;
import godmode.core.assembly.evidence.RepositorySnapshot;
import godmode.core.assembly.evidence.Topology;
import godmode.core.facts.fact.Ground;
import godmode.formats.ParsedRepository;
import godmode.formats.ProblemSink;
import godmode.formats.ReadProblem;
import godmode.formats.ansible.AnsibleReader;
import godmode.formats.deploy.DeploymentDefinition;
import godmode.formats.deploy.DeploymentFinder;
import godmode.formats.helm.ExternalChart;
import godmode.formats.kubernetes.Destination;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.shell.Word;
import godmode.record.Config;
import godmode.record.ConfiguredDeployment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The deployments that commands define, each with the repository as it sees it. */
public final class Definitions {
  /** Each one is detected and judged on its own, and a matrix can yield hundreds. */
  private static final int FOUND_MAX = 8;

  private final Map<DeploymentDefinition, ParsedRepository> views = new LinkedHashMap<>();
  private final List<Word> remoteCalls = new ArrayList<>();

  public Definitions(ParsedRepository repository, Config config) {
    for (ConfiguredDeployment entry : config.deployments()) {
      List<ReadProblem> problems = new ArrayList<>();
      DeploymentDefinition declared = parse(entry, repository.snapshot(), problems::add);
      ParsedRepository view = repository.deployedBy(apartFromDefault(declared));
      problems.forEach(view.snapshot()::report);
      views.put(declared, view);
    }
    if (views.isEmpty()) {
      remoteCalls.addAll(DeploymentFinder.remoteCalls(repository.snapshot()));
      found(repository).forEach(it -> views.put(it, repository.deployedBy(apartFromDefault(it))));
    }
  }

  /** Follows the pipelines and scripts, which needs no other reader and can run beside them. */
  public static void readAhead(ParsedRepository repository, Config config) {
    if (config.deployments().isEmpty()) {
      DeploymentFinder.in(repository.snapshot());
    }
  }

  /**
   * Those that can be production, the most likely first, and then the stages that a pipeline
   * deploys.
   */
  private static Stream<DeploymentDefinition> found(ParsedRepository repository) {
    List<DeploymentDefinition> scripted = DeploymentFinder.in(repository.snapshot());
    Stream<DeploymentDefinition> implied =
        repository.impliedDefinitions().stream()
            .filter(
                it ->
                    scripted.stream()
                        .map(DeploymentDefinition::environment)
                        .noneMatch(it.environment()::equals));
    return Stream.of(
            scripted.stream().map(it -> withGitOps(it, repository)),
            implied,
            AnsibleReader.guessedDeployments(repository.snapshot()).stream())
        .flatMap(definitions -> definitions)
        .filter(
            it ->
                it.ground() == Ground.WRITTEN
                    ? !it.environment().isForDevelopment()
                    : !it.environment().isBeforeProduction())
        .sorted(
            Comparator.comparing((DeploymentDefinition it) -> it.environment().isBeforeProduction())
                .thenComparing(it -> it.ground() != Ground.WRITTEN)
                .thenComparing(it -> !it.environment().isNamedLikeProduction()))
        .limit(FOUND_MAX);
  }

  /**
   * A pipeline often creates the cloud resources of a stage, and GitOps its applications. The roots
   * of several clusters stay apart.
   */
  private static DeploymentDefinition withGitOps(
      DeploymentDefinition definition, ParsedRepository repository) {
    Environment stage = definition.environment();
    if (definition.ground() != Ground.WRITTEN || stage.equals(Environment.DEFAULT)) {
      return definition;
    }
    Set<String> roots = new TreeSet<>();
    Set<String> rootsOfOthers = new HashSet<>();
    Set<String> clusters = new HashSet<>();
    for (KubernetesObjects unit : repository.of(KubernetesObjects.class)) {
      for (Destination.Applier applier : unit.destination().appliers()) {
        if (stage.selects(unit.environment())) {
          roots.add(applier.root());
          clusters.add(applier.cluster());
        } else if (!unit.environment().equals(Environment.DEFAULT)) {
          rootsOfOthers.add(applier.root());
        }
      }
    }
    return clusters.size() == 1 && Collections.disjoint(roots, rootsOfOthers)
        ? new DeploymentDefinition(
            stage,
            definition.ground(),
            definition.at(),
            definition.commands(),
            List.copyOf(roots),
            definition.renderedFiles(),
            definition.isComplete())
        : definition;
  }

  /**
   * Notes in each deployment that production may be another one, which an unread workflow deploys
   * or which consists of remote input.
   */
  public Topology withUnreadRivals(
      Topology topology, List<Evidence> conventional, List<DefinedEvidence> defined) {
    List<Omission> workflows =
        remoteCalls.stream()
            .map(it -> new Omission(Omission.Kind.WORKFLOW, it.text(), it.at()))
            .toList();
    Set<Omission> ofReadDeployments =
        topology.deployments().stream()
            .filter(Deployment::canBeStarted)
            .flatMap(it -> it.omissions().stream())
            .collect(Collectors.toSet());
    Stream<Omission> remote =
        Stream.concat(conventional.stream(), defined.stream().flatMap(it -> it.evidence().stream()))
            .flatMap(
                it ->
                    Omission.in(it)
                        .filter(unused -> !it.source().environment().isBeforeProduction()))
            .filter(
                it ->
                    it.isRemote()
                        && !ofReadDeployments.contains(it)
                        && !Deployment.isArchived(it.at().file()))
            .distinct()
            .sorted(Comparator.comparing(Omission::at));
    List<Omission> all = Stream.concat(workflows.stream(), remote).toList();
    return topology.with(
        topology.deployments().stream()
            .map(it -> it.lacking(workflows, looksLikeProduction(it) ? workflows : all))
            .toList());
  }

  /** Compose beside a cluster or a cloud needs a name or a pipeline that speaks for it. */
  private static boolean looksLikeProduction(Deployment deployment) {
    return deployment.canBeStarted()
        && !deployment.environment().isBeforeProduction()
        && (!deployment.hasCompose()
            || deployment.environment().isNamedLikeProduction()
            || deployment.origin().filter(it -> it.ground() != Ground.GUESSED).isPresent());
  }

  private static DeploymentDefinition parse(
      ConfiguredDeployment entry, RepositorySnapshot snapshot, ProblemSink problems) {
    Map<String, Word> variables = new LinkedHashMap<>();
    entry
        .variables()
        .forEach((name, value) -> variables.put(name, new Word(value.text(), value.at())));
    List<Word> scripts = entry.commands().stream().map(it -> new Word(it.text(), it.at())).toList();
    return new DeploymentDefinition(
        entry.environment(),
        Ground.ANSWERED,
        entry.at(),
        DeploymentDefinition.parse(snapshot, variables, scripts, problems),
        entry.gitOpsRoots(),
        entry.renderedFiles());
  }

  /**
   * In the default environment, its units could not be told from files that name no environment.
   */
  private static DeploymentDefinition apartFromDefault(DeploymentDefinition definition) {
    return definition.environment().equals(Environment.DEFAULT)
        ? new DeploymentDefinition(
            Environment.DEPLOYED,
            definition.ground(),
            definition.at(),
            definition.commands(),
            definition.gitOpsRoots(),
            definition.renderedFiles())
        : definition;
  }

  public List<DeploymentDefinition> all() {
    return List.copyOf(views.keySet());
  }

  public List<ParsedRepository> views() {
    return List.copyOf(views.values());
  }

  /** The charts from elsewhere that the repository or any of these deployments installs. */
  public List<ExternalChart> externalCharts(ParsedRepository repository) {
    return Stream.concat(Stream.of(repository), views.values().stream())
        .flatMap(it -> it.of(KubernetesObjects.class).stream())
        .flatMap(it -> it.absent().stream())
        .toList();
  }

  /** What the detectors report for each of them. */
  public List<DefinedEvidence> evidence(Function<ParsedRepository, List<Evidence>> detectors) {
    List<DefinedEvidence> evidence = new ArrayList<>();
    views.forEach(
        (definition, view) -> {
          List<Evidence> detected = detectors.apply(view);
          evidence.add(
              new DefinedEvidence(
                  origin(definition, view), apartFromDefault(definition).environment(), detected));
        });
    return evidence;
  }

  private static DeploymentOrigin origin(DeploymentDefinition definition, ParsedRepository view) {
    Set<String> scripts =
        definition.commands().stream().map(it -> it.at().file()).collect(Collectors.toSet());
    boolean isResolved =
        definition.isComplete()
            && view.problems().stream()
                .noneMatch(it -> !it.isDetail() && scripts.contains(it.at().file()));
    return new DeploymentOrigin(
        definition.ground(),
        definition.at(),
        definition.environment(),
        isResolved,
        definition.gitOpsRoots());
  }
}
