package godmode.engine.lock;

import godmode.core.evidence.Claim;
import godmode.core.evidence.Downloads;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.ObservedValue;
import godmode.formats.archive.MountedPath;
import java.util.List;
import java.util.Optional;

/**
 * Moves evidence from the files of downloaded charts, which nobody can open or edit, to the user's
 * value that decides it, or else to the line that refers to the chart.
 */
public final class DownloadedEvidence {
  private DownloadedEvidence() {}

  /** The same evidence, with places in the repository only. */
  public static List<Evidence> inRepository(List<Evidence> evidence, Downloads downloads) {
    if (!(downloads instanceof LockedDownloads locked) || locked.lock().digests().isEmpty()) {
      return evidence;
    }
    return evidence.stream()
        .filter(seen -> !(isAboutFile(seen.claim()) && isInDownload(seen)))
        .map(
            seen ->
                new Evidence(
                    moved(seen),
                    MountedPath.inRepository(seen.at()),
                    seen.detector(),
                    seen.directness(),
                    seen.source()))
        .toList();
  }

  private static boolean isInDownload(Evidence evidence) {
    return MountedPath.of(evidence.at().file()).isPresent();
  }

  /** Who maintains a downloaded file says nothing about the file that refers to it. */
  private static boolean isAboutFile(Claim claim) {
    return claim instanceof Claim.ChartOfOthers || claim instanceof Claim.PublishedTemplate;
  }

  private static Claim moved(Evidence evidence) {
    Claim claim = evidence.claim();
    if (claim instanceof Claim.AttributeSeen it) {
      return new Claim.AttributeSeen(it.component(), moved(it.said()));
    }
    if (claim instanceof Claim.ConnectionSeen connection) {
      return moved(connection);
    }
    if (claim instanceof Claim.PossibleConnection it) {
      return new Claim.PossibleConnection(moved(it.connection()));
    }
    if (claim instanceof Claim.ChannelSeen it) {
      return new Claim.ChannelSeen(it.broker(), it.channel(), moved(it.properties()));
    }
    if (claim instanceof Claim.GuardSeen it) {
      return new Claim.GuardSeen(it.guard(), it.kind(), it.owner(), moved(it.properties()));
    }
    Optional<MountedPath> path = MountedPath.of(evidence.at().file());
    if (claim instanceof Claim.Unreadable it && path.isPresent()) {
      String place = path.get().inside() + ":" + evidence.at().line();
      return new Claim.Unreadable(
          "downloaded " + place + ": " + it.why(),
          it.isDetail(),
          /* isAdvisory= */ false,
          it.isLeftOut());
    }
    return claim;
  }

  private static Claim.ConnectionSeen moved(Claim.ConnectionSeen connection) {
    return new Claim.ConnectionSeen(
        connection.source(),
        connection.target(),
        connection.kind(),
        connection.protocol(),
        moved(connection.properties()));
  }

  private static List<ObservedValue<?>> moved(List<ObservedValue<?>> values) {
    return values.stream().<ObservedValue<?>>map(DownloadedEvidence::moved).toList();
  }

  private static <T> ObservedValue<T> moved(ObservedValue<T> it) {
    return new ObservedValue<>(
        it.attribute(), it.value(), MountedPath.inRepository(it.at()), it.directness(), it.key());
  }
}
