package godmode.detectors.app.spring;

import godmode.code.program.AnnotationUse;
import godmode.code.program.Invocation;
import godmode.code.program.JavaSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The HTTP methods that an application's clients send. */
final class ClientHttpMethods {
  private static final Set<String> TEMPLATES =
      Set.of("RestTemplate", "RestOperations", "TestRestTemplate", "AsyncRestTemplate");
  private static final Set<String> FLUENT = Set.of("WebClient", "RestClient");
  private static final Set<String> INTERFACES =
      Set.of("FeignClient", "ReactiveFeignClient", "HttpExchange");

  /** The methods of templates and fluent clients that send a request. */
  private static final Pattern SENDS =
      Pattern.compile(
          "(get|post|patch)For\\w+|headForHeaders|optionsForAllow|exchange|execute"
              + "|get|head|options|put|post|patch|delete|method");

  private static final Pattern READS =
      Pattern.compile("getFor\\w+|headForHeaders|optionsForAllow|get|head|options");

  private static final Pattern MAPPING = Pattern.compile("\\w+(Mapping|Exchange)|RequestLine");
  private static final Set<String> READING = Set.of("GetMapping", "GetExchange");

  private ClientHttpMethods() {}

  /** Whether requests are seen, and all of them only read. */
  static boolean onlyRead(Collection<JavaSource> sources) {
    boolean seen = false;
    for (JavaSource source : sources) {
      if (source.annotations().stream().anyMatch(use -> INTERFACES.contains(use.name()))) {
        List<String> mappings =
            source.annotations().stream()
                .map(AnnotationUse::name)
                .filter(name -> MAPPING.matcher(name).matches())
                .toList();
        if (!READING.containsAll(mappings)) {
          return false;
        }
        seen |= !mappings.isEmpty();
      }
      for (Invocation call : source.invocations()) {
        boolean client = TEMPLATES.contains(call.receiver()) || FLUENT.contains(call.receiver());
        if (client && SENDS.matcher(call.method()).matches()) {
          if (!READS.matcher(call.method()).matches()) {
            return false;
          }
          seen = true;
        }
      }
    }
    return seen;
  }
}
