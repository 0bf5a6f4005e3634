package godmode.templates.html;

import java.util.HashMap;
import java.util.Map;

/** The element ids of what the diagram shows. Names from the repository are never used as ids. */
public final class NodeKeys {
  private final Map<String, String> keysByComponent = new HashMap<>();
  private final Map<String, String> keysByFunction = new HashMap<>();

  /**
   * A name on the page.
   *
   * @param key the element that it links to; empty if there is none
   */
  public record Named(String key, String name) {
    static Named text(String name) {
      return new Named("", name);
    }
  }

  /**
   * Gives a key to a component or to shared infrastructure, such as a NAT gateway; returns false if
   * it has one already.
   */
  boolean addComponent(String id) {
    return keysByComponent.putIfAbsent(id, nextKey()) == null;
  }

  /**
   * Gives a key to a function, which is an entry point such as {@code POST /orders}; returns false
   * if it has one already.
   */
  boolean addFunction(String name) {
    return keysByFunction.putIfAbsent(name, nextKey()) == null;
  }

  private String nextKey() {
    return "c" + (keysByComponent.size() + keysByFunction.size() + 1);
  }

  Named component(String id) {
    return new Named(keysByComponent.getOrDefault(id, ""), id);
  }

  Named function(String name) {
    return new Named(keysByFunction.getOrDefault(name, ""), name);
  }
}
