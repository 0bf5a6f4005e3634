package godmode.detectors.deploy.cloud;

import godmode.core.evidence.Environment;
import godmode.formats.ParsedRepository;
import godmode.formats.hcl.Value;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.terraform.Stack;
import godmode.formats.yaml.ConfigNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Connects workloads of manifests with stores whose addresses Terraform writes into Secrets. */
final class TerraformSecretConsumers {
  private final Map<String, Value> secrets = new HashMap<>();
  private final ManagedConnections connections;

  private TerraformSecretConsumers(ManagedConnections connections) {
    this.connections = connections;
  }

  static void state(
      ResourceGraph graph, ManagedConnections connections, Stack stack, ParsedRepository units) {
    TerraformSecretConsumers consumers = new TerraformSecretConsumers(connections);
    for (ManagedResource resource : graph.all()) {
      resource
          .read("kubernetes_secret")
          .value()
          .text()
          .ifPresent(name -> consumers.secrets.put(name, resource.read("carries").value()));
    }
    if (consumers.secrets.isEmpty()) {
      return;
    }
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      if (List.of(stack.environment(), Environment.DEFAULT).contains(unit.environment())) {
        for (KubernetesObject object : unit.objects()) {
          PodSpecs.containers(object).forEach(one -> consumers.container(object.name(), one));
        }
      }
    }
  }

  private void container(String workload, ConfigNode container) {
    for (ConfigNode source : container.at("envFrom").map(ConfigNode::items).orElse(List.of())) {
      secret(source, "secretRef").ifPresent(all -> connections.uses(workload, all, source.place()));
    }
    for (ConfigNode variable : container.at("env").map(ConfigNode::items).orElse(List.of())) {
      String key = variable.text("valueFrom.secretKeyRef.key").orElse("");
      secret(variable, "valueFrom.secretKeyRef")
          .ifPresent(all -> connections.uses(workload, all.get(key, all.span()), variable.place()));
    }
  }

  private Optional<Value> secret(ConfigNode node, String path) {
    return node.text(path + ".name").map(secrets::get);
  }
}
