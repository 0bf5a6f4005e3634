package godmode.formats.hcl;

import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the block syntax of server configurations: HCL 1 of Vault, Consul and Nomad, and the
 * similar syntax of NATS. Values are texts and may lack quotes, {@code =} may be a colon or
 * missing, and lines that a template engine would consume are skipped.
 */
public final class ServerConfigBlockParser {
  private final Cursor in;

  private ServerConfigBlockParser(Cursor in) {
    this.in = in;
  }

  /** The body of a file; empty if it is nested too deeply. */
  public static Body parse(SourceLocation start, String text) {
    try {
      return new ServerConfigBlockParser(new Cursor(start, text)).body(true);
    } catch (Cursor.SyntaxError e) {
      return Body.EMPTY;
    }
  }

  private Body body(boolean isFile) {
    List<Body.Attribute> attributes = new ArrayList<>();
    List<Body.Block> blocks = new ArrayList<>();
    for (in.skip(true); !in.atEnd() && (isFile || !in.take("}")); in.skip(true)) {
      if (in.seesName() || in.peek() == '"') {
        item(attributes, blocks);
      } else if (!in.take(",") && !in.take(";")) {
        in.offset = in.lineEnd();
      }
    }
    return new Body(attributes, blocks);
  }

  private void item(List<Body.Attribute> attributes, List<Body.Block> blocks) {
    SourceLocation at = in.place(in.offset);
    String name = in.peek() == '"' ? quoted() : key();
    in.skip(false);
    boolean assigned = in.take("=") || in.take(":");
    List<String> labels = new ArrayList<>();
    in.skip(false);
    int from = in.offset;
    for (; !assigned && in.peek() == '"'; in.skip(false)) {
      labels.add(quoted());
    }
    if (opensBlock()) {
      blocks.add(new Body.Block(name, labels, at, in.nested(() -> body(false))));
    } else if (!labels.isEmpty()) {
      attributes.add(new Body.Attribute(name, at, text(from, labels.get(0))));
    } else if (in.take("[")) {
      attributes.add(new Body.Attribute(name, at, list(from, name, blocks)));
    } else {
      attributes.add(new Body.Attribute(name, at, scalar()));
    }
  }

  private boolean opensBlock() {
    return !in.sees("{{") && !in.sees("{%") && in.take("{");
  }

  /** Objects in a list become blocks of the list's name. */
  private Expression list(int from, String name, List<Body.Block> blocks) {
    List<Expression> items = new ArrayList<>();
    for (in.skip(true); !in.atEnd() && !in.take("]") && !in.sees("}"); in.skip(true)) {
      SourceLocation at = in.place(in.offset);
      if (opensBlock()) {
        blocks.add(new Body.Block(name, List.of(), at, in.nested(() -> body(false))));
      } else if (!in.take(",") && !in.take(";")) {
        items.add(scalar());
      }
    }
    return new Expression.Tuple(in.since(from), items);
  }

  private Expression scalar() {
    int from = in.offset;
    if (in.peek() == '"' || in.peek() == '\'') {
      return text(from, quoted());
    }
    for (int open = 0; !in.atEnd() && in.peek() != '\n' && !in.sees(" #"); in.offset++) {
      char c = in.peek();
      if (open == 0 && ",;]}".indexOf(c) >= 0) {
        break;
      }
      open += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
    }
    return text(from, in.text.substring(from, in.offset).strip());
  }

  private Expression text(int from, String text) {
    Span span = in.since(from);
    return new Expression.Literal(span, Value.of(span, text).asLiteral());
  }

  private String key() {
    int from = in.offset;
    while (Cursor.isNamePart(in.peek()) || in.peek() == '.') {
      in.offset++;
    }
    return in.text.substring(from, in.offset);
  }

  /** Quotes inside of <code>{{ }}</code> belong to the template and do not end the text. */
  private String quoted() {
    char quote = in.peek();
    int from = ++in.offset;
    boolean inTemplate = false;
    while (!in.atEnd() && in.peek() != '\n' && (inTemplate || in.peek() != quote)) {
      inTemplate = in.sees("{{") || (inTemplate && !in.sees("}}"));
      in.offset += in.peek() == '\\' && in.peek(1) == quote ? 2 : 1;
    }
    String text = in.text.substring(from, in.offset);
    in.take(String.valueOf(quote));
    return text;
  }
}
