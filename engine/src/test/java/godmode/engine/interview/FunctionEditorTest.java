package godmode.engine.interview;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.engine.Shop;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which routes a typed text names. */
class FunctionEditorTest {
  @TempDir private Path folder;

  @Test
  void a_part_of_a_path_must_end_with_a_whole_segment() throws IOException {
    Shop shop =
        new Shop(folder)
            .with("compose.yaml", "services:\n  web: {build: ./web, ports: ['80:80']}\n")
            .with("web/Dockerfile", "FROM python:3.12\n")
            .with("web/requirements.txt", "flask\n")
            .with(
                "web/app.py",
                """
                from flask import Flask
                app = Flask(__name__)

                @app.post("/api/upload_index")
                def index():
                    return "ok"

                @app.post("/api/people/new")
                def create():
                    return "ok"
                """);
    FunctionEditor editor = new FunctionEditor(shop.session(), () -> {});

    assertThat(editor.matching("/api/upload")).isEmpty();
    assertThat(editor.matching("/upload_index")).containsExactly("POST /api/upload_index");
    assertThat(editor.matching("upload")).containsExactly("POST /api/upload_index");
    assertThat(editor.matching("/api/people")).containsExactly("POST /api/people/new");
    assertThat(editor.matching("/api/")).hasSize(2);
  }
}
