package godmode.detectors.app.modules;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModulesThatStartServersTest {
  private static List<String> startable(MemorySnapshot snapshot) {
    return Modules.of(ParsedRepository.of(snapshot)).startable().stream()
        .map(Module::folder)
        .toList();
  }

  @Test
  void code_that_opens_a_port_makes_a_module_an_application() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("fines/requirements.txt", "fastapi\n")
            .with("fines/app/main.py", "app = FastAPI()\n")
            .with("loans/package.json", "{}")
            .with("loans/index.js", "app.listen(port)\n")
            .with("stock/go.mod", "module stock\n")
            .with("stock/cmd/main.go", "package main\nfunc main() { net.Listen(a, b) }\n")
            .with("kit/go.mod", "module kit\n")
            .with("kit/serve.go", "package kit\nfunc Serve() { net.Listen(a, b) }\n")
            .with("plugin/requirements.txt", "flask\n")
            .with("plugin/examples/app.py", "app = Flask(__name__)\n");

    assertThat(startable(snapshot)).containsExactly("fines", "loans", "stock");
  }

  @Test
  void a_module_that_an_image_may_run_is_not_a_separate_application() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("docker/a.Dockerfile", "FROM python\nCOPY fines /app\n")
            .with("fines/requirements.txt", "fastapi\n")
            .with("fines/main.py", "app = FastAPI()\n");

    assertThat(startable(snapshot)).isEmpty();
  }
}
