package godmode.engine.operation;

import java.util.Map;
import java.util.function.Function;

/**
 * An operation that programs can call through HTTP, MCP or the command line.
 *
 * @param name in kebab case; it names the HTTP resource, the MCP tool and the command-line argument
 * @param title a heading of a few words
 * @param about what it does, in a sentence
 * @param writes whether it can change files
 * @param work computes the response to a request
 * @param <Q> the type of the request
 * @param <A> the type of the response
 */
public record Operation<Q, A>(
    String name,
    String title,
    String about,
    Class<Q> request,
    Class<A> response,
    boolean writes,
    Function<Q, A> work) {

  /**
   * Answers a request.
   *
   * @throws Refused if the caller can put something right
   */
  public A answer(Q parsedRequest) {
    return work.apply(parsedRequest);
  }

  /**
   * Answers a request in JSON.
   *
   * @throws Refused if the caller can put something right
   */
  public A answer(String json) {
    return answer(RequestJson.read(json, request));
  }

  /**
   * Answers a request that was parsed already.
   *
   * @throws Refused if the caller can put something right
   */
  public A answer(Map<String, ?> tree) {
    return answer(RequestJson.read(tree, request));
  }
}
