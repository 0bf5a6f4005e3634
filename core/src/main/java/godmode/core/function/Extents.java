package godmode.core.function;

import godmode.core.dependency.Cover;
import godmode.core.dependency.Reach;
import godmode.core.dependency.Step;
import godmode.core.dependency.SystemFunction;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.naming.ServiceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether all or only some of a function's routes and listeners need a component, from what
 * each of these ways into the function needs.
 */
final class Extents {

  /**
   * One route or listener, or all the work of a service.
   *
   * @param handler the id of the service that does the work
   * @param needs the most harmful step to each component that the work reaches, by component id
   * @param mayNeedMore whether it calls code that could not be traced
   */
  private record Way(String handler, Map<String, Step> needs, boolean mayNeedMore) {

    /** Whether this way reaches the same component, and its outage does the same harm. */
    boolean has(Step need) {
      Step ownStep = needs.get(need.component());
      return ownStep != null && ownStep.type() == need.type();
    }

    /** Whether this way has the need, and is at least as certain about it. */
    boolean surelyHas(Step need) {
      Step ownStep = needs.get(need.component());
      return ownStep != null && has(need) && (ownStep.certain() || !need.certain());
    }
  }

  private final List<Way> ways;

  /** The services that the function is said to consist of, if it has several. */
  private final List<String> services;

  /** Those of the services that serve the function's pages. */
  private final List<String> sites;

  Extents(Design design, UserFunction function, Reach reach, Unexplained unexplained) {
    this.ways = new ArrayList<>();
    for (SystemFunction member : function.members()) {
      for (SystemFunction.Start start : member.starts()) {
        // Work in the background is late at worst, so it does not make an outage a partial one.
        if (function.isBackgroundWork() || start.by() == SystemFunction.Cause.REQUEST) {
          Map<String, Step> needs =
              reach.from(List.of(new SystemFunction(member.name(), List.of(start))));
          ways.add(
              new Way(
                  start.handler(),
                  needs,
                  needs.values().stream().anyMatch(unexplained::mayNeedMore)));
        }
      }
    }
    List<String> namedServices =
        ways.stream().map(Way::handler).distinct().filter(it -> isNamed(it, function)).toList();
    this.services = namedServices.size() > 1 ? namedServices : List.of();
    this.sites = services.stream().filter(it -> isSite(design, it)).toList();
  }

  /**
   * Whether the design record lists the service for the function: by its id alone, or as "requests
   * of" or "background work of" it.
   */
  private static boolean isNamed(String service, UserFunction function) {
    return Stream.of("", Cover.REQUESTS + Cover.OF, Cover.BACKGROUND + Cover.OF)
        .anyMatch(part -> function.covers().contains(part + service));
  }

  private static boolean isSite(Design design, String id) {
    return design.service(id).filter(it -> it.type() == ComponentType.WEB_APP).isPresent()
        // A name with words for both, such as web-gateway, means a gateway.
        || (ServiceName.of(id).isSite() && !ServiceName.of(id).isGateway());
  }

  /**
   * Services that are named together may be links of one chain or independent parts. Only a site
   * and what its pages call are known to be of no use without each other.
   */
  ComponentNeed.Extent of(Step need) {
    boolean hasOneSite = sites.size() == 1;
    // With one site, the function also fails as a whole if all the other services need the
    // component, or if the component is the site itself.
    if (allNeed(need, anyService -> true)
        || (hasOneSite
            && (allNeed(need, it -> !sites.contains(it)) || sites.contains(need.component())))) {
      return ComponentNeed.Extent.ALL;
    }
    // If all the work of one named service has the need, the other services may depend on that one.
    boolean mayBeLinkOfChain = services.stream().anyMatch(it -> allNeed(need, it::equals));
    // A way is spared if it lacks the need and all its code was traced. A site does not count,
    // since its pages may be useless without the other services.
    boolean isAnySpared =
        ways.stream()
            .filter(it -> !sites.contains(it.handler()))
            .anyMatch(it -> !it.has(need) && !it.mayNeedMore());
    return isAnySpared && !mayBeLinkOfChain
        ? ComponentNeed.Extent.SOME
        : ComponentNeed.Extent.SOME_OR_ALL;
  }

  private boolean allNeed(Step need, Predicate<String> isIncludedHandler) {
    return ways.stream()
        .filter(it -> isIncludedHandler.test(it.handler()))
        .allMatch(it -> it.surelyHas(need));
  }
}
