package godmode.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import godmode.core.catalog.DeclarativeFix;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemedyParserTest {
  @Test
  void a_fix_must_say_whether_it_is_safe() {
    assertThatThrownBy(() -> parse("{fix: {a: 1}}")).hasMessage("'safety' is missing");
    assertThatThrownBy(() -> parse("{fix: {a: 1}, safety: needs-steps}"))
        .hasMessageContaining("'steps' is missing");
    assertThatThrownBy(() -> parse("{fix: {a: 1}, safety: safe, steps: Wait.}"))
        .hasMessageContaining("not safe");
    assertThatThrownBy(() -> parse("{safety: safe}")).hasMessageContaining("'remedy' is missing");
  }

  @Test
  void sentences_that_start_with_or_are_alternatives() throws IOException {
    assertThat(parse("{remedy: Do a. Do b. Or do c. Then d. Or do e., safety: safe}"))
        .isEqualTo(
            new DeclarativeFix(
                Map.of(),
                Map.of(),
                "Do a. Do b.",
                DeclarativeFix.Safety.SAFE,
                List.of(),
                List.of("Or do c. Then d.", "Or do e.")));
    assertThat(parse("{fix: {a: 1}, remedy: Or do c., safety: safe}").action()).isEmpty();
  }

  private static DeclarativeFix parse(String yaml) throws IOException {
    return new YamlSection("", CatalogYaml.read(yaml)).as(RemedyParser::remedy);
  }
}
