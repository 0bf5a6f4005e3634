package godmode.templates.html;

import freemarker.core.CommonMarkupOutputFormat;
import freemarker.core.CommonTemplateMarkupOutputModel;
import freemarker.template.utility.StringUtil;
import godmode.templates.UntrustedTextEscaper;
import java.io.IOException;
import java.io.Writer;

/**
 * The FreeMarker output format for HTML. It escapes every value for both text and quoted
 * attributes, and makes control and bidirectional characters visible.
 */
final class HtmlOutputFormat extends CommonMarkupOutputFormat<HtmlOutputFormat.Piece> {
  static final HtmlOutputFormat FORMAT = new HtmlOutputFormat();

  private HtmlOutputFormat() {}

  @Override
  public String getName() {
    return "HTML of untrusted text";
  }

  @Override
  public String getMimeType() {
    return "text/html";
  }

  @Override
  public void output(String text, Writer out) throws IOException {
    out.write(escapePlainText(text));
  }

  @Override
  public String escapePlainText(String text) {
    return StringUtil.XHTMLEnc(UntrustedTextEscaper.line(text));
  }

  @Override
  public boolean isLegacyBuiltInBypassed(String builtIn) {
    return false;
  }

  @Override
  protected Piece newTemplateMarkupOutputModel(String text, String markup) {
    return new Piece(text, markup);
  }

  /** A piece of HTML inside a template. */
  static final class Piece extends CommonTemplateMarkupOutputModel<Piece> {
    private Piece(String text, String markup) {
      super(text, markup);
    }

    @Override
    public HtmlOutputFormat getOutputFormat() {
      return FORMAT;
    }
  }
}
