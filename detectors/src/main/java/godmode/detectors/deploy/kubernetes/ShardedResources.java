package godmode.detectors.deploy.kubernetes;

/** Reads the placement and storage of sharded databases from operator resources. */
final class ShardedResources {
  private ShardedResources() {}

  /**
   * Reports how FoundationDB's members are spread. Its operator never puts two coordinators in one
   * fault domain, which is a node by default.
   */
  static void foundationDb(OperatorResource resource) {
    resource
        .spec()
        .get("faultDomain.key")
        .flatMap(
            key ->
                key.text()
                    .map(
                        topologyKey ->
                            // This key turns the separation off, for which the shared code expects
                            // the word "none".
                            topologyKey.equals("foundationdb.org/none") ? "none" : topologyKey)
                    .flatMap(topologyKey -> PodPlacement.keptApartBy(topologyKey, key.place())))
        .ifPresent(resource::say);
  }
}
