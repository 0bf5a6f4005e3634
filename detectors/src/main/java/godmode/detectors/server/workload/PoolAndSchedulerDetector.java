package godmode.detectors.server.workload;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFileKind;
import godmode.detectors.Detector;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.Modules;
import godmode.formats.ParsedRepository;

/** Reports the per-process behavior of each runnable module. */
@AutoService(Detector.class)
public final class PoolAndSchedulerDetector implements Detector {
  @Override
  public String id() {
    return "module-code";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    SourceLanguage languages = SourceLanguage.of(units);
    for (Module module : Modules.of(units).startable()) {
      EvidenceSink.Scoped out =
          sink.of(
              id(),
              new Evidence.Source(module.id(), SourceFileKind.APPLICATION, Environment.DEFAULT));
      for (ObservedValue<?> observed : PoolAndSchedulerScanner.of(module, units)) {
        out.stated(new AttributeSeen(module.id(), observed), observed.at());
      }
      languages
          .unanalyzedIn(module.folder())
          .ifPresent(
              observed -> out.stated(new AttributeSeen(module.id(), observed), observed.at()));
    }
  }
}
