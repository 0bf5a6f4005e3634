package godmode.cli;

import godmode.engine.UserError;
import godmode.engine.files.ReportFile;
import godmode.templates.json.ErrorJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gives a program that asked for JSON a document even if the command ends without a result. */
final class JsonFallback {
  private static final String PREFIX = "godmode: ";

  private final PrintWriter out;
  private final PrintWriter err;
  private final StringWriter diagnostics = new StringWriter();
  private final boolean wantsOutput;

  /** The requested files as they were at the start. One that has changed since holds a result. */
  private final Map<String, String> versionsByFile = new LinkedHashMap<>();

  private boolean hasOutput;
  private boolean isFinished;

  JsonFallback(PrintWriter out, PrintWriter err, String... args) {
    this.out = out;
    this.err = err;
    List<String> formats = formatsIn(args);
    this.wantsOutput = formats.stream().anyMatch("json"::equalsIgnoreCase);
    formats.stream()
        .filter(it -> it.matches("(?i)json=.+"))
        .map(it -> it.substring("json=".length()))
        .forEach(file -> versionsByFile.put(file, version(file)));
  }

  /** Reads the raw arguments, because a usage error can stop the parser before the format. */
  private static List<String> formatsIn(String... args) {
    List<String> formats = new ArrayList<>();
    for (int index = 0; index < args.length && !args[index].equals("--"); index++) {
      if (args[index].startsWith("--format=")) {
        formats.add(args[index].substring("--format=".length()));
      } else if (index > 0 && args[index - 1].equals("--format")) {
        formats.add(args[index]);
      }
    }
    return formats;
  }

  private static String version(String file) {
    try {
      BasicFileAttributes attributes =
          Files.readAttributes(Path.of(file), BasicFileAttributes.class);
      return attributes.fileKey() + " " + attributes.lastModifiedTime();
    } catch (IOException | InvalidPathException e) {
      return "";
    }
  }

  boolean isRequested() {
    return wantsOutput || !versionsByFile.isEmpty();
  }

  PrintWriter out() {
    return wantsOutput ? writingTo(this::print, out) : out;
  }

  PrintWriter err() {
    return writingTo(
        text -> {
          diagnostics.append(text);
          err.print(text);
        },
        err);
  }

  /**
   * After Ctrl-C, the review goes on until the process ends, and must not add a second document.
   */
  private void print(String text) {
    synchronized (this) {
      if (isFinished) {
        return;
      }
      hasOutput = true;
    }
    // A full pipe blocks here, which must not keep Ctrl-C waiting for the lock.
    out.print(text);
  }

  /** Prints what standard error said as JSON, unless there is a document already. */
  synchronized void finish(int exitCode) {
    if (isFinished) {
      return;
    }
    isFinished = true;
    List<String> messages =
        Stream.of(diagnostics.toString().split("\\r?\\n", -1))
            // The progress line is overwritten after a carriage return.
            .map(line -> line.substring(line.lastIndexOf('\r') + 1))
            .filter(line -> line.startsWith(PREFIX))
            .map(line -> line.substring(PREFIX.length()))
            .toList();
    try {
      String document = ErrorJson.of(exitCode, messages);
      if (exitCode != ExitCode.OK.value()) {
        versionsByFile.forEach((file, before) -> writeUnlessChanged(file, before, document));
      }
      if (wantsOutput && !hasOutput) {
        out.print(document);
        out.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeUnlessChanged(String file, String before, String document) {
    try {
      // A pipe or a device does not show whether it has received a result.
      if (version(file).equals(before)
          && (before.isEmpty() || Files.isRegularFile(Path.of(file)))) {
        ReportFile.write(Path.of(file), document);
      }
    } catch (UserError | InvalidPathException e) {
      // The run has already failed and said why, often because of this very file.
    }
  }

  private static PrintWriter writingTo(Consumer<String> sink, PrintWriter target) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] text, int offset, int length) {
            sink.accept(new String(text, offset, length));
          }

          @Override
          public void flush() {
            target.flush();
          }

          @Override
          public void close() {
            target.close();
          }
        },
        /* autoFlush= */ true);
  }
}
