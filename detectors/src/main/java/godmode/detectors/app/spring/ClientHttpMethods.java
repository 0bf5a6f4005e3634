package godmode.detectors.app.spring;

import godmode.code.program.AnnotationUse;
import godmode.code.program.Invocation;
import godmode.code.program.JavaSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells whether an application's HTTP clients only send reading requests. */
final class ClientHttpMethods {
  private static final Set<String> TEMPLATE_TYPES =
      Set.of("RestTemplate", "RestOperations", "TestRestTemplate", "AsyncRestTemplate");
  private static final Set<String> FLUENT_CLIENT_TYPES = Set.of("WebClient", "RestClient");
  private static final Set<String> CLIENT_ANNOTATIONS =
      Set.of("FeignClient", "ReactiveFeignClient", "HttpExchange");

  /** The methods of templates and fluent clients that send a request. */
  private static final Pattern SENDING_METHODS =
      Pattern.compile(
          "(get|post|patch)For\\w+|headForHeaders|optionsForAllow|exchange|execute"
              + "|get|head|options|put|post|patch|delete|method");

  /** The sending methods for GET, HEAD and OPTIONS, such as {@code getForObject}. */
  private static final Pattern READING_METHODS =
      Pattern.compile("getFor\\w+|headForHeaders|optionsForAllow|get|head|options");

  /**
   * Matches annotations that declare a request, such as {@code PostMapping} or {@code GetExchange}.
   */
  private static final Pattern MAPPING = Pattern.compile("\\w+(Mapping|Exchange)|RequestLine");

  private static final Set<String> READING_MAPPINGS = Set.of("GetMapping", "GetExchange");

  private ClientHttpMethods() {}

  /** Whether requests are seen, and all of them only read. */
  static boolean onlyRead(Collection<JavaSource> sources) {
    boolean hasRequests = false;
    for (JavaSource source : sources) {
      if (source.annotations().stream()
          .anyMatch(annotation -> CLIENT_ANNOTATIONS.contains(annotation.name()))) {
        List<String> mappings =
            source.annotations().stream()
                .map(AnnotationUse::name)
                .filter(name -> MAPPING.matcher(name).matches())
                .toList();
        if (!READING_MAPPINGS.containsAll(mappings)) {
          return false;
        }
        hasRequests |= !mappings.isEmpty();
      }
      for (Invocation call : source.invocations()) {
        // receiver() is the name of the type on which the chain of calls begins.
        boolean isHttpClient =
            TEMPLATE_TYPES.contains(call.receiver())
                || FLUENT_CLIENT_TYPES.contains(call.receiver());
        if (isHttpClient && SENDING_METHODS.matcher(call.method()).matches()) {
          if (!READING_METHODS.matcher(call.method()).matches()) {
            return false;
          }
          hasRequests = true;
        }
      }
    }
    return hasRequests;
  }
}
