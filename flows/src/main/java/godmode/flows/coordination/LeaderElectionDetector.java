package godmode.flows.coordination;

import com.google.auto.service.AutoService;
import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.StaleHolderCheck;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.OptimisticLocking;
import godmode.flows.TracedMethod;
import godmode.flows.trace.AstNodeContext;
import godmode.flows.trace.CallSite;
import godmode.formats.ParsedRepository;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds leader elections in code, and the work done while a process believes that it is the leader.
 */
@AutoService(Detector.class)
public final class LeaderElectionDetector extends JavaCodeDetector {
  private static final Set<String> LOCKS = Set.of("EndpointsLock", "ConfigMapLock", "LeaseLock");
  private static final Set<String> ENTERING = Set.of("hasLeadership", "await");
  private static final Set<String> ELECTING = Set.of("LeaderLatch", "LeaderSelector");

  public LeaderElectionDetector() {
    super("java-leaders");
  }

  @Override
  protected Stream<CodeFlowMatch> find(ParsedRepository repository, JavaType type) {
    Stream<CodeFlowMatch> elections =
        AstNodeContext.in(type, code -> code.is(Kind.NEW) && LOCKS.contains(code.type())).stream()
            .map(
                site ->
                    CodeFlowMatch.at(
                            site,
                            CodeFlowKind.ELECTION,
                            "{} elects a leader by " + site.code().type())
                        .fact(Attributes.LOCK, site.code().type()));
    return Stream.concat(elections, LeaderCallbacks.in(type));
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    return method
        .callSites(site -> site.call().calls(ENTERING) && ELECTING.contains(site.on()))
        .limit(1)
        .flatMap(check -> led(method, check).stream());
  }

  private static Optional<CodeFlowMatch> led(TracedMethod method, CallSite check) {
    CodeFlowMatch flow =
        method.flow(CodeFlowKind.LED_WORK, "{} checks whether it is the leader", check.call());
    Optional<CriticalSection> work = CriticalSection.behind(method, check, Optional.empty());
    boolean versioned =
        work.flatMap(CriticalSection::event).stream()
            .anyMatch(write -> OptimisticLocking.isVersioned(method.program(), write.callSite()));
    return work.map(
        one ->
            one.addTo(flow)
                .fact(
                    Attributes.TOKEN,
                    versioned ? StaleHolderCheck.VERSION : StaleHolderCheck.NONE));
  }
}
