package godmode.detectors.deploy.cloud;

import godmode.core.fact.SourceLocation;
import godmode.formats.hcl.Body;
import godmode.formats.hcl.Span;
import godmode.formats.hcl.Value;
import java.util.List;
import java.util.Optional;

/** A resource with the {@code wiring} block of the catalog that applies to it. */
record WiredResource(ManagedResource managed, Body description, ResourceGraph graph) {
  /** Empty if the catalog has no block for it, or the block's condition is not known to hold. */
  static Optional<WiredResource> of(ManagedResource managed, ResourceGraph graph) {
    return graph
        .catalog
        .wiring(managed.resource.type())
        .or(() -> graph.catalog.wiring(managed.type()))
        .map(body -> new WiredResource(managed, body, graph))
        .filter(
            wired ->
                wired.description.attribute("when").isEmpty()
                    || wired.value("when").flag().orElse(false));
  }

  /** One of its blocks, such as {@code nat}. */
  Optional<WiredResource> block(String type) {
    return description.blocks(type).stream()
        .findFirst()
        .map(it -> new WiredResource(managed, it.body(), graph));
  }

  /** The value of an attribute of the description; Terraform's null if the description lacks it. */
  Value value(String attribute) {
    return read(attribute)
        .map(ManagedResource.Reading::value)
        .orElseGet(() -> Value.nothing(Span.at(managed.resource.at())));
  }

  /** The first written value that its condition reads, or else the resource. */
  SourceLocation at() {
    return read("when").map(ManagedResource.Reading::at).orElse(managed.resource.at());
  }

  private Optional<ManagedResource.Reading> read(String attribute) {
    return description
        .attribute(attribute)
        .map(it -> new CatalogExpressionScope(managed, graph).read(it));
  }

  /** The resources to which a field of an object refers; this one if the field is left out. */
  List<ManagedResource> ends(Value object, String field) {
    return object.isMap()
        ? graph.referencedBy(object.entries().getOrDefault(field, managed.handle()))
        : List.of();
  }
}
