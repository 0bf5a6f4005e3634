package godmode.detectors.deploy.life;

import com.google.auto.service.AutoService;
import godmode.core.assembly.evidence.Mishap;
import godmode.core.assembly.evidence.Repair;
import godmode.core.facts.vocabulary.UpdateOrder;
import godmode.detectors.Detector;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.stream.Stream;

/** Does a unit get requests before it is ready? */
@AutoService(Detector.class)
public final class EarlyTraffic extends LifeQuestion {
  @Override
  public String id() {
    return "life-early-traffic";
  }

  @Override
  Stream<Mishap> ask(LivingUnit living) {
    DeployedUnit unit = living.unit();
    // If the only instance stops first, nothing could answer in its place.
    boolean hasSubstitute =
        living.isReplicated()
            || unit.orchestration()
                .update()
                .order()
                .filter(it -> it.value() == UpdateOrder.OVERLAP)
                .isPresent();
    return unit.orchestration().probes().holdsBackTraffic().stream()
        .filter(it -> !it.value() && hasSubstitute && !unit.holdsState())
        .map(
            it ->
                Mishap.Kind.EARLY_TRAFFIC.of(living.name(), it.at()).repairedBy(portProbe(living)));
  }

  /** An open port is the one sign of readiness that needs no knowledge of the application. */
  private static List<Repair> portProbe(LivingUnit living) {
    List<ConfigNode> ports = living.unit().declaration().container().itemsAt("ports");
    return ports.stream()
        .filter(it -> ports.size() == 1 && it.text("protocol").orElse("TCP").equals("TCP"))
        .flatMap(it -> it.at("containerPort").flatMap(ConfigNode::number).stream())
        .flatMap(
            port ->
                living.unit().declaration().container().entry("ports").stream()
                    .<Repair>map(
                        it ->
                            new Repair.SetKey(
                                it.keyPlace(), "readinessProbe.tcpSocket.port", port.toString())))
        .toList();
  }
}
