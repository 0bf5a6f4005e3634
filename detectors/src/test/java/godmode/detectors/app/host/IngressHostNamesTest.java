package godmode.detectors.app.host;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IngressHostNamesTest {
  private static IngressHostNames hosts(String... objects) {
    return IngressHostNames.of(
        ParsedRepository.of(
            new MemorySnapshot().with("k8s/a.yaml", String.join("\n---\n", objects))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, spec: {rules:"
            + " [{host: o.test, http: {paths: [{path: /, backend: {service: {name: orders}}}]}}]}}",
        "{apiVersion: extensions/v1beta1, kind: Ingress, metadata: {name: i}, spec: {rules: [{host:"
            + " o.test, http: {paths: [{backend: {serviceName: orders}}]}}]}}",
        "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: i}, spec:"
            + " {hostnames: [o.test], rules: [{backendRefs: [{name: orders}]}]}}",
        "{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: i}, spec:"
            + " {hosts: [o.test], http: [{route: [{destination: {host:"
            + " orders.shop.svc.cluster.local}}]}]}}",
        "{apiVersion: traefik.io/v1alpha1, kind: IngressRoute, metadata: {name: i}, spec: {routes:"
            + " [{match: 'Host(`o.test`)', services: [{name: orders}]}]}}",
        "{apiVersion: route.openshift.io/v1, kind: Route, metadata: {name: i}, spec: {host: o.test,"
            + " to: {kind: Service, name: orders}}}",
      })
  void resolves_a_host_name_to_a_service_by_the_routes_in_the_repository(String object) {
    assertThat(hosts(object).service("O.test", "https://O.test/x")).hasValue("orders");
    assertThat(hosts(object).service("other.test", "")).isEmpty();
  }

  @Test
  void the_longest_path_decides_between_services_of_one_host() {
    IngressHostNames hosts =
        hosts(
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, spec: {rules:"
                + " [{host: o.test, http: {paths: [{path: /, backend: {service: {name: web}}},"
                + " {path: /api, backend: {service: {name: api}}}]}}]}}");

    assertThat(hosts.service("o.test", "https://o.test/api/v1")).hasValue("api");
    assertThat(hosts.service("o.test", "https://o.test")).hasValue("web");
  }
}
