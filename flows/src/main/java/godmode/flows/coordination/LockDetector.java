package godmode.flows.coordination;

import com.google.auto.service.AutoService;
import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.LockExpiry;
import godmode.core.vocabulary.LockRelease;
import godmode.core.vocabulary.StaleHolderCheck;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds distributed locks, their expiry, and whether only the holder can release them. */
@AutoService(Detector.class)
public final class LockDetector extends JavaCodeDetector {
  private static final Pattern FENCING = Pattern.compile("(?i).*(fenc|andGetToken).*");

  public LockDetector() {
    super("java-locks");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    Stream<CodeFlowMatch> taken =
        DistributedLock.in(method)
            .filter(lock -> lock.expiry().isPresent() && protects(lock) && !lock.isMarker())
            .limit(1)
            .map(LockDetector::section);
    return Stream.concat(
        taken,
        RedisLockKeys.deletions(method).flatMap(callSite -> release(method, callSite)).limit(1));
  }

  /** Whether any work may outlast a lock. For a Redis lock that is assumed. */
  private static boolean protects(DistributedLock lock) {
    TracedMethod method = lock.in();
    if (lock.name().matches("R(edisson\\w*|Fenced)?Lock")
        || lock.name().equals(DistributedLock.KEY)) {
      return true;
    }
    AstNode receiver = lock.taken().call().receiver();
    List<AstNode> holders = method.values().definitionsBefore(List.of(receiver), receiver.at());
    boolean returned =
        method
            .returned()
            .flatMap(value -> value.all(Kind.NAME).stream())
            .anyMatch(
                name ->
                    holders.stream().anyMatch(holder -> holder.root(Kind.CALL).isEquivalent(name)));
    // Code that receives the lock did not choose it.
    boolean left =
        RedisLockKeys.isLock(method.method().name())
            && method.parameter(receiver.root(Kind.CALL).name()) < 0
            && !method.any(code -> code.calls(DistributedLock.WORDS.pattern("releasing")));
    return returned
        || left
        || CriticalSection.behind(method, lock.taken(), Optional.empty()).isPresent();
  }

  private static CodeFlowMatch section(DistributedLock lock) {
    JavaType type = lock.in().type();
    boolean fenced =
        type.any(code -> code.calls(FENCING))
            || type.any(
                code -> code.calls("getToken") && RedisLockKeys.isLock(code.receiver().text()));
    boolean watched =
        lock.expires(LockExpiry.SESSION_END) && type.imports("org.apache.curator.framework.state.");
    StaleHolderCheck token =
        fenced
            ? StaleHolderCheck.FENCING_TOKEN
            : watched ? StaleHolderCheck.CONNECTION_STATE : StaleHolderCheck.NONE;
    return lock.in()
        .flow(CodeFlowKind.LOCKED_SECTION, "{} takes " + lock.name(), lock.taken().call())
        .fact(Attributes.LOCK, lock.name())
        .fact(Attributes.LEASE, lock.expiry().orElseThrow())
        .fact(Attributes.TOKEN, token);
  }

  /** Finds a key that is deleted without checking its owner. */
  private static Stream<CodeFlowMatch> release(TracedMethod method, CallSite delete) {
    Predicate<CallSite> looks =
        callSite ->
            callSite.call().text().startsWith("get") && RedisLockKeys.sharesKey(callSite, delete);
    return RedisLockKeys.taking(method, delete).filter(set -> !method.anyCallSite(looks)).stream()
        .map(set -> method.flow(CodeFlowKind.LOCK_RELEASE, "{} acquires the lock", set))
        .map(flow -> flow.step("{} deletes the lock", delete.call()))
        .map(flow -> flow.fact(Attributes.LOCK_RELEASE, LockRelease.BY_ANYBODY));
  }
}
