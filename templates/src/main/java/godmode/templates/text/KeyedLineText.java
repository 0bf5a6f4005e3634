package godmode.templates.text;

import godmode.core.judgment.report.ReportRequest;

/** A line of a prompt behind the key that selects it. */
public final class KeyedLineText {
  private KeyedLineText() {}

  public static String of(String key, String text, ReportRequest request) {
    WrappingTextBuilder line = WrappingTextBuilder.of(request);
    line.item("  " + key + " ", 5, text);
    return line.toString();
  }
}
