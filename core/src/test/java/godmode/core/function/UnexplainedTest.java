package godmode.core.function;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.design.DeclaredFunction;
import godmode.core.design.DeclaredNeeds;
import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.design.FunctionPromise;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.DetectedWiring;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Wiring;
import godmode.core.fact.Facts;
import godmode.core.vocabulary.EdgeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnexplainedTest {
  private static final List<String> SHOP =
      List.of("orders: POST /orders > db1", "orders: GET /help", "stock: GET /items > db2");

  /** The behavior of a route of orders, which has the address of stock. */
  private static FunctionBehavior behaviorOf(String route, Wiring.Need... further) {
    DeclaredFunction declared =
        new DeclaredFunction(
            "f", List.of(route), FunctionPromise.NONE, DeclaredNeeds.NONE, Facts.none("f"));
    Design shop = Deployments.of(SHOP, List.of(declared));
    List<DetectedWiring> wiring = new ArrayList<>(shop.wiring());
    for (Wiring.Need need : further) {
      wiring.add(new DetectedWiring(need, List.of(Environment.DEFAULT), Optional.empty()));
    }
    DependencyLink address =
        new DependencyLink("orders", "stock", ConnectionKind.CALL, "http", Facts.none("link"));
    return FunctionBehavior.allOf(
            new Design(
                shop.id(),
                shop.environment(),
                shop.classification(),
                shop.clusters(),
                shop.services(),
                shop.channels(),
                shop.guards(),
                shop.operations(),
                List.of(address),
                shop.flows(),
                shop.facts(),
                shop.installations(),
                wiring,
                shop.functions(),
                List.of()))
        .get(0);
  }

  @Test
  void an_address_that_no_handler_explains_is_an_unclear_dependency() {
    FunctionBehavior behavior = behaviorOf("GET /help");

    assertThat(behavior.needs()).extracting(ComponentNeed::component).containsExactly("orders");
    assertThat(behavior.unclear()).containsExactlyInAnyOrder("stock", "db2");
  }

  @Test
  void an_unfollowed_call_may_use_the_unexplained_address_and_rules_out_no_store() {
    FunctionBehavior behavior =
        behaviorOf("GET /help", Wiring.Need.unfollowed("orders", "GET /help", "", ""));

    assertThat(behavior.need("stock").map(ComponentNeed::certain)).contains(false);
    assertThat(behavior.need("db1")).isEmpty();
    assertThat(behavior.unclear()).contains("db1");
  }

  @Test
  void a_database_call_without_a_known_address_rules_out_no_database() {
    Wiring.Need query =
        new Wiring.Need("orders", "GET /help", "technology:database", "", EdgeType.WAITS, "");

    assertThat(behaviorOf("GET /help", query).unclear()).contains("db1", "db2");
  }
}
