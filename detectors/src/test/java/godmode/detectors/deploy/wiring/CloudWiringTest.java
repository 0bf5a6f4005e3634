package godmode.detectors.deploy.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CloudWiringTest {
  private static final String SUBNETS =
      """
      resource "aws_subnet" "inner" {
        count             = 2
        availability_zone = ["us-east-2a", "us-east-2b"][count.index]
      }
      """;

  private static List<String> terraform(String text) {
    return Wirings.in("main.tf", text);
  }

  private static String gateways(int count) {
    return SUBNETS
        + """
        resource "aws_nat_gateway" "out" {
          count     = %d
          subnet_id = aws_subnet.inner[count.index].id
        }
        resource "aws_route_table" "inner" { count = 2 }
        resource "aws_route" "out" {
          count                  = 2
          route_table_id         = aws_route_table.inner[count.index].id
          destination_cidr_block = "0.0.0.0/0"
          nat_gateway_id         = element(aws_nat_gateway.out[*].id, count.index)
        }
        resource "aws_route_table_association" "inner" {
          count          = 2
          subnet_id      = aws_subnet.inner[count.index].id
          route_table_id = aws_route_table.inner[count.index].id
        }
        resource "aws_lambda_function" "sync" {
          vpc_config { subnet_ids = aws_subnet.inner[*].id }
        }
        resource "aws_lambda_function" "outside" {}
        """
            .formatted(count);
  }

  @Test
  void a_nat_gateway_is_reported_only_if_several_zones_share_it() {
    assertThat(terraform(gateways(1)))
        .containsExactly(
            "nat: NAT gateway, orchestrator managed, members 1, zones 1, zone-names us-east-2a",
            "sync unknown nat");
    assertThat(terraform(gateways(2))).isEmpty();
    assertThat(terraform(gateways(1).replace("us-east-2b", "us-east-2a"))).isEmpty();
  }

  @Test
  void a_route_for_some_addresses_also_shares_a_nat_gateway() {
    assertThat(terraform(gateways(1).replace("0.0.0.0/0", "192.0.2.7/32")))
        .containsExactly(
            "nat: NAT gateway, orchestrator managed, members 1, zones 1, zone-names us-east-2a",
            "sync unknown nat");
    assertThat(terraform(gateways(2).replace("0.0.0.0/0", "192.0.2.7/32"))).isEmpty();
  }

  @Test
  void a_single_machine_with_an_address_or_a_data_volume_is_a_function() {
    String stack =
        """
        resource "aws_instance" "wiki" {}
        resource "aws_eip" "wiki" { instance = aws_instance.wiki.id }
        resource "digitalocean_droplet" "forum" { volume_ids = ["7"] }
        resource "aws_instance" "bare" {}
        resource "aws_instance" "door" { tags = { Name = "Bastion" } }
        resource "aws_eip" "door" { instance = aws_instance.door.id }
        resource "aws_instance" "pair" {
          count = 2
          ebs_block_device {}
        }
        """;
    assertThat(terraform(stack))
        .containsExactly(
            "wiki-vm: virtual machine, orchestrator machines, members 1, zones 1",
            "PUBLIC wiki-vm > wiki-vm",
            "forum-vm: virtual machine, orchestrator machines, members 1, zones 1",
            "PUBLIC forum-vm > forum-vm");
  }

  @Test
  void a_group_or_a_beanstalk_environment_of_one_machine_is_a_function() {
    String stack =
        """
        resource "aws_autoscaling_group" "wiki" {
          min_size = %1$d
          max_size = %1$d
        }
        resource "aws_elastic_beanstalk_environment" "forum" {
          setting {
            name  = "MinSize"
            value = "%1$d"
          }
        }
        """;
    assertThat(terraform(stack.formatted(1)))
        .containsExactly(
            "wiki-vm: virtual machine, orchestrator machines, members 1, zones 1",
            "PUBLIC wiki-vm > wiki-vm",
            "forum-vm: virtual machine, orchestrator machines, members 1, zones 1",
            "PUBLIC forum-vm > forum-vm");
    assertThat(terraform(stack.formatted(2))).isEmpty();
  }

  @Test
  void the_vpc_module_shares_its_gateway_only_if_told_so() {
    String module =
        """
        module "vpc" {
          source             = "terraform-aws-modules/vpc/aws"
          azs                = ["us-east-2a", "us-east-2b"]
          private_subnets    = ["10.1.0.0/24", "10.1.1.0/24"]
          enable_nat_gateway = true
          single_nat_gateway = %s
        }
        resource "aws_ecs_service" "open" {
          network_configuration {
            subnets          = module.vpc.public_subnets
            assign_public_ip = true
          }
        }
        resource "aws_ecs_service" "closed" {
          network_configuration { subnets = module.vpc.private_subnets }
        }
        variable "cheap" {}
        """;
    assertThat(terraform(module.formatted("true")))
        .containsExactly(
            "nat: NAT gateway, orchestrator managed, members 1, zones 1, zone-names us-east-2a",
            "closed unknown nat");
    assertThat(terraform(module.formatted("false"))).isEmpty();
    assertThat(terraform(module.formatted("var.cheap"))).isEmpty();
  }

  @Test
  void a_template_has_nat_instances_listeners_and_api_events() {
    assertThat(
            Wirings.in(
                "template.yaml",
                """
        AWSTemplateFormatVersion: "2010-09-09"
        Resources:
          A: {Type: AWS::EC2::Subnet, Properties: {AvailabilityZone: !Select [0, !GetAZs ""]}}
          B: {Type: AWS::EC2::Subnet, Properties: {AvailabilityZone: !Select [1, !GetAZs ""]}}
          Exit: {Type: AWS::EC2::Instance, Properties: {SubnetId: !Ref A}}
          Table: {Type: AWS::EC2::RouteTable}
          Out:
            Type: AWS::EC2::Route
            Properties: {RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, InstanceId: !Ref Exit}
          OfA:
            Type: AWS::EC2::SubnetRouteTableAssociation
            Properties: {SubnetId: !Ref A, RouteTableId: !Ref Table}
          OfB:
            Type: AWS::EC2::SubnetRouteTableAssociation
            Properties: {SubnetId: !Ref B, RouteTableId: !Ref Table}
          Group: {Type: AWS::ElasticLoadBalancingV2::TargetGroup}
          Listener:
            Type: AWS::ElasticLoadBalancingV2::Listener
            Properties: {Port: 443, DefaultActions: [{TargetGroupArn: !Ref Group}]}
          Site:
            Type: AWS::AutoScaling::AutoScalingGroup
            Properties: {MinSize: 1, MaxSize: 1, TargetGroupARNs: [!Ref Group], VPCZoneIdentifier: [!Ref A, !Ref B]}
          Quote:
            Type: AWS::Serverless::Function
            Properties:
              Events:
                Ask: {Type: Api, Properties: {Method: post, Path: /quotes}}
                Check: {Type: Api, Properties: {Method: get, Path: /health}}
        """))
        .containsExactly(
            "nat: NAT instance, orchestrator machines, members 1, zones 1",
            "site-vm: virtual machine, orchestrator machines, members 1, zones 1",
            "PUBLIC load balancer:443 > site-vm",
            "PUBLIC POST /quotes > quote");
  }

  @Test
  void listeners_and_api_routes_lead_to_services_unless_they_are_internal() {
    String stack =
        """
        resource "aws_lb" "edge" {
          name     = "edge"
          internal = %s
        }
        resource "aws_lb_target_group" "of" { for_each = toset(["site", "cart"]) }
        resource "aws_lb_listener" "tls" {
          load_balancer_arn = aws_lb.edge.arn
          port              = 443
          default_action { target_group_arn = aws_lb_target_group.of["site"].arn }
        }
        resource "aws_lb_listener_rule" "cart" {
          listener_arn = aws_lb_listener.tls.arn
          action { target_group_arn = aws_lb_target_group.of["cart"].arn }
          condition {
            path_pattern { values = ["/cart/*"] }
          }
        }
        resource "aws_ecs_service" "of" {
          for_each = aws_lb_target_group.of
          name     = each.key
          load_balancer { target_group_arn = each.value.arn }
        }
        resource "aws_lambda_function" "rate" {}
        resource "aws_api_gateway_resource" "all" { path_part = "rates" }
        resource "aws_api_gateway_resource" "one" {
          parent_id = aws_api_gateway_resource.all.id
          path_part = "{id}"
        }
        resource "aws_api_gateway_integration" "rate" {
          resource_id = aws_api_gateway_resource.one.id
          http_method = "GET"
          uri         = aws_lambda_function.rate.invoke_arn
        }
        """;
    assertThat(terraform(stack.formatted("false")))
        .containsExactlyInAnyOrder(
            "PUBLIC edge:443 > site", "PUBLIC /cart/* > cart", "PUBLIC GET /rates/{id} > rate");
    assertThat(terraform(stack.formatted("true"))).containsExactly("PUBLIC GET /rates/{id} > rate");
  }

  @Test
  void machines_behind_one_dns_name_are_one_component() {
    String stack =
        SUBNETS
            + """
        resource "aws_instance" "web" {
          count     = %d
          subnet_id = aws_subnet.inner[count.index].id
        }
        resource "aws_instance" "unnamed" {}
        resource "aws_route53_record" "www" {
          name    = "www.acme.test"
          type    = "A"
          records = aws_instance.web[*].public_ip
        }
        """;
    assertThat(terraform(stack.formatted(1)))
        .containsExactly(
            "web-vm: virtual machine, orchestrator machines, members 1, zones 1, zone-names us-east-2a",
            "PUBLIC www.acme.test > web-vm");
    assertThat(terraform(stack.formatted(2)))
        .containsExactly(
            "web-vm: group of virtual machines, orchestrator machines, members 2, zones 2, zone-names us-east-2a,us-east-2b",
            "PUBLIC www.acme.test > web-vm");
  }

  @Test
  void a_private_name_or_a_login_port_does_not_make_a_machine_an_entry() {
    String stack =
        """
        resource "aws_instance" "box" {}
        resource "aws_vpc" "main" {}
        resource "aws_route53_zone" "names" {
          %s
        }
        resource "aws_route53_record" "box" {
          zone_id = aws_route53_zone.names.zone_id
          name    = "box.acme.test"
          records = [aws_instance.box.private_ip]
        }
        resource "aws_lb_target_group" "box" {}
        resource "aws_lb_target_group_attachment" "box" {
          target_group_arn = aws_lb_target_group.box.arn
          target_id        = aws_instance.box.id
        }
        resource "aws_lb_listener" "box" {
          port = %d
          default_action { target_group_arn = aws_lb_target_group.box.arn }
        }
        """;
    assertThat(terraform(stack.formatted("vpc { vpc_id = aws_vpc.main.id }", 22))).isEmpty();
    assertThat(terraform(stack.formatted("", 443)))
        .filteredOn(it -> it.startsWith("PUBLIC"))
        .containsExactlyInAnyOrder(
            "PUBLIC box.acme.test > box-vm", "PUBLIC load balancer:443 > box-vm");
  }

  @Test
  void listeners_of_unnamed_load_balancers_on_one_port_stay_apart() {
    String site =
        """
        resource "aws_instance" "NAME" {}
        resource "aws_lb_target_group" "NAME" {}
        resource "aws_lb_target_group_attachment" "NAME" {
          target_group_arn = aws_lb_target_group.NAME.arn
          target_id        = aws_instance.NAME.id
        }
        resource "aws_lb_listener" "NAME" {
          port = 443
          default_action { target_group_arn = aws_lb_target_group.NAME.arn }
        }
        """;

    assertThat(terraform(site.replace("NAME", "shop") + site.replace("NAME", "wiki")))
        .filteredOn(it -> it.startsWith("PUBLIC"))
        .containsExactlyInAnyOrder(
            "PUBLIC load balancer:443 of shop-vm > shop-vm",
            "PUBLIC load balancer:443 of wiki-vm > wiki-vm");
  }

  @Test
  void a_nat_gateway_is_also_shared_behind_a_network_firewall() {
    String firewall =
        """
        resource "aws_subnet" "wall" {}
        resource "aws_networkfirewall_firewall" "wall" {
          subnet_mapping { subnet_id = aws_subnet.wall.id }
        }
        resource "aws_route_table" "wall" {
          route {
            cidr_block     = "0.0.0.0/0"
            nat_gateway_id = aws_nat_gateway.out[0].id
          }
        }
        resource "aws_route_table_association" "wall" {
          subnet_id      = aws_subnet.wall.id
          route_table_id = aws_route_table.wall.id
        }
        """;
    String endpoint =
        "vpc_endpoint_id = one(one(one(aws_networkfirewall_firewall.wall.firewall_status).sync_states).attachment).endpoint_id";
    assertThat(terraform(gateways(1).replaceFirst("nat_gateway_id .*", endpoint) + firewall))
        .containsExactly(
            "nat: NAT gateway, orchestrator managed, members 1, zones 1, zone-names us-east-2a",
            "sync unknown nat");
  }

  @Test
  void workloads_wait_for_a_cluster_whose_nodes_are_in_one_zone() {
    String cluster =
        """
        resource "google_container_cluster" "apps" {
          location                 = "%s"
          remove_default_node_pool = true
        }
        resource "google_container_node_pool" "apps" {
          cluster    = google_container_cluster.apps.name
          node_count = %d
        }
        """;
    String workload =
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: site}
        spec: {template: {spec: {containers: [{name: site, image: acme/site}]}}}
        """;
    assertThat(
            Wirings.in(
                Map.of("main.tf", cluster.formatted("us-west1-b", 3), "site.yaml", workload)))
        .containsExactly(
            "apps-cluster: GKE cluster, orchestrator machines, members 3, zones 1, zone-names us-west1-b",
            "site waits apps-cluster");
    assertThat(terraform(cluster.formatted("us-west1", 1))).isEmpty();
    String second = "module \"other\" { source = \"terraform-aws-modules/eks/aws\" }";
    assertThat(
            Wirings.in(
                Map.of(
                    "main.tf", cluster.formatted("us-west1-b", 3) + second, "site.yaml", workload)))
        .containsExactly(
            "apps-cluster: GKE cluster, orchestrator machines, members 3, zones 1, zone-names us-west1-b");
  }

  @Test
  void a_cluster_with_a_node_group_in_each_zone_is_not_reported() {
    String cluster =
        SUBNETS
            + """
        resource "aws_eks_cluster" "apps" {}
        resource "aws_eks_node_group" "apps" {
          count        = %d
          cluster_name = aws_eks_cluster.apps.name
          subnet_ids   = [aws_subnet.inner[count.index].id]
          scaling_config {
            min_size = 2
            max_size = 2
          }
        }
        """;
    assertThat(terraform(cluster.formatted(1)))
        .containsExactly(
            "apps-cluster: EKS cluster, orchestrator machines, members 2, zones 1, zone-names us-east-2a");
    assertThat(terraform(cluster.formatted(2))).isEmpty();
    assertThat(terraform(cluster.formatted(1) + "resource \"aws_iam_role\" \"karpenter\" {}"))
        .isEmpty();
  }

  @Test
  void google_and_azure_have_entries_and_zonal_clusters() {
    assertThat(
            terraform(
                """
        resource "google_cloud_run_v2_service" "site" { name = "site" }
        resource "google_cloud_run_v2_service" "cart" { name = "cart" }
        data "google_iam_policy" "all" {
          binding { members = ["allUsers"] }
        }
        resource "google_cloud_run_v2_service_iam_policy" "site" {
          name        = google_cloud_run_v2_service.site.name
          policy_data = data.google_iam_policy.all.policy_data
        }
        resource "google_compute_region_network_endpoint_group" "cart" {
          cloud_run { service = google_cloud_run_v2_service.cart.name }
        }
        resource "google_compute_backend_service" "cart" {
          backend { group = google_compute_region_network_endpoint_group.cart.id }
        }
        resource "google_compute_url_map" "shop" {
          name            = "shop"
          default_service = google_compute_backend_service.cart.id
        }
        module "batch" {
          source   = "terraform-google-modules/kubernetes-engine/google"
          regional = false
          zones    = ["us-west1-a"]
        }
        resource "azurerm_kubernetes_cluster" "plain" {
          default_node_pool { node_count = 2 }
        }
        resource "azurerm_kubernetes_cluster" "spread" {
          default_node_pool { zones = ["1", "2"] }
        }
        """))
        .containsExactlyInAnyOrder(
            "PUBLIC site > site",
            "PUBLIC shop > cart",
            "batch-cluster: GKE cluster, orchestrator machines, zones 1, zone-names us-west1-a",
            "plain-cluster: AKS cluster, orchestrator machines, members 2, zones 1");
  }

  @Test
  void functions_have_routes_and_schedules() {
    assertThat(
            terraform(
                """
        resource "aws_lambda_function" "of" {
          for_each      = toset(["ask", "bill", "react"])
          function_name = each.key
        }
        resource "aws_apigatewayv2_integration" "ask" { integration_uri = aws_lambda_function.of["ask"].arn }
        resource "aws_apigatewayv2_route" "ask" {
          route_key = "GET /ask"
          target    = "integrations/${aws_apigatewayv2_integration.ask.id}"
        }
        resource "aws_cloudwatch_event_rule" "bill" { schedule_expression = "rate(1 day)" }
        resource "aws_cloudwatch_event_rule" "react" { event_pattern = "{}" }
        resource "aws_cloudwatch_event_target" "bill" {
          rule = aws_cloudwatch_event_rule.bill.name
          arn  = aws_lambda_function.of["bill"].arn
        }
        resource "aws_cloudwatch_event_target" "react" {
          rule = aws_cloudwatch_event_rule.react.name
          arn  = aws_lambda_function.of["react"].arn
        }
        """))
        .containsExactlyInAnyOrder("PUBLIC GET /ask > ask", "SCHEDULE bill > bill");
  }

  @Test
  void subnets_in_the_zone_of_one_variable_do_not_share_a_gateway_across_zones() {
    StringBuilder stack =
        new StringBuilder(
            """
        variable "a" {}
        variable "b" {}
        resource "aws_nat_gateway" "out" {}
        resource "aws_route_table" "all" {
          route {
            cidr_block     = "0.0.0.0/0"
            nat_gateway_id = aws_nat_gateway.out.id
          }
        }
        """);
    for (String name : List.of("a", "b")) {
      stack.append(
          """
          resource "aws_subnet" "NAME" { availability_zone = var.NAME }
          resource "aws_route_table_association" "NAME" {
            subnet_id      = aws_subnet.NAME.id
            route_table_id = aws_route_table.all.id
          }
          """
              .replace("NAME", name));
    }
    assertThat(terraform(stack.toString()))
        .containsExactly("nat: NAT gateway, orchestrator managed, members 1, zones 1");
    assertThat(terraform(stack.toString().replace("var.b", "var.a"))).isEmpty();
  }

  @Test
  void malformed_arguments_and_cycles_give_no_wiring() {
    assertThat(
            terraform(
                """
        resource "aws_api_gateway_resource" "a" { parent_id = aws_api_gateway_resource.a.id }
        resource "aws_api_gateway_integration" "a" { resource_id = aws_api_gateway_resource.a.id }
        resource "aws_lb_listener_rule" "a" { condition = 1 }
        resource "aws_route_table" "a" { route = "x" }
        resource "google_compute_url_map" "a" { path_matcher = [1] }
        resource "google_container_cluster" "a" {}
        """))
        .isEmpty();
  }
}
