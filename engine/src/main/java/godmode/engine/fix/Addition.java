package godmode.engine.fix;

import godmode.core.fact.SourceLocation;
import godmode.formats.edit.YamlSource;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An edit that adds, moves or removes lines of one file.
 *
 * @param at the place that it works from; places further up stay valid
 * @param cautions what a person must know because of how the edit is made
 */
record Addition(SourceLocation at, UnaryOperator<String> edit, List<Caution> cautions) {

  /** A step for the running system. */
  record Caution(String step, boolean needsDecision) {}

  Addition(SourceLocation at, UnaryOperator<String> edit) {
    this(at, edit, List.of());
  }

  /** An edit of the YAML document at a place. */
  static Addition ofYaml(SourceLocation at, UnaryOperator<YamlSource> edit) {
    return new Addition(at, text -> edit.apply(YamlSource.at(text, at)).text());
  }

  /** This edit, and then one of the same document. */
  Addition then(UnaryOperator<YamlSource> next) {
    return new Addition(at, text -> ofYaml(at, next).edit.apply(edit.apply(text)), cautions);
  }

  Addition withStep(String step) {
    return with(new Caution(step, false));
  }

  Addition withDecision(String step) {
    return with(new Caution(step, true));
  }

  private Addition with(Caution caution) {
    return new Addition(at, edit, Stream.concat(cautions.stream(), Stream.of(caution)).toList());
  }
}
