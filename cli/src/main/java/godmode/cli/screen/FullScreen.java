package godmode.cli.screen;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.spi.TerminalExt;
import org.jline.utils.InfoCmp.Capability;

/**
 * Takes over the terminal until it is closed. Ctrl-C throws JLine's {@code UserInterruptException}.
 */
public final class FullScreen implements AutoCloseable {
  private static final Size DEFAULT_SIZE = Size.of(80, 24);

  /** How long a key that was already typed may take to be read. */
  private static final int TYPED_KEY_MILLIS = 30;

  private final Terminal terminal;
  private final Attributes originalAttributes;
  private final Terminal.SignalHandler originalResizeHandler;

  /** Draws the current view again when the terminal is resized. */
  private Runnable repaint = () -> {};

  /**
   * Plain lines for a size; what does not fit is cut off. A resize calls it from another thread.
   */
  public interface View {
    List<String> lines(int columns, int rows);
  }

  public FullScreen(Terminal terminal) {
    this.terminal = terminal;
    originalAttributes = terminal.enterRawMode();
    Attributes raw = new Attributes(terminal.getAttributes());
    // Ctrl-C must arrive as a key, so that the terminal is restored.
    raw.setLocalFlag(Attributes.LocalFlag.ISIG, false);
    terminal.setAttributes(raw);
    terminal.puts(Capability.enter_ca_mode);
    originalResizeHandler = terminal.handle(Terminal.Signal.WINCH, signal -> onResize());
  }

  /** Whether the terminal has a second screen, which leaves the earlier output intact. */
  public static boolean fits(Terminal terminal) {
    return Stream.of(Capability.enter_ca_mode, Capability.cursor_address, Capability.clr_eol)
        .allMatch(it -> terminal.getStringCapability(it) != null);
  }

  public Size size() {
    Size size = terminal.getSize();
    return size.getColumns() > 0 && size.getRows() > 0 ? size : DEFAULT_SIZE;
  }

  public void show(View view) {
    paint(() -> draw(view, size()));
  }

  /**
   * Replaces the last row until the next view is drawn, because an edit takes seconds in a large
   * system.
   */
  public synchronized void showBusy() {
    Size size = size();
    drawRow(size.getRows() - 1, "Reviewing...", size);
    terminal.flush();
  }

  /**
   * Drops the keys that a person typed before this screen appeared, and so meant for something
   * else. The keys of a virtual terminal are a script, and stay.
   */
  public void dropTypedKeys() {
    boolean isReal = terminal instanceof TerminalExt it && it.getSystemStream() != null;
    try {
      while (isReal && terminal.reader().peek(TYPED_KEY_MILLIS) >= 0) {
        nextKey();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Shows the view, and waits for a key. */
  public Key read(View view) {
    show(view);
    return nextKey();
  }

  /** Lets the person edit a text in the last row, below the view; empty if they cancel. */
  public Optional<String> line(View view, String label, String initialText) {
    EditedLine line = new EditedLine(initialText, "");
    while (true) {
      EditedLine shown = line;
      paint(() -> drawWithLine(view, label, shown));
      Key key = nextKey();
      if (key.equals(Key.Control.ENTER)) {
        showBusy();
        return Optional.of(line.text().strip());
      }
      if (key.equals(Key.Control.ESCAPE) || key.equals(Key.Control.LEAVE)) {
        return Optional.empty();
      }
      line = line.press(key);
    }
  }

  private Key nextKey() {
    try {
      return KeyReader.read(terminal.reader());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized void onResize() {
    paint(repaint);
  }

  private synchronized void paint(Runnable drawing) {
    repaint = drawing;
    drawing.run();
    terminal.flush();
  }

  private void draw(View view, Size size) {
    List<String> lines = view.lines(size.getColumns(), size.getRows());
    terminal.puts(Capability.cursor_invisible);
    for (int row = 0; row < size.getRows(); row++) {
      drawRow(row, row < lines.size() ? lines.get(row) : "", size);
    }
  }

  private void drawWithLine(View view, String label, EditedLine line) {
    Size size = size();
    int lastRow = size.getRows() - 1;
    draw(view, Size.of(size.getColumns(), lastRow));
    String beforeCursor = ScreenText.end(label + line.before(), size.getColumns() - 2);
    drawRow(lastRow, beforeCursor + line.after(), size);
    terminal.puts(Capability.cursor_address, lastRow, ScreenText.width(beforeCursor));
    terminal.puts(Capability.cursor_normal);
  }

  private void drawRow(int row, String text, Size size) {
    terminal.puts(Capability.cursor_address, row, 0);
    terminal.puts(Capability.clr_eol);
    terminal.writer().print(ScreenText.fit(text, size.getColumns()).stripTrailing());
  }

  @Override
  public synchronized void close() {
    repaint = () -> {};
    terminal.handle(Terminal.Signal.WINCH, originalResizeHandler);
    terminal.puts(Capability.cursor_normal);
    terminal.puts(Capability.exit_ca_mode);
    terminal.flush();
    terminal.setAttributes(originalAttributes);
  }
}
