package godmode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DottedProjectNamesTest {
  @Test
  void a_project_and_the_image_with_its_hyphenated_name_are_one_service(@TempDir Path folder)
      throws IOException {
    Shop shop =
        new Shop(folder)
            .with(
                "compose.yaml",
                """
                services:
                  order-worker-consumer: {image: "acme/order-worker-consumer:1"}
                  stock-worker-consumer: {image: "acme/stock-worker-consumer:1"}
                """);
    for (String project : List.of("Order.Worker.Consumer", "Stock.Worker.Consumer")) {
      shop.with(
          "src/" + project + "/" + project + ".csproj",
          "<Project Sdk=\"Microsoft.NET.Sdk.Worker\"></Project>");
    }

    assertThat(shop.session().review().shownDesign().services()).hasSize(2);
  }
}
