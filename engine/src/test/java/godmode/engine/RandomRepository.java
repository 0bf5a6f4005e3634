package godmode.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * A seeded repository with two deployments of one application: Kubernetes manifests for production,
 * and a Compose file. Each has its own stores, replicas and volumes.
 */
final class RandomRepository {
  static final String COMPOSE = "compose.yaml";
  static final String MANIFESTS = "k8s/production";

  private record Product(String name, String image, String variable, String address, String data) {}

  private static final List<Product> PRODUCTS =
      List.of(
          new Product(
              "db",
              "postgres:17",
              "DATABASE_URL",
              "postgresql://db:5432/app",
              "/var/lib/postgresql/data"),
          new Product(
              "documents", "mongo:7", "MONGO_URL", "mongodb://documents:27017/app", "/data/db"),
          new Product("redis", "redis:7", "REDIS_URL", "redis://redis:6379", "/data"),
          new Product("queue", "rabbitmq:4", "AMQP_URL", "amqp://queue:5672", "/var/lib/rabbitmq"));

  private static final List<String> SERVICES =
      List.of("orders", "stock", "billing", "search", "mailer", "reviews");

  private final Random random;
  private final List<String> services;

  private RandomRepository(Random random) {
    this.random = random;
    this.services = SERVICES.subList(0, 1 + random.nextInt(SERVICES.size()));
  }

  static Shop in(Path folder, long seed) throws IOException {
    RandomRepository repository = new RandomRepository(new Random(seed));
    Shop shop =
        new Shop(folder)
            .with(COMPOSE, repository.compose())
            .with(MANIFESTS + "/all.yaml", repository.manifests());
    for (String service : repository.services) {
      if (repository.random.nextBoolean()) {
        shop.with(service + "/app.py", repository.code(service))
            .with(service + "/requirements.txt", "flask\npika\nrequests\n")
            .with(
                service + "/Dockerfile",
                "FROM python:3.12\nCOPY . .\nCMD [\"python\", \"app.py\"]\n");
      }
    }
    return shop;
  }

  private List<Product> some(List<Product> products) {
    return products.stream().filter(unused -> random.nextInt(3) > 0).toList();
  }

  private Map<String, String> settings(String service, List<Product> stores) {
    Map<String, String> settings = new LinkedHashMap<>();
    some(stores).forEach(it -> settings.put(it.variable(), it.address()));
    String other = services.get(random.nextInt(services.size()));
    if (!other.equals(service)) {
      settings.put("PEER_URL", "http://" + other + ":8080");
    }
    return settings;
  }

  private String compose() {
    List<Product> stores = some(PRODUCTS);
    StringBuilder text = new StringBuilder("name: shop\nservices:\n");
    for (String service : services) {
      text.append(
          "  %s:\n    build: ./%s\n    environment:\n      PORT: 8080\n"
              .formatted(service, service));
      settings(service, stores)
          .forEach((name, value) -> text.append("      " + name + ": " + value + "\n"));
    }
    for (Product store : stores) {
      text.append("  %s:\n    image: %s\n".formatted(store.name(), store.image()));
      if (random.nextBoolean()) {
        text.append("    volumes: [\"./data/%s:%s\"]\n".formatted(store.name(), store.data()));
      }
    }
    return text.toString();
  }

  private String manifests() {
    List<Product> stores = some(PRODUCTS);
    StringBuilder text = new StringBuilder();
    for (String service : services) {
      String variables =
          settings(service, stores).entrySet().stream()
              .map(it -> "{name: %s, value: \"%s\"}".formatted(it.getKey(), it.getValue()))
              .collect(Collectors.joining(", "));
      text.append(
          workload(
              "Deployment",
              service,
              "acme/" + service + ":1",
              1 + random.nextInt(3),
              "env: [" + variables + "]"));
    }
    for (Product store : stores) {
      boolean hasVolume = random.nextBoolean();
      text.append(
          workload(
              "StatefulSet",
              store.name(),
              store.image(),
              random.nextInt(3) == 0 ? 3 : 1,
              hasVolume
                  ? "volumeMounts: [{name: data, mountPath: " + store.data() + "}]"
                  : "env: []"));
      text.append(hasVolume ? "  volumeClaimTemplates: [{metadata: {name: data}}]\n" : "");
    }
    return text.toString();
  }

  private static String workload(
      String kind, String name, String image, int replicas, String detail) {
    return """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: NAME}
        spec: {selector: {app: NAME}, ports: [{port: 8080}]}
        ---
        apiVersion: apps/v1
        kind: %s
        metadata: {name: NAME}
        spec:
          replicas: %d
          selector: {matchLabels: {app: NAME}}
          template:
            metadata: {labels: {app: NAME}}
            spec:
              containers: [{name: NAME, image: "%s", %s}]
        """
        .formatted(kind, replicas, image, detail)
        .replace("NAME", name);
  }

  private String code(String service) {
    return """
        import os
        import pika
        import requests
        from flask import Flask

        app = Flask(__name__)
        channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()

        @app.get("/NAME")
        def show():
            return requests.get(os.environ["PEER_URL"] + "/items").text

        @app.post("/NAME")
        def create():
            channel.basic_publish(exchange="", routing_key="events", body="new")
            return ""

        def on_event(channel, method, properties, body):
            requests.post(os.environ["PEER_URL"] + "/items", data=body)

        channel.basic_consume(queue="events", on_message_callback=on_event, auto_ack=%s)
        """
        .formatted(random.nextBoolean() ? "True" : "False")
        .replace("NAME", service);
  }
}
