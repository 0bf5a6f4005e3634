package godmode.engine.analysis;

import godmode.core.evidence.Claim;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.PurposeSign;
import godmode.core.fact.SourceLocation;
import java.util.List;

/**
 * A file that was moved to an environment for development.
 *
 * @param named the environment that its name gives it
 */
public record DevelopmentGuess(
    SourceLocation at, PurposeSign sign, Environment named, Environment guessed) {
  public static List<DevelopmentGuess> in(List<Evidence> evidence) {
    return evidence.stream()
        .<DevelopmentGuess>mapMulti(
            (seen, found) -> {
              if (seen.claim() instanceof Claim.SetupSeen setup) {
                Environment named = seen.source().environment();
                found.accept(
                    new DevelopmentGuess(
                        seen.at(), setup.sign(), named, named.within(setup.environment())));
              }
            })
        .filter(guess -> !guess.named.equals(guess.guessed))
        .distinct()
        .toList();
  }

  public String reason() {
    return switch (sign) {
      case PATH -> "the path " + at.file();
      case COMMENT -> "a comment in " + at.file();
      case DOCUMENT -> "what the documentation says about it (" + at + ")";
      case CONTENTS -> "the contents of " + at.file();
    };
  }
}
