package godmode.engine.operation;

import godmode.core.consistency.ConflictingAnswers;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Topology;
import godmode.core.evidence.UnreadInput;
import godmode.core.review.MergeGate;
import godmode.core.review.Review;
import godmode.core.transition.Transitions;
import godmode.engine.Engine;
import godmode.engine.UserError;
import godmode.engine.check.BaselineFile;
import godmode.engine.check.MergeCheck;
import godmode.engine.fix.FindingFilter;
import godmode.engine.fix.Fixer;
import godmode.engine.git.GitWorkTree;
import godmode.engine.interview.Interview;
import godmode.engine.interview.SessionFiles;
import godmode.engine.operation.Problem.Code;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import godmode.interview.QuestionField;
import godmode.interview.Questionnaire;
import godmode.interview.Reply;
import godmode.record.DesignRecordSchema;
import godmode.templates.document.DocumentRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Operations on the files of a repository. */
final class Repositories {
  private static final String DOCUMENTS = "docs/distributed";
  private static final int ROUNDS_MAX = 50;
  private static final int CAUSES_MAX = 10;

  private final Engine engine;
  private final Workspace workspace;
  private final Clock clock;
  private final String user;

  Repositories(Engine engine, Workspace workspace, Clock clock, String user) {
    this.engine = engine;
    this.workspace = workspace;
    this.clock = clock;
    this.user = user;
  }

  private interface Step<T> {
    T run() throws IOException;
  }

  private static <T> T reading(Step<T> step) {
    try {
      return step.run();
    } catch (UserError wrong) {
      throw Refused.of(Code.NOT_POSSIBLE, "", String.valueOf(wrong.getMessage()));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private Session session(
      Optional<String> path,
      Optional<String> system,
      Optional<String> environment,
      Map<String, String> answers,
      UnaryOperator<SessionRequest> options) {
    Session session = possiblyEmpty(path, system, environment, answers, options);
    if (session.analysis().topology().isEmpty()) {
      throw Refused.of(Code.NOT_FOUND, "path", whyEmpty(session));
    }
    return session;
  }

  private Session possiblyEmpty(
      Optional<String> path,
      Optional<String> system,
      Optional<String> environment,
      Map<String, String> answers,
      UnaryOperator<SessionRequest> options) {
    Path directory = workspace.directory("path", path);
    answers.forEach(Repositories::check);
    return reading(
        () ->
            new Session(
                engine,
                options.apply(
                    SessionRequest.of(List.of(directory), clock)
                        .withAnswers(system, Optional.empty(), answers)
                        .in(environment.map(Environment::named)))));
  }

  /** What could not be read comes first, because it is the likely cause. */
  private static String whyEmpty(Session session) {
    List<UnreadInput> unread = session.analysis().topology().unread();
    List<String> causes = new ArrayList<>();
    unread.stream().limit(CAUSES_MAX).forEach(input -> causes.add(input.at() + ": " + input.why()));
    if (unread.size() > CAUSES_MAX) {
      causes.add((unread.size() - CAUSES_MAX) + " more places could not be read");
    }
    session.review().notices().forEach(notice -> causes.add(notice.text()));
    causes.add(
        (unread.isEmpty() ? "none of " + session.analysis().filesRead() + " files" : "nothing else")
            + " describes a service, a store or a broker");
    return String.join("\n", causes);
  }

  private static void check(String path, String text) {
    Optional<String> problem = DesignRecordSchema.check(path, text);
    if (problem.isPresent() && !Reply.isNotKnown(text)) {
      throw Refused.value("answers." + path, problem.get(), Views.legal(path));
    }
  }

  /** Reads the repository of a request without answers. */
  Session at(Optional<String> path) {
    return session(path, Optional.empty(), Optional.empty(), Map.of(), UnaryOperator.identity());
  }

  DetectResponse detect(DetectRequest request) {
    Session session =
        session(
            request.path(),
            Optional.empty(),
            request.environment(),
            Map.of(),
            UnaryOperator.identity());
    Topology topology = session.analysis().topology();
    return new DetectResponse(
        session.system(),
        topology.classification().kind(),
        topology.classification().because(),
        topology.environments().stream().map(Environment::name).toList(),
        topology.components().stream()
            .map(
                it ->
                    new DetectResponse.Component(
                        it.id(),
                        it.type().word(),
                        it.technology(),
                        it.replicas().value(),
                        Location.all(it.detectionSites().stream().map(seen -> seen.at()).toList())))
            .toList(),
        topology.connections().stream()
            .map(
                it ->
                    new DetectResponse.Connection(
                        it.source(),
                        it.target(),
                        it.kind().word(),
                        it.protocol(),
                        Location.all(it.detectionSites().stream().map(seen -> seen.at()).toList())))
            .toList(),
        topology.unread().stream()
            .map(it -> new DetectResponse.Unread(Location.of(it.at()), it.why()))
            .toList());
  }

  ReviewResponse review(ReviewRequest request) {
    Session session =
        possiblyEmpty(
            request.path(),
            request.system(),
            request.environment(),
            request.answers(),
            it ->
                it.showing(request.counterexamples()).withClusterMode(request.since().isPresent()));
    MergeCheck check = reading(() -> check(session, request.since()));
    if (session.analysis().topology().isEmpty() && check.transitions().found().isEmpty()) {
      throw Refused.of(Code.NOT_FOUND, "path", whyEmpty(session));
    }
    return Views.review(check);
  }

  /** Applies the configured baseline, and compares with a revision if the request names one. */
  private MergeCheck check(Session session, Optional<String> since) throws IOException {
    if (since.isPresent()
        && workspace.confined()
        && !GitWorkTree.hasHistoryInside(session.root(), workspace.root())) {
      throw Refused.of(
          Code.OUTSIDE_ROOT,
          "since",
          "the Git history is outside the root; start the server with a --root that contains the .git directory");
    }
    return MergeCheck.of(
        session,
        session.withCounterexamples(),
        new MergeCheck.Options(Optional.empty(), BaselineFile.configured(session), since, false));
  }

  FixResponse fix(FixRequest request) {
    if (request.risks() && !request.rules().isEmpty()) {
      throw Refused.of(
          Code.NOT_POSSIBLE, "", "risks fixes risks and rules selects findings; use one of them");
    }
    Session session = at(request.path());
    var wanted =
        reading(
            () ->
                FindingFilter.of(
                    session,
                    request.rules(),
                    request.environment().map(Environment::named),
                    false));
    if (request.risks()) {
      Fixer fixer =
          reading(() -> Fixer.ofRisks(session, request.environment().map(Environment::named)));
      return FixResponse.of(fixer.propose(fixer.open()));
    }
    return FixResponse.of(
        new Fixer(session).propose(session.review().findings().stream().filter(wanted).toList()));
  }

  QuestionsResponse questions(QuestionsRequest request) {
    Session session =
        session(
            request.path(),
            request.system(),
            Optional.empty(),
            request.answers(),
            UnaryOperator.identity());
    return new QuestionsResponse(
        session.system(),
        Questionnaire.open(session.review(), path -> false).stream()
            .map(
                question ->
                    new QuestionsResponse.Question(
                        question.sentence(),
                        question.topic().explanation(),
                        question.gate(),
                        question.detected().stream().map(fact -> fact.text()).toList(),
                        question.fields().stream().map(Repositories::reply).toList()))
            .toList());
  }

  private static QuestionsResponse.Answer reply(QuestionField field) {
    return new QuestionsResponse.Answer(
        field.path(),
        field.sentence(),
        field.choices().stream()
            .map(it -> new QuestionsResponse.Choice(it.value(), it.label()))
            .toList(),
        field.example(),
        field.proposal().map(it -> it.value()));
  }

  AnswerResponse answer(AnswerRequest request) {
    if (request.save() && !workspace.writable()) {
      throw Refused.value("save", "this server does not write files; use false", List.of("false"));
    }
    Session session =
        session(
            request.path(),
            request.system(),
            Optional.empty(),
            request.answers(),
            UnaryOperator.identity());
    Interview interview = new Interview(session, List.of(), ROUNDS_MAX);
    refuse(interview.impossible());
    boolean designed = !interview.isGateClosed();
    if (request.save() && !designed) {
      throw Refused.of(
          Code.NOT_POSSIBLE,
          "save",
          "decide first how the data behaves in a network partition: "
              + String.join(
                  ", ",
                  session.review().open().stream()
                      .filter(it -> it.isGate())
                      .map(it -> it.path())
                      .toList()));
    }
    DocumentRequest documents = new DocumentRequest(DOCUMENTS, List.of(), Set.of());
    SessionFiles artifacts = new SessionFiles(session, documents, user, clock.instant());
    Optional<SessionFiles.Written> written =
        designed
            ? Optional.of(reading(() -> request.save() ? artifacts.write() : artifacts.planned()))
            : Optional.empty();
    Review review = written.map(SessionFiles.Written::review).orElse(session.review());
    ReviewResponse results =
        Views.review(
            new MergeCheck(review, MergeGate.STANDARD, Optional.empty(), Transitions.NONE));
    return new AnswerResponse(
        results.system(),
        results.verdict(),
        results.findings(),
        results.recommendations(),
        results.open(),
        request.save(),
        written.map(SessionFiles.Written::paths).orElse(List.of()));
  }

  private static void refuse(List<ConflictingAnswers> found) {
    if (!found.isEmpty()) {
      ConflictingAnswers first = found.get(0);
      throw Refused.of(Code.NOT_POSSIBLE, "answers." + first.paths().get(0), first.explained());
    }
  }
}
