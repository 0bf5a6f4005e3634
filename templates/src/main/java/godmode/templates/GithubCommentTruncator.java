package godmode.templates;

import java.util.ArrayDeque;
import java.util.Deque;

/** Cuts a Markdown comment to the length that GitHub accepts: 65,536 characters. */
public final class GithubCommentTruncator {
  private static final int CHARACTERS_MAX = 65_536;

  /** Room for what follows the cut. */
  private static final int RESERVE = 500;

  private static final String DETAILS_START = "<details>";
  private static final String DETAILS_END = "</details>";
  private static final String FENCE = "```";

  private GithubCommentTruncator() {}

  /** The text, or as many of its lines as fit, with a note about the rest. */
  public static String truncate(String text) {
    if (text.length() <= CHARACTERS_MAX) {
      return text;
    }
    StringBuilder kept = new StringBuilder();
    Deque<String> pendingClosers = new ArrayDeque<>();
    for (String line : text.split("\n", -1)) {
      if (kept.length() + line.length() + 1 > CHARACTERS_MAX - RESERVE) {
        break;
      }
      kept.append(line).append('\n');
      trackOpenBlocks(line, pendingClosers);
    }
    // An open code fence or <details> would swallow the note.
    pendingClosers.forEach(closer -> kept.append(closer).append('\n'));
    return kept
        + "\n"
        + "**The rest is cut: GitHub accepts 65,536 characters in a comment.** The log of the job,"
        + " `--format json` and `--format html` have every finding.\n";
  }

  /** Tracks the constructs that are still open after a line, innermost first. */
  private static void trackOpenBlocks(String line, Deque<String> pendingClosers) {
    if (line.startsWith(FENCE)) {
      // The same fence both opens and closes a code block.
      if (FENCE.equals(pendingClosers.peek())) {
        pendingClosers.pop();
      } else {
        pendingClosers.push(FENCE);
      }
    }
    if (line.contains(DETAILS_START)) {
      pendingClosers.push(DETAILS_END);
    }
    if (line.contains(DETAILS_END) && DETAILS_END.equals(pendingClosers.peek())) {
      pendingClosers.pop();
    }
  }
}
