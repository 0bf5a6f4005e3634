package godmode.detectors.deploy.life;

import com.google.auto.service.AutoService;
import godmode.core.assembly.evidence.Mishap;
import godmode.core.facts.vocabulary.Orchestrator;
import godmode.detectors.Detector;
import godmode.detectors.deploy.lifecycle.RepositoryText;
import godmode.detectors.deploy.unit.DataMounts;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.detectors.deploy.unit.Mount;
import godmode.formats.RepositoryPath;
import godmode.formats.shell.Shell;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Does a pipeline remove the volumes of a Compose project before it starts the project again? */
@AutoService(Detector.class)
public final class DeletedVolumes extends LifeQuestion {
  private static final String REMOVES =
      "compose( -\\S+( [^-\\s]\\S*)?)* down( -\\S+)* (-v|--volumes)\\b";

  /** Finds such a command in the step that opens an SSH session, with no condition in between. */
  private static final String ON_SERVER =
      "(?s)\\bssh\\b(?:(?!\\n *(?:- |#[^\\n]* down )|\\b(?:if|case|runs-on)\\b).){0,1500}+";

  private static final Pattern RESTARTS = Pattern.compile("(?s)" + REMOVES + ".*\\bup\\b");

  @Override
  public String id() {
    return "life-deleted-volumes";
  }

  @Override
  Stream<Mishap> ask(LivingUnit living) {
    DeployedUnit unit = living.unit();
    if (!unit.runsOn(Orchestrator.COMPOSE)
        || DataMounts.of(unit).stream().noneMatch(it -> it.kind() == Mount.Kind.VOLUME)) {
      return Stream.empty();
    }
    RepositoryText text = RepositoryText.of(living.repository());
    // Compose leaves external volumes alone.
    return text.with(REMOVES).stream()
        .filter(it -> RepositoryText.isPipeline(it) && !text.has("\\bexternal: *true"))
        .filter(it -> restartsOnServer(Shell.sourceOf(it).orElse(""), unit))
        .flatMap(it -> RepositoryText.find(it, 1, REMOVES).stream())
        .map(at -> Mishap.Kind.DELETED_VOLUMES.of(unit.name(), at));
  }

  private static boolean restartsOnServer(String pipeline, DeployedUnit unit) {
    String file = RepositoryPath.name(unit.at().file());
    return Pattern.compile(ON_SERVER)
        .matcher(pipeline)
        .results()
        .flatMap(it -> RESTARTS.matcher(it.group()).results())
        .anyMatch(
            it ->
                it.group().contains(" -f ")
                    ? it.group().contains(file)
                    : file.matches("(docker-)?compose\\.ya?ml"));
  }
}
