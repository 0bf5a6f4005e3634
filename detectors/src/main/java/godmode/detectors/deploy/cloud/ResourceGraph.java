package godmode.detectors.deploy.cloud;

import godmode.detectors.deploy.cloud.ManagedServiceCatalog.Role;
import godmode.formats.hcl.EvaluationBudget;
import godmode.formats.hcl.Span;
import godmode.formats.hcl.Value;
import godmode.formats.terraform.Resource;
import godmode.formats.terraform.Stack;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The resources of one Terraform stack, and the references between them. A carrier is a resource
 * that is no component and passes references on, such as a secret that holds an address.
 */
final class ResourceGraph {
  /** Evaluation steps for the description of one resource; real ones need a few hundred. */
  private static final long STEPS_PER_RESOURCE = 5_000;

  final ManagedServiceCatalog catalog;

  /** Limits the steps of evaluation, so that a huge stack cannot stall the review. */
  final EvaluationBudget budget;

  private final Map<String, ManagedResource> byAddress = new LinkedHashMap<>();
  private final Map<String, List<ManagedResource>> byType = new HashMap<>();

  /**
   * For each resource type and argument, the resources by the addresses or the name in that
   * argument.
   */
  private final Map<List<String>, Map<String, List<ManagedResource>>> indexes = new HashMap<>();

  ResourceGraph(Stack stack, ManagedServiceCatalog catalog) {
    this.catalog = catalog;
    this.budget =
        new EvaluationBudget(Stack.STEPS_MAX + STEPS_PER_RESOURCE * stack.resources().size());
    for (Resource resource : stack.resources()) {
      ManagedResource managed = new ManagedResource(resource, this);
      managed.resolveAlias();
      byAddress.put(resource.address(), managed);
      byType.computeIfAbsent(managed.type(), unused -> new ArrayList<>()).add(managed);
    }
    byAddress.values().forEach(ManagedResource::describe);
  }

  Collection<ManagedResource> all() {
    return byAddress.values();
  }

  List<ManagedResource> ofType(String type) {
    return byType.getOrDefault(type, List.of());
  }

  List<ManagedResource> all(Role role) {
    return all().stream().filter(resource -> resource.is(role)).toList();
  }

  Optional<ManagedResource> at(String address) {
    return Optional.ofNullable(byAddress.get(address));
  }

  List<ManagedResource> referencedBy(Value value) {
    budget.spend(value.references().size());
    return value.references().stream().flatMap(address -> at(address).stream()).toList();
  }

  /**
   * The one resource of a type that a value refers to or names. The result is Terraform's null if
   * the value names none, or one of the provider's own, such as {@code default.postgres16}.
   *
   * @param at the place that the result cites if no resource is found
   */
  Value linked(Value value, String type, Span at) {
    // The pattern matches the empty text too.
    if (value.isNull() || value.partialText().matches("|default\\..*")) {
      return Value.nothing(at);
    }
    List<ManagedResource> matches =
        referencedBy(value).stream().filter(resource -> resource.type().equals(type)).toList();
    if (matches.isEmpty() && value.text().isPresent()) {
      matches =
          withArgument(type, "name", name -> name.text().stream().toList(), value.partialText());
    }
    return matches.size() == 1
        ? matches.get(0).handle()
        : Value.unknown(at, "its " + type + " is not in the stack");
  }

  /** The resources of a type whose argument refers to or names a resource. */
  Value children(ManagedResource parent, String type, String argument, Span at) {
    List<ManagedResource> children =
        new ArrayList<>(withArgument(type, argument, this::targets, parent.resource.address()));
    parent
        .argument("name")
        .text()
        .ifPresent(name -> children.addAll(withArgument(type, argument, this::targets, name)));
    children.remove(parent);
    List<Value> instances = new ArrayList<>();
    for (ManagedResource child : children) {
      // A child with a condition of its own may not be created, and instances with unknown keys may
      // be divided among several parents.
      Optional<Integer> count =
          child
              .resource
              .countWith(parent.resource)
              .filter(
                  unused ->
                      child.resource.isCertainWith(parent.resource)
                          || (parent.resource.isCertain()
                              && targets(child.argument(argument)).size() == 1));
      if (count.isEmpty()) {
        return Value.unknown(at, "the number of its " + type + " resources is unknown");
      }
      instances.addAll(Collections.nCopies(count.get(), child.handle()));
    }
    return Value.list(at, instances);
  }

  /**
   * The resources of a type whose argument refers to a resource, or equals its argument of that
   * name.
   */
  List<ManagedResource> naming(Resource target, String type, String argument) {
    return Stream.concat(
            Stream.of(target.address()),
            Stream.ofNullable(target.attributes().get(argument)).flatMap(it -> it.text().stream()))
        .flatMap(key -> withArgument(type, argument, this::targets, key).stream())
        .toList();
  }

  /**
   * The addresses that a value refers to, or else its text, which may be the name of a resource.
   */
  private Collection<String> targets(Value value) {
    return value.references().isEmpty() ? value.text().stream().toList() : value.references();
  }

  /**
   * The resources of a type whose argument has the wanted key; {@code keysOf} gives the keys of an
   * argument's value.
   */
  private List<ManagedResource> withArgument(
      String type, String argument, Function<Value, Collection<String>> keysOf, String wantedKey) {
    Map<String, List<ManagedResource>> index = indexes.get(List.of(type, argument));
    if (index == null) {
      index = new HashMap<>();
      indexes.put(List.of(type, argument), index);
      for (ManagedResource resource : byType.getOrDefault(type, List.of())) {
        for (String key : keysOf.apply(resource.argument(argument))) {
          index.computeIfAbsent(key, unused -> new ArrayList<>()).add(resource);
        }
      }
    }
    List<ManagedResource> matches = index.getOrDefault(wantedKey, List.of());
    budget.spend(matches.size());
    return matches;
  }

  /** The stores and services that a value refers to, directly or through carriers. */
  List<ManagedResource> componentsBehind(Value value) {
    return behind(value).stream().filter(ManagedResource::isComponent).toList();
  }

  /** The resources that a value refers to, with those that carriers among them refer to. */
  Set<ManagedResource> behind(Value value) {
    Set<ManagedResource> visited = new LinkedHashSet<>();
    Deque<ManagedResource> queue = new ArrayDeque<>(referencedBy(value));
    while (!queue.isEmpty()) {
      ManagedResource resource = queue.remove();
      if (visited.add(resource) && !resource.isComponent()) {
        // The catalog's attribute "carries" holds the values that a carrier passes on.
        queue.addAll(referencedBy(resource.read("carries").value()));
      }
    }
    return visited;
  }
}
