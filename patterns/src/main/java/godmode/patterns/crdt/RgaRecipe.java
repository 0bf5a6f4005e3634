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
        .in(Flavour.JAVA, "ReplicatedGrowableArray.java", "ReplicatedGrowableArrayTest.java")
        .in(Flavour.PYTHON, "rga.py", "test_rga.py")
        .in(Flavour.GO, "rga.go", "rga_test.go")
        .without("leave a tombstone", "an insertion next to a removed element is lost")
        .without("remember what was removed", "an old message restores a removed key")
        .without(
            "tell insertions of one time apart", "one side of a partition loses its insertions")
        .without("stamp above what was seen", "an insertion appears at the wrong position")
        .without("the latest stands first", "an insertion appears at the wrong position")
        .without("collect what all have removed", "the insertions of a slow replica are lost")
        .after("data.*.conflicts.strategy", "crdt");
  }
}
