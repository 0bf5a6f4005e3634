package godmode.cli.grid;

import godmode.cli.screen.FullScreen;
import godmode.cli.screen.Key;
import godmode.cli.screen.ScreenText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** A list to choose from, which typing narrows down. */
record Picker(
    String question,
    List<String> items,
    boolean takesSeveral,
    String filter,
    int cursor,
    List<String> marked) {
  /** Empty if the person cancels. */
  static <T> Optional<T> one(
      FullScreen screen, String question, List<T> items, Function<T, String> label) {
    List<String> labels = items.stream().map(label).toList();
    return new Picker(question, labels, false, "", 0, List.of())
        .ask(screen).stream().findFirst().map(it -> items.get(labels.indexOf(it)));
  }

  static <T> List<T> several(
      FullScreen screen, String question, List<T> items, Function<T, String> label) {
    List<String> labels = items.stream().map(label).toList();
    return new Picker(question, labels, true, "", 0, List.of())
        .ask(screen).stream().map(it -> items.get(labels.indexOf(it))).toList();
  }

  private List<String> ask(FullScreen screen) {
    Picker picker = this;
    while (true) {
      Key key = screen.read(picker::lines);
      if (key.equals(Key.Control.ESCAPE) || key.equals(Key.Control.LEAVE)) {
        return List.of();
      }
      List<String> chosen = picker.marked.isEmpty() ? picker.selected() : picker.marked;
      if (key.equals(Key.Control.ENTER) && !chosen.isEmpty()) {
        screen.showBusy();
        return chosen;
      }
      picker = picker.press(key, screen.size().getRows() / 2);
    }
  }

  private List<String> matches() {
    String part = filter.toLowerCase(Locale.ROOT);
    return items.stream()
        .filter(it -> it.toLowerCase(Locale.ROOT).contains(part))
        .sorted(Comparator.comparing(it -> !it.toLowerCase(Locale.ROOT).startsWith(part)))
        .toList();
  }

  private List<String> selected() {
    return matches().stream().skip(cursor).limit(1).toList();
  }

  private Picker press(Key key, int pageRows) {
    if (key instanceof Key.Typed typed) {
      return key.is('*') && takesSeveral
          ? toggled(matches())
          : filtered(filter + Character.toString(typed.codePoint()));
    }
    return switch ((Key.Control) key) {
      case UP -> moved(-1);
      case DOWN -> moved(1);
      case PAGE_UP -> moved(-pageRows);
      case PAGE_DOWN -> moved(pageRows);
      case TAB -> (takesSeveral ? toggled(selected()) : this).moved(1);
      case BACKSPACE -> filtered(filter.replaceFirst(".$", ""));
      case CLEAR -> filtered("");
      default -> this;
    };
  }

  private Picker filtered(String text) {
    return new Picker(question, items, takesSeveral, text, 0, marked);
  }

  private Picker moved(int steps) {
    return new Picker(
        question,
        items,
        takesSeveral,
        filter,
        Math.max(0, Math.min(cursor + steps, matches().size() - 1)),
        marked);
  }

  private Picker toggled(List<String> some) {
    boolean marks = !marked.containsAll(some);
    return new Picker(
        question,
        items,
        takesSeveral,
        filter,
        cursor,
        items.stream().filter(it -> some.contains(it) ? marks : marked.contains(it)).toList());
  }

  private List<String> lines(int width, int height) {
    List<String> matches = matches();
    List<String> lines =
        new ArrayList<>(
            List.of(
                question,
                "Type to search. "
                    + (takesSeveral ? "Tab marks one, and * all matches. " : "")
                    + "Enter chooses; Esc cancels.",
                filter.isEmpty() && !takesSeveral
                    ? ""
                    : "Search: "
                        + filter
                        + "_  ("
                        + matches.size()
                        + " found"
                        + (takesSeveral ? ", " + marked.size() + " marked)" : ")")));
    Window.around(cursor, height - lines.size(), matches.size())
        .indexes()
        .forEach(
            it -> {
              String prefix =
                  (it == cursor ? "> " : "  ")
                      + (!takesSeveral ? "" : marked.contains(matches.get(it)) ? "[x] " : "[ ] ");
              lines.add(prefix + ScreenText.fitName(matches.get(it), width - prefix.length()));
            });
    return lines;
  }
}
