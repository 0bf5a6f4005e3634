package godmode.cli;

import godmode.core.function.UserFunction;
import godmode.core.vocabulary.SharedPhrases;
import godmode.engine.FunctionEditor;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lets the user rename, drop, merge and add the functions on the map. */
final class FunctionPrompts {
  private static final int ENTRY_POINTS_SHOWN = 12;

  private final FunctionEditor editor;
  private final CorrectionDialog dialog;

  FunctionPrompts(FunctionEditor editor, CorrectionDialog dialog) {
    this.editor = editor;
    this.dialog = dialog;
  }

  /** The function with this number on the map, or with this name. */
  Optional<UserFunction> find(String text) {
    List<UserFunction> all = editor.functions();
    return IntStream.range(0, all.size())
        .filter(
            i -> text.equals(Integer.toString(i + 1)) || text.equalsIgnoreCase(all.get(i).name()))
        .mapToObj(all::get)
        .findFirst();
  }

  private UserFunction function(String typed, String question) throws CorrectionDialog.Canceled {
    String text = typed.isEmpty() ? dialog.required(question) : typed;
    while (find(text).isEmpty()) {
      dialog.say("The map has no function '" + text + "'. Type its number. Enter cancels.");
      text = dialog.required(question);
    }
    return find(text).orElseThrow();
  }

  private String newName(String typed, String question) throws CorrectionDialog.Canceled {
    String name = typed.isEmpty() ? dialog.required(question) : typed;
    while (editor.problem(name).isPresent()) {
      dialog.say(editor.problem(name).orElseThrow() + " Enter cancels.");
      name = dialog.required(question);
    }
    return name;
  }

  /**
   * @param typed {@code 2 place an order}, {@code orders to place an order}, or less
   */
  void rename(String typed) throws CorrectionDialog.Canceled {
    String[] parts = typed.split(typed.matches("\\d+ .*") ? " (to )?" : " to ", 2);
    UserFunction function = function(parts[0], "Rename which function?");
    editor.rename(
        function,
        newName(
            parts.length > 1 ? parts[1].strip() : "",
            "What do users call '" + function.name() + "'?"));
  }

  void drop(String typed) throws CorrectionDialog.Canceled {
    UserFunction function = function(typed, "Drop which function?");
    if (editor.functions().size() == 1) {
      dialog.say("The last function cannot be dropped. Rename it, or add another one first.");
      throw new CorrectionDialog.Canceled();
    }
    editor.drop(function);
  }

  void merge(UserFunction function, String typed) throws CorrectionDialog.Canceled {
    UserFunction into = function(typed, "Merge '" + function.name() + "' into which function?");
    if (into.name().equals(function.name())) {
      throw new CorrectionDialog.Canceled();
    }
    editor.merge(function, into);
  }

  void add(String typed) throws CorrectionDialog.Canceled {
    String name = newName(typed, "What do users do? For example: place an order");
    List<String> free = editor.uncovered();
    if (!free.isEmpty()) {
      dialog.say("In no function yet: " + SharedPhrases.some(free, ENTRY_POINTS_SHOWN));
    }
    while (true) {
      List<String> texts =
          Stream.of(
                  dialog
                      .required(
                          "Which routes, listeners or services do that? Separate them with commas; a part of a name is enough.")
                      .split(",", -1))
              .map(String::strip)
              .toList();
      Optional<String> unknown =
          texts.stream().filter(it -> editor.matching(it).isEmpty()).findFirst();
      if (unknown.isEmpty()) {
        editor.add(
            name, texts.stream().flatMap(it -> editor.matching(it).stream()).distinct().toList());
        return;
      }
      dialog.say(
          "No entry point of this deployment matches '" + unknown.get() + "'. Enter cancels.");
    }
  }
}
