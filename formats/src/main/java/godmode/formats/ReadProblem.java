package godmode.formats;

import godmode.core.fact.SourceLocation;

/**
 * Something in a file that a reader could not use.
 *
 * @param what one line: what is wrong and what to do about it; it quotes no value of the file
 * @param isDetail whether it cannot hide a component, so that it does not withhold the verdict
 */
public record ReadProblem(SourceLocation at, String what, boolean isDetail) {

  /** A problem that may hide a component. */
  public ReadProblem(SourceLocation at, String what) {
    this(at, what, false);
  }

  @Override
  public String toString() {
    return at + ": " + what;
  }
}
