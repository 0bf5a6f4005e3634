package godmode.handlers.syntax;

import org.treesitter.TSNode;
import org.treesitter.TSParser;

/**
 * The binding's native functions, which only a subclass of its parser may call. Passing a node to
 * native code costs more than the work on it, and the methods of {@link TSNode} pass it twice,
 * first to test it for null. The nodes of a cursor are never null.
 */
final class NativeCalls extends TSParser {
  private NativeCalls() {}

  static int symbol(TSNode node) {
    return ts_node_symbol(node);
  }

  static int startByte(TSNode node) {
    return ts_node_start_byte(node);
  }

  static int endByte(TSNode node) {
    return ts_node_end_byte(node);
  }
}
