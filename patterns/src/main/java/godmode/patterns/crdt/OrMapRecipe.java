package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class OrMapRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT, "or-map", "a replicated map of mergeable values, with removable keys")
        .withFiles(Flavour.JAVA, "ObservedRemoveMap.java", "ObservedRemoveMapTest.java")
        .withFiles(Flavour.PYTHON, "or_map.py", "test_or_map.py")
        .withFiles(Flavour.GO, "or_map.go", "or_map_test.go")
        .withMechanism("merge concurrent updates", "one side of a partition loses its writes")
        .withMechanism("remember what was removed", "an old message restores a removed key")
        .withMechanism("keep what was not seen", "a removal deletes concurrent additions")
        .selectedBy("data.*.conflicts.strategy", "crdt");
  }
}
