package godmode.core.analysis.function;

import godmode.core.analysis.dependency.SystemFunction;
import godmode.core.assembly.design.DeclaredNeeds;
import godmode.core.assembly.design.FunctionPromise;
import godmode.core.facts.vocabulary.SharedPhrases;
import java.util.List;
import java.util.Optional;

/**
 * Something that users do, such as "place an order": a named group of the routes, listeners and
 * entry points of one deployment.
 *
 * @param covers the items by which the design record refers to its members, such as {@code GET
 *     /orders/*} or the id of a service
 * @param members its entry points; empty if the record names something that this deployment does
 *     not have
 * @param promise what the design record requires of it
 * @param answers what the design record says that it needs
 * @param isConfirmed whether the design record has it; else its name is only a proposal
 */
public record UserFunction(
    String name,
    List<String> covers,
    List<SystemFunction> members,
    FunctionPromise promise,
    DeclaredNeeds answers,
    boolean isConfirmed) {
  public UserFunction {
    covers = List.copyOf(covers);
    members = List.copyOf(members);
  }

  /** Where its work begins. */
  public List<SystemFunction.Start> starts() {
    return members.stream().flatMap(it -> it.starts().stream()).toList();
  }

  /**
   * Whether all its routes use a safe HTTP method, so that it accepts no work that could be lost.
   */
  public boolean isReadOnly() {
    return starts().stream().allMatch(it -> it.route().startsWith("GET "));
  }

  /** Whether no caller waits for it: messages or a schedule start all of its work. */
  public boolean isBackgroundWork() {
    return starts().stream().noneMatch(it -> it.by() == SystemFunction.Cause.REQUEST);
  }

  /** Whether all its work is known to wait in a queue, so that no outage can refuse it. */
  public boolean isQueued() {
    return starts().stream()
        .allMatch(
            it ->
                it.isQueued()
                    && (!it.isCauseGuessed()
                        || answers
                            .outcome(it.handler())
                            .equals(Optional.of(DeclaredNeeds.Outcome.LATE))));
  }

  /** What reports call it: the confirmed name, or else the routes and services of the files. */
  public String label() {
    return isConfirmed
        ? name
        : SharedPhrases.some(covers.stream().map(SharedPhrases::entryPoint).toList(), 1);
  }

  UserFunction with(DeclaredNeeds otherAnswers) {
    return new UserFunction(name, covers, members, promise, otherAnswers, isConfirmed);
  }
}
