package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class LwwMapRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT, "lww-map", "a replicated map in which the last write to each key wins")
        .withFiles(Flavour.JAVA, "LastWriterWinsMap.java", "LastWriterWinsMapTest.java")
        .withFiles(Flavour.PYTHON, "lww_map.py", "test_lww_map.py")
        .withFiles(Flavour.GO, "lww_map.go", "lww_map_test.go")
        .withMechanism("stamp above what was seen", "a slow clock restores overwritten values")
        .withMechanism("break ties alike everywhere", "replicas never converge")
        .withMechanism("remember what was removed", "an old message restores a removed key")
        .selectedBy("data.*.conflicts.strategy", "last-writer-wins");
  }
}
