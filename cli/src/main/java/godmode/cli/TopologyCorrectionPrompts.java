package godmode.cli;

import godmode.core.catalog.Technology;
import godmode.core.report.ReportRequest;
import godmode.core.requirement.ReviewedStore;
import godmode.engine.StoreProductNames;
import godmode.engine.TopologyCorrectionEditor;
import godmode.templates.text.QuestionText;
import godmode.templates.text.StoreOverviewText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows the detected stores, and lets the user add, remove, merge and correct them. */
final class TopologyCorrectionPrompts {
  private static final String HELP =
      "Is this map right? Enter accepts it. To change it, type add, remove, merge or correct.";

  private final TopologyCorrectionEditor map;
  private final Prompt prompt;
  private final ReportRequest page;
  private final Consumer<String> out;

  TopologyCorrectionPrompts(
      TopologyCorrectionEditor map, Prompt prompt, ReportRequest page, Consumer<String> out) {
    this.map = map;
    this.prompt = prompt;
    this.page = page;
    this.out = out;
  }

  /** A command in the middle of a correction, which drops that correction. */
  private static final class Canceled extends Exception {
    private static final long serialVersionUID = 1L;
  }

  /** Returns whether the interview goes on. */
  boolean confirm() {
    show();
    while (true) {
      Prompt.Input heard = prompt.line("  > ", "");
      if (heard.command().isPresent()) {
        switch (heard.command().get()) {
          case ENOUGH -> {
            return false;
          }
          case LEAVE, NOT_KNOWN -> {
            return true;
          }
          case BACK -> say("This is the first screen.");
          case EXPLAIN ->
              say(
                  "Questions and documents are based on this map. Corrections are stored under 'map' in the design record and apply to every later review.");
        }
      } else if (heard.text().matches("(?i)|y|yes|ok")) {
        return true;
      } else {
        change(new ArrayDeque<>(List.of(heard.text().replace(" into ", " ").split("\\s+", -1))));
      }
    }
  }

  private void show() {
    out.accept(StoreOverviewText.of(map.review(), page) + "\n");
    say(HELP);
  }

  private void say(String text) {
    out.accept(QuestionText.plain(text, page));
  }

  /**
   * @param words the command, and the names that were typed behind it
   */
  private void change(Deque<String> words) {
    try {
      switch (words.remove().toLowerCase(Locale.ROOT)) {
        case "add", "a" -> add(words.isEmpty() ? name() : words.remove());
        case "remove", "r" ->
            record(store(words, "Remove which store?").id(), Map.of("ignore", "true"));
        case "merge", "m" -> merge(words);
        case "correct", "c" -> describe(store(words, "Correct which store?"));
        default -> {
          say(HELP);
          return;
        }
      }
    } catch (Canceled e) {
      say("Nothing was changed.");
    }
    out.accept("\n");
    show();
  }

  private String line(String question) throws Canceled {
    say(question);
    Prompt.Input heard = prompt.line("  > ", "");
    if (heard.command().isPresent()) {
      throw new Canceled();
    }
    if (prompt.marks()) {
      say("> " + heard.text());
    }
    return heard.text();
  }

  private String name() throws Canceled {
    return required("What is the store called?");
  }

  private String required(String question) throws Canceled {
    String text = line(question);
    if (text.isEmpty()) {
      throw new Canceled();
    }
    return text;
  }

  private ReviewedStore store(Deque<String> words, String question) throws Canceled {
    while (true) {
      String name = words.isEmpty() ? required(question) : words.remove();
      Optional<ReviewedStore> store = map.store(name);
      if (store.isPresent()) {
        return store.get();
      }
      words.clear();
      say("The map has no store '" + name + "'. Enter cancels.");
    }
  }

  private void merge(Deque<String> words) throws Canceled {
    String name = store(words, "Which entry is only another name of a store?").id();
    String kept = store(words, "Merge " + name + " into which store?").id();
    if (kept.equals(name)) {
      throw new Canceled();
    }
    record(name, Map.of("same-as", kept));
  }

  private void add(String name) throws Canceled {
    Optional<ReviewedStore> present = map.store(name);
    if (present.isPresent()) {
      describe(present.get());
      return;
    }
    if (!name.matches(NewDesignPrompts.NAME)) {
      say("'" + name + "' is not a valid name; use letters, digits, dots, - and _.");
      throw new Canceled();
    }
    if (map.isRemoved(name)) {
      map.record(name, Map.of("ignore", "false"));
      return;
    }
    Map<String, String> fields = new LinkedHashMap<>();
    ask(name, "technology", "Which product is it?", "", fields);
    if (fields.isEmpty()) {
      throw new Canceled();
    }
    details(name, "", "", fields);
  }

  private void describe(ReviewedStore store) throws Canceled {
    Map<String, String> fields = new LinkedHashMap<>();
    ask(
        store.id(),
        "technology",
        "Which product is it?",
        store.cluster().technology().map(Technology::id).orElse(""),
        fields);
    details(
        store.id(),
        store.analysis().members().value().map(Object::toString).orElse(""),
        String.join(", ", store.users()),
        fields);
  }

  private void details(String name, String members, String users, Map<String, String> fields)
      throws Canceled {
    ask(name, "members", "How many members does it have?", members, fields);
    ask(
        name,
        "storage",
        "Where is its data? Type network (volume), node (local disk), container or memory. Enter skips this.",
        "",
        fields);
    ask(
        name,
        "used-by",
        "Which services use it? Separate them with commas, or type none.",
        users,
        fields);
    if (fields.isEmpty()) {
      throw new Canceled();
    }
    record(name, fields);
  }

  /** Adds the answer to the fields, unless it is what the map shows already. */
  private void ask(
      String name, String field, String question, String current, Map<String, String> fields)
      throws Canceled {
    while (true) {
      String text = line(question + (current.isEmpty() ? "" : " [" + current + "]"));
      String value = field.equals("technology") && !text.isEmpty() ? product(text) : text;
      if (value.isEmpty() || value.equals(current)) {
        return;
      }
      Optional<String> problem = map.problem(name, field, value);
      if (problem.isEmpty()) {
        fields.put(field, value);
        return;
      }
      say(problem.get());
    }
  }

  private String product(String name) {
    Optional<String> id = StoreProductNames.find(name).map(Technology::id);
    if (id.isEmpty()) {
      say("godmode does not know '" + name + "', so it cannot tell how the store replicates.");
    }
    return id.orElse(name);
  }

  private void record(String name, Map<String, String> fields) throws Canceled {
    Map<String, String> all = new LinkedHashMap<>(fields);
    ask(name, "because", "Why? One line, or Enter to skip.", "", all);
    map.record(name, all);
  }
}
