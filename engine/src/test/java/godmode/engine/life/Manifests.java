package godmode.engine.life;

import java.util.Map;

/** Small deployments of one application, {@code web}. */
final class Manifests {
  private Manifests() {}

  /** A Deployment behind a Service, with further fields of its container in line 11. */
  static String deployment(int replicas, String fields) {
    return """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: %d
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
                - {name: web, image: "example.org/web:1", ports: [{containerPort: 80}], %s}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web}
        spec: {selector: {app: web}, ports: [{port: 80}]}
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: web}
        spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
        """
        .formatted(replicas, fields);
  }

  /** A Compose service with further fields in line 2, whose Dockerfile has ; between its lines. */
  static Map<String, String> built(String dockerfile, String fields) {
    return Map.of(
        "compose.yaml",
        "services:\n  web: {build: ., %s}\nvolumes: {files: {}}\n".formatted(fields),
        "Dockerfile",
        dockerfile.replace("; ", "\n"),
        "package.json",
        "{\"name\": \"web\"}");
  }

  /** An ECS service behind a target group, with further arguments in line 5. */
  static String ecs(String arguments, String container) {
    return """
        resource "aws_ecs_service" "web" {
          name            = "web"
          task_definition = aws_ecs_task_definition.web.arn
          desired_count   = 2
          %s
          load_balancer { target_group_arn = aws_lb_target_group.web.arn }
        }
        resource "aws_lb_target_group" "web" {
          health_check { interval = 10 }
        }
        resource "aws_ecs_task_definition" "web" {
          container_definitions = jsonencode([{ name = "web", image = "example.org/web:1", %s }])
        }
        resource "aws_appautoscaling_target" "web" {
          resource_id        = "service/main/${aws_ecs_service.web.name}"
          scalable_dimension = "ecs:service:DesiredCount"
          min_capacity       = 2
          max_capacity       = 8
        }
        """
        .formatted(arguments, container);
  }
}
