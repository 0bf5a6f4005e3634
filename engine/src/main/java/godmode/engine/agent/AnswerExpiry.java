package godmode.engine.agent;

import godmode.core.assembly.design.Citation;
import godmode.core.assembly.design.DeclaredValues;
import godmode.core.assembly.evidence.RepositorySnapshot;
import java.util.List;
import java.util.Optional;

/** Lets an agent's answer count only while the code that it cites is unchanged. */
public final class AnswerExpiry {

  private final CitedCode code;

  public AnswerExpiry(RepositorySnapshot files) {
    this.code = new CitedCode(files);
  }

  /** The declarations without expired answers, and with each citation at today's line. */
  public DeclaredValues current(DeclaredValues declared) {
    List<CitedAnswer> answers = CitedAnswer.allOf(declared);
    if (answers.isEmpty()) {
      return declared;
    }
    return CitedAnswer.without(declared, answers)
        .overriddenBy(
            CitedAnswer.declarations(
                answers.stream().flatMap(it -> relocated(it).stream()).toList()));
  }

  private Optional<CitedAnswer> relocated(CitedAnswer answer) {
    return answer
        .citation()
        .flatMap(
            cited -> answer.text(CitedAnswer.DIGEST).flatMap(digest -> code.find(cited, digest)))
        .map(it -> answer.with(Citation.FIELD, it.toString()));
  }

  /** Says for each answer that does not count why, and how to give it again. */
  public List<String> expired(DeclaredValues declared) {
    return CitedAnswer.allOf(declared).stream()
        .filter(it -> relocated(it).isEmpty())
        .map(this::explain)
        .toList();
  }

  private String explain(CitedAnswer answer) {
    String cause =
        answer
            .citation()
            .filter(it -> answer.text(CitedAnswer.DIGEST).isPresent())
            .map(it -> "the code that it cites (" + it + ") has changed")
            .orElse("it lacks a citation or its digest");
    return answer.path()
        + " is a question again, because "
        + cause
        + "; read the code and answer again"
        + answer
            .citation()
            .filter(it -> code.problem(it).isEmpty())
            .map(
                it ->
                    ". If the same lines still show the same, add 'digest: "
                        + code.digest(it)
                        + "'")
            .orElse("");
  }
}
