package godmode.handlers.trace;

import godmode.handlers.library.Libraries;
import godmode.handlers.tree.Expression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The arguments that hold for a call of a library, the nearest first, with their nested fields. */
public final class Arguments {
  private static final int NESTING_MAX = 5;
  private static final int SIZE_MAX = 600;

  /** Each argument and field, under the folded ends of its path. */
  private final Map<String, Binding> nearestByKey = new HashMap<>();

  private final Set<Value> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private int size;
  private boolean hasUnknownOptions;

  private Arguments() {}

  public static Arguments of(List<Binding> bindings) {
    Arguments arguments = new Arguments();
    arguments.addAll(bindings, List.of(), 0);
    return arguments;
  }

  /** Those of one call, and what was set on its result. */
  public static Arguments ofCall(LibraryObject call) {
    Arguments arguments = new Arguments();
    arguments.addObject(call, List.of(), 0);
    return arguments;
  }

  /** Those of a call and of all calls that made the value on which it is called. */
  public static Arguments ofChain(LibraryObject call) {
    Arguments arguments = new Arguments();
    call.chain().forEach(link -> arguments.addObject(link, List.of(), 0));
    return arguments;
  }

  /** Whether an argument holds further options. */
  static boolean isOptions(Binding argument) {
    return argument.name().startsWith("*") || argument.name().equals(Expression.Argument.SPREAD);
  }

  /** A name without case and separators. */
  public static String fold(String name) {
    StringBuilder folded = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char character = name.charAt(i);
      switch (character) {
        case '.', '_', ':', '*', '-' -> {}
        default -> folded.append(Character.toLowerCase(character));
      }
    }
    return folded.toString();
  }

  /** The nearest argument of a name. */
  public Optional<Binding> find(String name) {
    return Optional.ofNullable(nearestByKey.get(fold(name)));
  }

  /** Whether options are given whose names are not known, so that no default can be assumed. */
  public boolean hasUnknownOptions() {
    return hasUnknownOptions;
  }

  private void addObject(LibraryObject object, List<String> path, int nesting) {
    if (visited.add(object)) {
      addAll(object.configured(), path, nesting);
      addAll(object.arguments(), path, nesting);
      if (!object.rule().sets().isEmpty()) {
        addAll(LibraryCalls.bindings(object.rule().sets(), Binding.NOWHERE), path, nesting);
      }
    }
  }

  private void addAll(List<Binding> bindings, List<String> path, int nesting) {
    if (bindings.isEmpty() || nesting > NESTING_MAX || size > SIZE_MAX) {
      return;
    }
    List<List<String>> keys = new ArrayList<>(bindings.size());
    for (Binding binding : bindings) {
      List<String> ownKeys = keys(path, binding.name());
      keys.add(ownKeys);
      if (!binding.isPositional()) {
        size++;
        ownKeys.forEach(key -> nearestByKey.putIfAbsent(key, binding));
      }
    }
    for (int i = 0; i < bindings.size(); i++) {
      if (!Libraries.words().matches("payloads", bindings.get(i).name())) {
        addNested(bindings.get(i), keys.get(i), nesting + 1);
      }
    }
  }

  private void addNested(Binding binding, List<String> path, int nesting) {
    Value value = binding.value();
    if (value instanceof Fields fields) {
      if (visited.add(fields)) {
        addAll(
            fields.entries().stream()
                .map(it -> it.isPositional() && isOptions(binding) ? it.named("*") : it)
                .toList(),
            path,
            nesting);
      }
    } else if (value instanceof LibraryObject object) {
      object.chain().stream()
          .filter(it -> !it.isConstant())
          .forEach(it -> addObject(it, path, nesting));
      hasUnknownOptions |=
          isOptions(binding) && object.origin() == LibraryObject.Origin.DECLARATION;
    } else if (isOptions(binding)
        && !(value instanceof Value.Text)
        && !(value instanceof Closure)) {
      hasUnknownOptions = true;
    }
  }

  /** A name with dots is a path if code has set it as one, and so each of its ends is a key. */
  private static List<String> keys(List<String> path, String name) {
    if (name.isEmpty()) {
      return path;
    }
    List<String> keys = new ArrayList<>();
    for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
      keys.add(fold(name.substring(dot + 1)));
    }
    String own = fold(name);
    keys.add(own);
    path.forEach(outer -> keys.add(outer + own));
    return keys;
  }
}
