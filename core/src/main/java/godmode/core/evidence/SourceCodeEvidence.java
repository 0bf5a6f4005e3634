package godmode.core.evidence;

import godmode.core.fact.InferenceLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Selects the evidence from source code and application settings for one deployment. Such evidence
 * belongs to each deployment that runs the code.
 */
final class SourceCodeEvidence {

  /** Starts the name by which a code module is known, such as {@code path:services/order}. */
  private static final String MODULE_PREFIX = "path:";

  /** Matches the path of a source file, such as {@code api/server.ts}. */
  private static final Pattern SOURCE_FILE =
      Pattern.compile(".*\\.(java|kt|scala|py|[cm]?[jt]sx?|go|cs|rb|php|rs|exs?)");

  /**
   * A claim of an application, with the number of the independent system that its file belongs to.
   * A repository can hold several systems that share nothing.
   */
  private record ApplicationClaim(Evidence evidence, int system) {}

  private final Assembly assembly;
  private final List<ApplicationClaim> applicationClaims = new ArrayList<>();

  /** Connections in code that is known only as the build context of a container. */
  private final Map<ComponentDraft, List<Evidence>> connectionsByContainer = new HashMap<>();

  SourceCodeEvidence(Assembly assembly) {
    this.assembly = assembly;
    for (Evidence evidence : assembly.evidence()) {
      // APPLICATION evidence comes from the build files, settings and code of a module. Other
      // evidence that lies in a source file was found through the build context of a container.
      if (evidence.source().platform() == SourceFileKind.APPLICATION) {
        applicationClaims.add(new ApplicationClaim(evidence, assembly.systems().of(evidence)));
      } else if (evidence.claim() instanceof Claim.ConnectionSeen connection
          && SOURCE_FILE.matcher(evidence.at().file()).matches()) {
        for (ComponentDraft program :
            assembly.drafts().addressed(connection.source(), evidence, assembly.systems())) {
          connectionsByContainer
              .computeIfAbsent(program, unused -> new ArrayList<>())
              .add(evidence);
        }
      }
    }
  }

  /** The claims of the modules that a deployment may run, and of other files of its systems. */
  List<Evidence> ofModulesIn(DeploymentSplitter.Group deployment) {
    Map<String, List<ComponentDraft>> programsByUnit = new HashMap<>();
    Map<String, Boolean> runsHereByUnit = new HashMap<>();
    List<Evidence> selectedEvidence = new ArrayList<>();
    for (ApplicationClaim claim : applicationClaims) {
      String unit = claim.evidence().source().unit();
      List<ComponentDraft> programs =
          programsByUnit.computeIfAbsent(
              unit, moduleName -> assembly.drafts().named(ScopedComponentName.shared(moduleName)));
      // The "unit" is the name of a code module, and its programs are the components that run it. A
      // file that no component runs goes by its system, where SHARED stands for all systems. A
      // component that such a file names is always kept.
      boolean belongs =
          programs.isEmpty()
              ? claim.system() == ScopedComponentName.SHARED
                  || deployment.systems().contains(claim.system())
                  || claim.evidence().claim() instanceof Claim.ComponentSeen
              : runsHereByUnit.computeIfAbsent(
                  unit,
                  unused -> programs.stream().anyMatch(program -> mayRunIn(program, deployment)));
      if (belongs) {
        selectedEvidence.add(claim.evidence());
      }
    }
    return selectedEvidence;
  }

  /** A program that no file deploys can be started beside any deployment. */
  private static boolean mayRunIn(ComponentDraft program, DeploymentSplitter.Group deployment) {
    return !program.isDeployed()
        || program.seen(ExistenceEvidenceKind.DEPLOYED).stream()
            .anyMatch(evidence -> deployment.sources().contains(evidence.source()));
  }

  /**
   * The code that a workload runs, where only another deployment of the same system shows it: a
   * Compose file builds the image that a manifest pulls.
   *
   * @param deployingEvidence the claim that deploys the workload under that name
   */
  List<Evidence> shownElsewhere(ComponentDraft workload, String name, Evidence deployingEvidence) {
    List<Evidence> borrowedEvidence = new ArrayList<>();
    // If the workload's own files say which module it runs, no other deployment is consulted for
    // that.
    boolean namesItsModule =
        workload.evidence().stream()
            .filter(evidence -> evidence.source().unit().equals(deployingEvidence.source().unit()))
            .anyMatch(
                evidence ->
                    evidence.claim() instanceof Claim.SameAs sameAs
                        && (sameAs.name().startsWith(MODULE_PREFIX)
                            || sameAs.other().startsWith(MODULE_PREFIX)));
    for (ScopedComponentName alias : workload.keys()) {
      if (!namesItsModule
          && alias.name().startsWith(MODULE_PREFIX)
          && !wouldMerge(alias, workload, deployingEvidence.source())) {
        borrowedEvidence.add(
            new Evidence(
                new Claim.SameAs(name, alias.name()),
                deployingEvidence.at(),
                deployingEvidence.detector(),
                InferenceLevel.INFERRED,
                deployingEvidence.source()));
      }
    }
    for (Evidence evidence : connectionsByContainer.getOrDefault(workload, List.of())) {
      Claim.ConnectionSeen connection = (Claim.ConnectionSeen) evidence.claim();
      Claim connectionFromWorkload =
          new Claim.ConnectionSeen(
              name,
              connection.target(),
              connection.kind(),
              connection.protocol(),
              connection.properties());
      borrowedEvidence.add(
          new Evidence(
              connectionFromWorkload,
              evidence.at(),
              evidence.detector(),
              evidence.directness(),
              deployingEvidence.source()));
    }
    return borrowedEvidence;
  }

  /**
   * Whether another program of a module is deployed by a separate file of the same kind. Only one
   * file shows that things run side by side, so the module's name would make them one component.
   */
  private boolean wouldMerge(
      ScopedComponentName module, ComponentDraft workload, Evidence.Source source) {
    return assembly.drafts().named(module).stream()
        .filter(other -> !other.equals(workload))
        .map(
            other ->
                other.seen(ExistenceEvidenceKind.DEPLOYED).stream()
                    // The same platform and environment put both programs into one deployment.
                    .map(Evidence::source)
                    .filter(otherSource -> otherSource.platform() == source.platform())
                    .filter(otherSource -> otherSource.environment().equals(source.environment()))
                    .toList())
        .anyMatch(sources -> !sources.isEmpty() && !sources.contains(source));
  }
}
