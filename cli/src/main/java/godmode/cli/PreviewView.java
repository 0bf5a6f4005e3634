package godmode.cli;

import godmode.cli.screen.FullScreen;
import godmode.cli.screen.ScreenText;
import godmode.templates.page.PagePreview.Entry;
import godmode.templates.page.Section;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The scrolling text of the preview. It remembers which rows have been on the screen. */
final class PreviewView implements FullScreen.View {
  private static final String KEYS =
      "Up/Down  x strike  c correct  u restore  n does not apply  a add a risk or fix";

  /** The title, a rule, the message and the keys. */
  private static final int FIXED_ROWS = 4;

  private final Set<Words> seen = new HashSet<>();
  private List<Entry> entries = List.of();
  private List<Row> rows = List.of();
  private int selected;
  private int top;
  private int height = 1;
  private boolean followsSelection;
  private String message = "";

  /** What identifies a row after the lines around it have changed. */
  private record Words(Section.Kind section, String id, String text) {}

  /**
   * @param entry the index of its entry; a heading belongs to the one below it
   */
  private record Row(int entry, boolean isHeading, Words words) {}

  /** Replaces the entries, and keeps the cursor on its line if that still exists. */
  synchronized void update(List<Entry> newEntries, String newMessage) {
    Optional<Entry> before = selected();
    int oldIndex = selected;
    entries = newEntries;
    select(
        IntStream.range(0, entries.size())
            .boxed()
            .filter(
                i ->
                    before
                        .filter(
                            it ->
                                it.section() == entries.get(i).section()
                                    && it.id().equals(entries.get(i).id()))
                        .isPresent())
            .min(Comparator.comparingInt(i -> Math.abs(i - oldIndex)))
            .orElse(oldIndex));
    message = newMessage;
  }

  synchronized Optional<Entry> selected() {
    return entries.stream().skip(selected).findFirst();
  }

  synchronized void move(int steps) {
    select(selected + steps);
  }

  synchronized void select(int index) {
    selected = Math.max(0, Math.min(index, entries.size() - 1));
    followsSelection = true;
    message = "";
  }

  synchronized void turn(int screens) {
    scrollTo(top + screens * height);
  }

  /** Scrolls to the first row that has not been shown; false if there is none. */
  synchronized boolean showUnseen() {
    Optional<Row> next = unseen().findFirst();
    next.ifPresent(
        it -> {
          int row = rows.indexOf(it);
          int start = rowsOf(it.entry()).get(0);
          scrollTo(row - start < height / 2 ? start : row);
        });
    return next.isPresent();
  }

  synchronized long unseenLines() {
    return unseen().map(Row::entry).distinct().count();
  }

  @Override
  public synchronized List<String> lines(int columns, int screenRows) {
    rows = layOut(columns);
    height = Math.max(1, screenRows - FIXED_ROWS);
    if (followsSelection && !rows.isEmpty()) {
      List<Integer> selection = rowsOf(selected);
      top =
          Math.min(
              selection.get(0), Math.max(top, selection.get(selection.size() - 1) - height + 1));
    }
    top = Math.max(0, Math.min(top, rows.size() - height));
    List<String> lines = new ArrayList<>();
    for (Row row : rows.subList(top, Math.min(rows.size(), top + height))) {
      seen.add(row.words());
      String margin = row.entry() == selected ? "> " : "  ";
      lines.add((row.isHeading() ? "" : margin) + row.words().text());
    }
    lines.addAll(Collections.nCopies(height - lines.size(), ""));
    lines.add(0, "The page will say this");
    String next =
        unseenLines() == 0
            ? "Enter accepts the page"
            : "Enter shows more: " + unseenLines() + " of " + entries.size() + " lines not seen";
    lines.addAll(
        List.of(
            "-- " + next + " " + "-".repeat(Math.max(0, columns - next.length() - 5)),
            message,
            KEYS));
    return lines;
  }

  private void scrollTo(int row) {
    if (!rows.isEmpty()) {
      top = Math.max(0, Math.min(row, rows.size() - 1));
      select(rows.get(top).entry());
      followsSelection = false;
    }
  }

  private List<Integer> rowsOf(int entry) {
    return IntStream.range(0, rows.size())
        .filter(i -> rows.get(i).entry() == entry)
        .boxed()
        .toList();
  }

  private Stream<Row> unseen() {
    return rows.stream()
        .filter(
            it ->
                !it.isHeading()
                    && !entries.get(it.entry()).isStruck()
                    && !seen.contains(it.words()));
  }

  private List<Row> layOut(int columns) {
    List<Row> all = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (i == 0 || entries.get(i - 1).section() != entry.section()) {
        for (String text : List.of("", entry.section().title())) {
          all.add(new Row(i, true, new Words(entry.section(), "", text)));
        }
      }
      for (String text : wrapped("- ", entry, columns - 3)) {
        all.add(new Row(i, false, new Words(entry.section(), entry.id(), text)));
      }
    }
    return all;
  }

  /** An entry that hangs beside a label. The cells of a table's row are indented further. */
  static List<String> wrapped(String label, Entry entry, int columns) {
    String mark =
        switch (entry.state()) {
          case SHOWN -> "";
          case STRUCK -> "[struck] ";
          case STRUCK_BY_AGENT -> "[struck by an agent] ";
          case OUTDATED -> "[outdated correction, not on the page] ";
        };
    List<String> lines = new ArrayList<>();
    for (String part : (mark + entry.text()).split("\n", -1)) {
      String indent = " ".repeat(label.length() + (lines.isEmpty() ? 0 : 2));
      ScreenText.wrap(part, columns - indent.length())
          .forEach(it -> lines.add((lines.isEmpty() ? label : indent) + it));
    }
    return lines;
  }
}
