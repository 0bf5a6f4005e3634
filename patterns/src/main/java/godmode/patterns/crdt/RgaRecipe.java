package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RgaRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT, "rga", "a replicated sequence, such as a text, with concurrent edits")
        .withFiles(Flavour.JAVA, "ReplicatedGrowableArray.java", "ReplicatedGrowableArrayTest.java")
        .withFiles(Flavour.PYTHON, "rga.py", "test_rga.py")
        .withFiles(Flavour.GO, "rga.go", "rga_test.go")
        .withMechanism("leave a tombstone", "an insertion next to a removed element is lost")
        .withMechanism("remember what was removed", "an old message restores a removed key")
        .withMechanism(
            "tell insertions of one time apart", "one side of a partition loses its insertions")
        .withMechanism("stamp above what was seen", "an insertion appears at the wrong position")
        .withMechanism("the latest stands first", "an insertion appears at the wrong position")
        .withMechanism("collect what all have removed", "the insertions of a slow replica are lost")
        .selectedBy("data.*.conflicts.strategy", "crdt");
  }
}
