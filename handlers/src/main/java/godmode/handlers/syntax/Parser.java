package godmode.handlers.syntax;

import godmode.handlers.tree.FileTree;
import godmode.handlers.tree.Language;
import java.nio.charset.StandardCharsets;

/** Parses one source file. Thread-safe. */
public final class Parser {
  private Parser() {}

  /**
   * The tree of a file whose extension belongs to a {@link Language}.
   *
   * @throws UnparsableSourceException if the file is invalid or beyond a limit, or if its grammar
   *     cannot be loaded
   */
  public static FileTree parse(String path, String text) {
    return parse(path, text, false);
  }

  /**
   * Like {@link #parse(String, String)}, at less cost if most functions of the file are never read.
   */
  public static FileTree parseLazily(String path, String text) {
    return parse(path, text, true);
  }

  /**
   * Parses a file.
   *
   * @param defersBodies whether the body of a function is translated only when it is first read
   */
  private static FileTree parse(String path, String text, boolean defersBodies) {
    Language language = Language.of(path).orElseThrow();
    // The grammar lacks this form of TypeScript 5, and the plain form exports the same types.
    String parsableText =
        language == Language.JAVASCRIPT ? text.replace("export type *", "export      *") : text;
    byte[] source = parsableText.getBytes(StandardCharsets.UTF_8);
    SourceLimits.check(language, source);
    Grammar grammar = Grammar.named(grammarName(language, path));
    try (NativeTree tree = new NativeTree(grammar, source, defersBodies)) {
      return switch (language) {
        case PYTHON -> PythonTranslator.translate(path, tree.root());
        case JAVASCRIPT -> JavaScriptTranslator.translate(path, tree.root());
        case GO -> GoTranslator.translate(path, tree.root());
        case CSHARP -> CsharpTranslator.translate(path, tree.root());
      };
    } catch (StackOverflowError e) {
      // The line at which the stack overflowed is unknown, so the first is cited.
      throw SourceLimits.tooDeep(1);
    }
  }

  private static String grammarName(Language language, String path) {
    return switch (language) {
      case PYTHON -> "python";
      case GO -> "go";
      case CSHARP -> "c-sharp";
      case JAVASCRIPT ->
          path.endsWith("tsx") ? "tsx" : path.endsWith("ts") ? "typescript" : "javascript";
    };
  }
}
