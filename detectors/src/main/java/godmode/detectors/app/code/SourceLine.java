package godmode.detectors.app.code;

import godmode.core.fact.SourceLocation;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of source code in any language.
 *
 * @param number counted from 1
 * @param source the whole file
 * @param lines the lines of that file
 */
record SourceLine(String path, int number, String source, List<String> lines) {
  /** Calls of common HTTP clients, up to the opening parenthesis. */
  private static final String CLIENT =
      "\\b(?:fetch|ofetch|axios(?:\\.\\w+)?|got(?:\\.\\w+)?|superagent\\.\\w+|needle\\.\\w+"
          + "|requests\\.\\w+|httpx\\.\\w+|urlopen|HTTParty\\.\\w+|Faraday\\.\\w+|RestClient\\.\\w+"
          + "|file_get_contents|reqwest::get|HTTPoison\\.\\w+"
          + "|(?:\\w*[hH]ttp\\w*|\\w*[cC]lient|session)\\.(?:[gG]et|[pP]ost|[pP]ut|[pP]atch|[dD]elete"
          + "|[hH]ead|[rR]equest)\\w*|NewRequest(?:WithContext)?)(?:<[^()<>]*>)?\\(";

  private static final Pattern BEFORE = Pattern.compile(CLIENT + "[^()]*$");

  private static final Pattern ASSIGNED =
      Pattern.compile(
          "^\\s*(?:(?:export|public|private|static|readonly|final|const|let|var|val)\\s+)*"
              + "(?:(?:this|self)\\.|@|\\$)?([A-Za-z_]\\w*)\\s*(?::\\s*\\w+\\s*)?:?=[^=>].*");

  String text() {
    return lines.get(number - 1);
  }

  /** The place of a column that is counted from 0. */
  SourceLocation at(int start) {
    return new SourceLocation(path, number, start + 1);
  }

  /** Whether an HTTP client gets the address at this column, directly or through a variable. */
  boolean calls(int start) {
    if (BEFORE.matcher(text().substring(0, start)).find()) {
      return true;
    }
    Matcher variable = ASSIGNED.matcher(text());
    return variable.matches()
        && Pattern.compile(CLIENT + "[^()\\n]{0,200}\\b" + variable.group(1) + "\\b")
            .matcher(source)
            .find();
  }
}
