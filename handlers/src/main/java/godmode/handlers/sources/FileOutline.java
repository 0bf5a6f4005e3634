package godmode.handlers.sources;

import godmode.core.evidence.SourceFile;
import godmode.detectors.app.imports.ImportLines;
import godmode.handlers.tree.Language;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a scan of a file's lines shows. It only decides which files are parsed, so it may list too
 * much.
 *
 * @param imports the modules as written; for Python's {@code from a import b}, also {@code a.b}
 * @param isProgram whether a process may start here
 */
record FileOutline(List<String> imports, boolean isProgram, boolean isGenerated) {
  private static final int LINE_LENGTH_MAX = 2_000;
  private static final int HEADER_LENGTH = 1_500;
  private static final int MINIFIED_LINE_LENGTH = 500;
  private static final Pattern GENERATED_NAME =
      Pattern.compile(
          "(?:_pb2(?:_grpc)?\\.py|_pb\\.[jt]s|\\.pb(?:\\.\\w+)?\\.go|[.-](?:min|bundle)\\.[cm]?js"
              + "|\\.d\\.[cm]?ts|\\.(?:g|g\\.i|[Dd]esigner|generated)\\.cs)$");
  private static final Pattern GENERATED_HEADER =
      Pattern.compile(
          "(?m)^[ \\t]*(?://|#|/?\\*)[^\\n]{0,200}?"
              + "(?:[Gg]enerated[^\\n]{0,200}DO NOT EDIT|<auto-?generated|@generated)");
  private static final Pattern PROGRAM_NAME =
      Pattern.compile(
          "(?:main|__main__|app|server|wsgi|asgi|manage|worker)\\.(?:py|[cm]?[jt]s)"
              + "|(?:Program|Startup)\\.cs");

  static FileOutline of(Language language, SourceFile file) {
    return GENERATED_NAME.matcher(file.name()).find()
        ? new FileOutline(List.of(), false, true)
        : file.parse(FileOutline.class, text -> scan(language, file, text));
  }

  private static FileOutline scan(Language language, SourceFile file, String text) {
    String name = file.name();
    boolean isMinified = language == Language.JAVASCRIPT && isMinified(text);
    // Wire's output makes the application's objects, and its input is left out of the build.
    boolean isWiring = name.equals("wire_gen.go");
    boolean isWireInput =
        language == Language.GO
            && (text.contains("build wireinject\n") || text.contains("build wireinject\r"));
    if (isMinified || isWireInput || (!isWiring && hasGeneratedHeader(text))) {
      return new FileOutline(List.of(), false, true);
    }
    List<String> imports =
        ImportLines.of(file).stream().map(ImportLines.Import::module).distinct().toList();
    boolean hasEntry =
        switch (language) {
          case PYTHON -> text.contains("__main__");
          case JAVASCRIPT -> text.contains(".listen(");
          case GO -> text.contains("\nfunc main(");
          case CSHARP -> text.contains(" Main(");
        };
    return new FileOutline(imports, hasEntry || PROGRAM_NAME.matcher(name).matches(), false);
  }

  private static boolean hasGeneratedHeader(String text) {
    String header = text.substring(0, Math.min(text.length(), HEADER_LENGTH));
    // The pattern is slow, and few files have this word.
    return header.contains("enerated") && GENERATED_HEADER.matcher(header).find();
  }

  private static boolean isMinified(String text) {
    int shortLines = 0;
    int start = 0;
    while (start < text.length()) {
      int lineBreak = text.indexOf('\n', start);
      int end = lineBreak < 0 ? text.length() : lineBreak;
      shortLines += end - start < LINE_LENGTH_MAX ? 1 : 0;
      start = end + 1;
    }
    return text.length() / (shortLines + 1) > MINIFIED_LINE_LENGTH;
  }
}
