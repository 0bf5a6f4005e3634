package godmode.patterns.clock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class VersionVectorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CLOCK, "version-vector", "detects concurrent writes and keeps them as siblings")
        .withAliases("version-vectors")
        .withFiles(Flavour.JAVA, "VersionedValue.java", "VersionedValueTest.java")
        .withFiles(Flavour.PYTHON, "version_vector.py", "test_version_vector.py")
        .withFiles(Flavour.GO, "version_vector.go", "version_vector_test.go")
        .withMechanism("keep what the writer had not read", "one of two concurrent writes is lost")
        .withMechanism(
            "replace what the writer had read", "overwritten values are returned forever")
        .withMechanism("know what was replaced", "an old message restores an overwritten value")
        .selectedBy("data.*.conflicts.strategy", "version-vectors");
  }
}
