package godmode.detectors.app.modules;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import org.junit.jupiter.api.Test;

class DeployedModuleSettingsTest {
  private static ParsedRepository units(String compose) {
    return ParsedRepository.of(
        new MemorySnapshot()
            .with("compose.yml", compose)
            .with("loans-service/Dockerfile", "FROM python\n")
            .with("loans-service/requirements.txt", "flask\n"));
  }

  @Test
  void an_image_may_leave_out_the_word_service() {
    ParsedRepository repository = units("services: {loans: {image: lib/loans}}");

    assertThat(DeployedModuleSettings.of(repository, Modules.of(repository)).moduleOf("loans"))
        .contains("path:loans-service");
  }

  @Test
  void a_module_deployed_under_its_own_name_does_not_match_a_shorter_image_name() {
    ParsedRepository repository =
        units("services: {loans: {image: lib/loans}, loans-service: {image: lib/a}}");

    assertThat(DeployedModuleSettings.of(repository, Modules.of(repository)).moduleOf("loans"))
        .isEmpty();
  }

  @Test
  void a_dockerfile_below_its_context_builds_the_module_that_it_lies_in() {
    ParsedRepository repository =
        units(
            "services: {desk: {environment: {A: b},"
                + " build: {context: ., dockerfile: loans-service/Dockerfile}}}");

    assertThat(
            DeployedModuleSettings.of(repository, Modules.of(repository))
                .variables("path:loans-service"))
        .containsExactly("A");
  }
}
