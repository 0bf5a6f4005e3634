package godmode.templates.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorJsonTest {
  @Test
  void the_document_follows_its_published_schema() throws IOException {
    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Files.readString(Path.of("../docs/schema/error.schema.json")));
    String document = ErrorJson.of(2, List.of("no such folder"));

    assertThat(schema.validate(document, InputFormat.JSON)).isEmpty();
    assertThat(schema.validate(document.replace("exitCode", "code"), InputFormat.JSON))
        .isNotEmpty();
  }
}
