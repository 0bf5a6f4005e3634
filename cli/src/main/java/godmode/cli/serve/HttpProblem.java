package godmode.cli.serve;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import godmode.engine.operation.Problem;
import java.util.List;

/** An error response in the format of RFC 9457. */
@JsonClassDescription("Problem details as in RFC 9457.")
record HttpProblem(
    @JsonProperty(required = true) @JsonPropertyDescription("Always about:blank.") String type,
    @JsonProperty(required = true) @JsonPropertyDescription("The status in words.") String title,
    @JsonProperty(required = true) @JsonPropertyDescription("The HTTP status.") int status,
    @JsonProperty(required = true) @JsonPropertyDescription("What is wrong, and what to do.")
        String detail,
    @JsonProperty(required = true)
        @JsonPropertyDescription("A word for programs, such as invalid-value.")
        String code,
    @JsonProperty(required = true)
        @JsonPropertyDescription("The field of the request; empty for the whole request.")
        String field,
    @JsonProperty(required = true)
        @JsonPropertyDescription("The values that the field takes, if they can be listed.")
        List<String> allowed) {

  static HttpProblem of(Status status, String code, String detail) {
    return new HttpProblem(
        "about:blank", status.title(), status.code(), detail, code, "", List.of());
  }

  /**
   * Converts the refusal of an operation.
   *
   * @param code the problem's code as the word that clients see, such as {@code invalid-value}
   */
  static HttpProblem of(Problem problem, String code) {
    Status status =
        switch (problem.code()) {
          case INVALID_JSON -> Status.BAD_REQUEST;
          case NOT_FOUND -> Status.NOT_FOUND;
          case UNKNOWN_FIELD, MISSING_FIELD, INVALID_VALUE, OUTSIDE_ROOT, NOT_POSSIBLE ->
              Status.UNPROCESSABLE;
        };
    return new HttpProblem(
        "about:blank",
        status.title(),
        status.code(),
        problem.message(),
        code,
        problem.field(),
        problem.allowed());
  }

  /** The statuses that the server gives. */
  enum Status {
    BAD_REQUEST(400, "Bad Request", "The body is not a JSON object."),
    UNAUTHORIZED(401, "Unauthorized", "The API key is missing or wrong."),
    FORBIDDEN(403, "Forbidden", "The request comes from a page of another site."),
    NOT_FOUND(404, "Not Found", "The resource, directory or name does not exist."),
    NOT_ALLOWED(405, "Method Not Allowed", "The resource does not support this method."),
    TIMEOUT(408, "Request Timeout", "The body did not arrive in time."),
    TOO_LARGE(413, "Content Too Large", "The body exceeds the limit."),
    UNSUPPORTED(415, "Unsupported Media Type", "The body is not application/json."),
    UNPROCESSABLE(422, "Unprocessable Content", "A field has an invalid value."),
    TOO_MANY(429, "Too Many Requests", "The client has too many requests in progress."),
    DEFECT(500, "Internal Server Error", "An internal error of godmode."),
    UNAVAILABLE(503, "Service Unavailable", "The server is busy, or the request took too long.");

    private final int code;
    private final String title;

    /** When the server gives this status, for the OpenAPI document. */
    private final String about;

    Status(int code, String title, String about) {
      this.code = code;
      this.title = title;
      this.about = about;
    }

    int code() {
      return code;
    }

    String title() {
      return title;
    }

    String about() {
      return about;
    }
  }

  /** Ends a request with an error response. */
  static final class Thrown extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient HttpProblem problem;

    Thrown(Status status, String code, String detail) {
      super(detail);
      this.problem = of(status, code, detail);
    }

    HttpProblem problem() {
      return problem;
    }
  }
}
