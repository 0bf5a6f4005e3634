package godmode.cli.grid;

import java.util.stream.IntStream;

/** The visible part of a list that scrolls; {@code to} is exclusive. */
record Window(int from, int to) {
  static Window around(int selected, int room, int count) {
    int size = Math.min(Math.max(1, room), count);
    int from = Math.max(0, Math.min(selected - size / 2, count - size));
    return new Window(from, from + size);
  }

  int size() {
    return to - from;
  }

  IntStream indexes() {
    return IntStream.range(from, to);
  }
}
