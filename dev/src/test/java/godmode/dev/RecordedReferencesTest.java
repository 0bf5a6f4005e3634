package godmode.dev;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.analysis.transition.Revision;
import godmode.core.analysis.transition.Transition;
import godmode.core.analysis.transition.Transitions;
import godmode.core.judgment.review.Review;
import godmode.engine.Engine;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares godmode with the plans that {@link TofuReferences} has recorded. */
@Tag("slow")
class RecordedReferencesTest {
  private static final Path FOLDER = Path.of("replacements");
  private static final Engine ENGINE = Engine.bundled();

  @TempDir Path work;

  @Test
  void godmode_and_opentofu_agree_on_replacements_through_references() throws IOException {
    List<String> answers = new ArrayList<>();
    for (ReferenceCase example : ReferenceCase.in(FOLDER)) {
      Transitions result =
          Transitions.between(revision(example.before()), revision(example.after()));
      List<Transition> ofStore =
          result.found().stream()
              .filter(it -> it.message().matches(".* replaces \\S+\\.store\\b.*"))
              .toList();
      String answer = !ofStore.isEmpty() ? "replaced" : result.isEmpty() ? "kept" : "check this";
      answers.add(example.name() + "\t" + answer);
    }

    // The answer to a case with a question mark depends on a value that the files do not show.
    assertThat(answers)
        .containsExactlyElementsOf(
            Files.readAllLines(FOLDER.resolve("references.tsv")).stream()
                .skip(1)
                .map(it -> it.replaceFirst("\\?\t.*", "?\tcheck this"))
                .toList());
  }

  private Revision revision(Map<String, String> files) throws IOException {
    Path root = Files.createTempDirectory(work, "revision").resolve("shop");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.createDirectories(root.resolve(file.getKey()).getParent());
      Files.writeString(root.resolve(file.getKey()), file.getValue());
    }
    Review review =
        new Session(ENGINE, SessionRequest.of(List.of(root), Clock.systemUTC())).review();
    return Revision.of(review.designs(), review.topology());
  }
}
