package godmode.engine.agent;

import godmode.core.assembly.design.Citation;
import godmode.core.assembly.design.DeclaredValues;
import godmode.core.assembly.evidence.RepositorySnapshot;
import godmode.core.judgment.review.Review;
import godmode.engine.UserError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answers of a coding agent that come with one run. Each replaces the recorded one as a whole.
 */
public final class AgentSubmission {

  private final CitedCode code;
  private final List<CitedAnswer> recorded;
  private final List<CitedAnswer> accepted = new ArrayList<>();
  private final List<CitedAnswer> withdrawn = new ArrayList<>();

  /** The answers that the record does not have yet. The others expire, and are never refused. */
  private final List<CitedAnswer> added = new ArrayList<>();

  /**
   * Checks the citations among the supplied values.
   *
   * @throws UserError that lists every answer that is refused
   */
  public AgentSubmission(DeclaredValues supplied, DeclaredValues record, RepositorySnapshot files) {
    code = new CitedCode(files);
    recorded = CitedAnswer.allOf(record);
    refuse(CitedAnswer.allOf(supplied), this::take);
  }

  /** Takes an answer, or returns why it cannot. */
  private Optional<String> take(CitedAnswer answer) {
    if (answer.isWithdrawal()) {
      withdrawn.add(answer);
      return Optional.empty();
    }
    if (answer.citation().isEmpty()) {
      return Optional.of(
          "an agent's answer must cite the lines that show it; write 'cites: FILE:LINE' or 'cites: FILE:FIRST-LAST', or leave the answer out");
    }
    if (answer.subject() == CitedAnswer.Subject.CELL && answer.text("outcome").isEmpty()) {
      return Optional.of(
          "the outcome is missing; add one such as 'outcome: stops', or leave the answer out");
    }
    Citation citation = answer.citation().get();
    // A repeated answer keeps its digest, or passing the same file again would renew it unread.
    Optional<String> earlierDigest =
        recorded.stream()
            .filter(answer::repeats)
            .findFirst()
            .flatMap(it -> it.text(CitedAnswer.DIGEST));
    if (earlierDigest.isEmpty()) {
      Optional<String> problem = code.problem(citation);
      if (problem.isPresent()) {
        return problem;
      }
      added.add(answer);
    }
    CitedAnswer stamped =
        answer.with(
            CitedAnswer.DIGEST,
            answer
                .text(CitedAnswer.DIGEST)
                .or(() -> earlierDigest)
                .orElseGet(() -> code.digest(citation)));
    for (String field : List.of("note", "fact")) {
      Optional<String> words = answer.text(field);
      if (words.isPresent()) {
        stamped = stamped.with(field, code.withoutSecrets(words.get(), citation));
      }
    }
    accepted.add(stamped);
    return Optional.empty();
  }

  public boolean hasAnswers() {
    return !accepted.isEmpty() || !withdrawn.isEmpty();
  }

  /** The answers with their digests. */
  public DeclaredValues values() {
    return CitedAnswer.declarations(accepted);
  }

  /** The paths of a record that the answers replace without giving them a new value. */
  public Set<String> obsoleteIn(DeclaredValues record) {
    Set<String> paths = new LinkedHashSet<>(record.all().keySet());
    paths.removeAll(restOf(record).overriddenBy(values()).all().keySet());
    return paths;
  }

  /** The declarations that the answers do not replace. */
  public DeclaredValues restOf(DeclaredValues declared) {
    return CitedAnswer.without(
        declared, Stream.concat(accepted.stream(), withdrawn.stream()).toList());
  }

  /** Refuses new answers about something that the reviewed system does not have. */
  public void requireKnownNames(Review review) {
    refuse(added, new KnownNames(review)::problem);
  }

  private static void refuse(
      List<CitedAnswer> answers, Function<CitedAnswer, Optional<String>> problemOf) {
    List<String> problems = new ArrayList<>();
    answers.forEach(it -> problemOf.apply(it).map(it::complaint).ifPresent(problems::add));
    if (!problems.isEmpty()) {
      throw new UserError(problems);
    }
  }
}
