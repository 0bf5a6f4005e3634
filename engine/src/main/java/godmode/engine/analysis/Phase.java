package godmode.engine.analysis;

/** A part of a review, for the progress line and for timings; in the order in which they run. */
public enum Phase {
  START("starting the JVM"),
  LOAD("loading rules"),
  LIST("listing files"),
  READ("reading files"),
  DETECT("running detectors"),
  JUDGE("applying rules"),
  SEARCH("searching for counterexamples"),
  COMPARE("comparing with known findings"),
  VERIFY("verifying edits"),
  OTHER("writing, and waiting for answers");

  private final String activity;

  Phase(String activity) {
    this.activity = activity;
  }

  /** What happens in this phase, such as "reading files". */
  public String activity() {
    return activity;
  }
}
