package godmode.core.evidence;

import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;

/** Receives the claims of detectors. */
@FunctionalInterface
public interface EvidenceSink {
  void accept(Evidence evidence);

  /** A sink bound to one unit and one detector. */
  default Scoped of(String detector, Evidence.Source source) {
    return new Scoped(this, detector, source);
  }

  /** A sink bound to its detector and source. */
  record Scoped(EvidenceSink sink, String detector, Evidence.Source source) {
    /** Reports a claim that the file states explicitly. */
    public void stated(Claim claim, SourceLocation location) {
      sink.accept(new Evidence(claim, location, detector, InferenceLevel.STATED, source));
    }

    /** The same sink, in which every connection is only a possible one. */
    public Scoped possible() {
      return new Scoped(
          evidence ->
              sink.accept(
                  evidence.claim() instanceof Claim.ConnectionSeen connection
                      ? new Evidence(
                          new Claim.PossibleConnection(connection),
                          evidence.at(),
                          evidence.detector(),
                          InferenceLevel.INFERRED,
                          evidence.source())
                      : evidence),
          detector,
          source);
    }

    /** Reports an attribute of a component, with the directness of its value. */
    public void attribute(String component, ObservedValue<?> value) {
      Claim claim = new Claim.AttributeSeen(component, value);
      sink.accept(new Evidence(claim, value.at(), detector, value.directness(), source));
    }

    /** Reports a claim that is inferred from the file. */
    public void inferred(Claim claim, SourceLocation location) {
      sink.accept(new Evidence(claim, location, detector, InferenceLevel.INFERRED, source));
    }
  }
}
