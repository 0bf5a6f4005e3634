package godmode.core.secret;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds secrets within a single line, by the preceding name or by their format. */
final class LineSecrets {
  private static final Pattern NAME = Pattern.compile("[\\w.-]++");

  /** Between a name and its value: {@code a=b}, {@code "a": "b"}, {@code <a>b}, {@code a => b}. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\\\?[\"']?]?\\s*+(?:=>|:=|:-|[:=>])\\s*+");

  /** Before a quoted value: {@code f("b")}, {@code "a", "b"}, {@code PASSWORD 'b'}. */
  private static final Pattern BEFORE_QUOTE =
      Pattern.compile(
          "(?:\\(\\s*+|[\"']?\\s*+,\\s*+(?:<<)?|\"\\s++value=|\\s++(?i:(?:with \\w+ )?by\\s++)?)(?=[\"'])");

  private static final Pattern AFTER_OPTION = Pattern.compile("[\"']?(?:\\s*+,\\s*+|\\s++)(?!-)");
  private static final Pattern LINE_START =
      Pattern.compile("\\s*+(?:- ++|#\\s*+|export |ENV |ARG |sentinel )?");

  /** The end of an unquoted value in the middle of a line. */
  private static final Pattern VALUE_END =
      Pattern.compile("\\s|[\"'](?![^\\s,;)\\]}])|</|[&;,][\\w.-]{1,40}=|[,;\\]}](?=\\s|$)");

  private static final Pattern PORT = Pattern.compile(":\\d{2,5}(?![\\w}])");
  private static final Pattern REFERENCE = Pattern.compile("\\{\\{|\\$+\\{[\\w.-]+}(?!\\w)");
  private static final Pattern LITERAL = Pattern.compile("\"([^\"]++)\"");

  /**
   * A pattern whose group 1 is a secret, and texts separated by | of which every match contains
   * one.
   */
  private record Form(String hint, Pattern pattern) {
    Form(String hint, String pattern) {
      this(hint, Pattern.compile(pattern));
    }
  }

  private static final String WORD = "([^\\s\"',\\]]++)";

  private static final List<Form> FORMS =
      List.of(
          new Form("@", "://([^\\s\"'<>@:/]{0,200}+(?::[^\\s\"'<>]{0,300})?)@"),
          new Form("@", "(?<![\\w.$/-])[\\w.$-]++:([^\\s\"':/@]++)@(?!sha\\d)"),
          new Form("@", "jdbc:oracle:\\w++:\\w++/([^\\s@]{1,200}+)@"),
          new Form("asic ", "\\bBasic\\s++(?![a-z]+\\b)" + WORD),
          new Form("earer ", "\\b[Bb]earer\\s++" + WORD),
          new Form("-u", "(?<![^\\s\"'])(?:-u|--user)[\\s=\"',]++[^\\s\"':]++:(?!\\d++\\b)" + WORD),
          new Form("-p", "\\b(?:mysql|mariadb)[^|;&]{0,200}?[\\s\"']-p[\"']?" + WORD),
          new Form(
              "-a", "\\b(?:redis|valkey|keydb)-cli\\b[^|;&]{0,200}?[\\s\"']-a[\\s\"',]++" + WORD),
          new Form(
              "-p|-P",
              "\\b(?:mongo(?:sh|dump|restore)?|cqlsh|sqlcmd|sshpass|login)[\\s\"',][^|;&]{0,200}?(?<=[\\s\"'])-[pP][\\s\"',]++"
                  + WORD),
          new Form("auth-pass", "\\bauth-pass\\s++\\S++\\s++" + WORD),
          new Form("user", "^\\s*+user\\s.{0,200}?\\s>" + WORD),
          new Form("_user", "\\badd_user\\s++\\S++\\s++" + WORD),
          new Form(
              "hook",
              "://(?:[\\w.-]{0,80}hook[\\w.-]{0,80}+|[^\\s\"'<>]{1,200}?/[\\w-]{0,20}hooks?\\w{0,4})/([^\\s\"'<>]{8,}+)"),
          new Form(
              "://",
              "://[^\\s\"'<>]{1,200}?[/=:]((?=[\\w-]{0,80}[A-Z])(?=[\\w-]{0,80}[a-z])(?=[\\w-]{0,80}\\d)[\\w-]{16,}+)"),
          new Form("://", "://[^\\s\"'<>]{1,300}?[?&](?:key|code)=([^\\s\"'<>&]++)"),
          new Form("IA", "((?:AKIA|ASIA)[0-9A-Z]{12,})"),
          new Form(
              "_|glpat-|xox|sk-|AIza|SG.|hvs.|hvb.|eyJ",
              "(?<![\\w-])((?:gh[a-z]_|github_pat_|glpat-|xox[a-z]-|[srp]k_(?:live|test)_|sk-(?=[\\w-]{20})|AIza|SG\\.|hv[sb]\\.|eyJ)[\\w.=-]{8,})"),
          new Form("-----BEGIN", "(-----BEGIN.*)"));

  private static final Substrings HINTS =
      new Substrings(FORMS.stream().map(form -> List.of(form.hint().split("\\|", -1))).toList());

  private static final int CODE_LENGTH_MIN = 32;
  private static final Pattern LONG_CODE =
      Pattern.compile(
          "(?<![A-Za-z0-9+=])(?<!sha256:|sha512:)[A-Za-z0-9+=]{" + CODE_LENGTH_MIN + ",}+");

  private LineSecrets() {}

  /** The characters of a line that are secret. */
  static BitSet in(String line) {
    BitSet hidden = new BitSet();
    Matcher name = NAME.matcher(line);
    boolean mayHaveName = SecretNames.mayOccurIn(line);
    for (int from = 0; mayHaveName && name.find(from); ) {
      from = name.end();
      if (SecretNames.isSecret(name.group())) {
        from = Math.max(from, hideValue(line, name.start(), name.end(), hidden));
      }
    }
    for (long hints = HINTS.in(line); hints != 0; hints &= hints - 1) {
      Pattern form = FORMS.get(Long.numberOfTrailingZeros(hints)).pattern();
      for (Matcher found = form.matcher(line); found.find(); ) {
        hide(line, found.start(1), found.end(1), hidden);
      }
    }
    boolean mayHaveCode = hasLongWord(line);
    for (Matcher code = LONG_CODE.matcher(line); mayHaveCode && code.find(); ) {
      if (code.group().chars().filter(Character::isDigit).count() > 2) {
        hidden.set(code.start(), code.end());
      }
    }
    return hidden;
  }

  private static boolean hasLongWord(String line) {
    int length = 0;
    for (int i = 0; i < line.length() && length < CODE_LENGTH_MIN; i++) {
      char c = line.charAt(i);
      length = c == ' ' || c == '.' || c == '/' || c == '-' ? 0 : length + 1;
    }
    return length == CODE_LENGTH_MIN;
  }

  /** Hides the value after a secret name, and returns where it ends. */
  private static int hideValue(String line, int nameStart, int nameEnd, BitSet hidden) {
    boolean first = endOf(LINE_START, line, 0) >= nameStart;
    boolean option = line.charAt(nameStart) == '-';
    int start = endOf(ASSIGNMENT, line, nameEnd);
    if (start < 0) {
      String last = line.substring(nameStart, nameEnd).replaceFirst(".*\\.", "");
      start = option || SecretNames.isSecret(last) ? endOf(BEFORE_QUOTE, line, nameEnd) : -1;
    }
    if (start < 0 && (option || (first && isDirective(line, nameEnd)))) {
      start = endOf(AFTER_OPTION, line, nameEnd);
    }
    if (start < 0 || start >= line.length() || line.startsWith("//", start)) {
      return nameEnd;
    }
    if (line.startsWith("\\\"", start)) {
      start++;
    }
    char quote = line.charAt(start);
    if ((quote == '{' || quote == '[') && !line.startsWith("{{", start)) {
      return SecretNames.isSection(line.substring(nameStart, nameEnd))
          ? nameEnd
          : hide(line, start + 1, closingBracket(line, start), hidden);
    }
    if (quote == '"' || quote == '\'') {
      return hide(line, start + 1, closingQuote(line, start), hidden);
    }
    if (line.startsWith(" = ", nameEnd) && line.endsWith(";")) { // an expression in code
      for (Matcher literal = LITERAL.matcher(line).region(start, line.length()); literal.find(); ) {
        hide(line, literal.start(1), literal.end(1), hidden);
      }
      return line.length();
    }
    if (endOf(PORT, line, nameEnd) > 0) {
      return nameEnd;
    }
    if (first && !option) {
      return hide(line, start, line.stripTrailing().length(), hidden);
    }
    if (endOf(REFERENCE, line, start) > 0) {
      return nameEnd;
    }
    Matcher end = VALUE_END.matcher(line);
    return hide(line, start, end.find(start) ? end.start() : line.length(), hidden);
  }

  /** {@code requirepass VALUE}, as opposed to a sentence that starts with such a word. */
  private static boolean isDirective(String line, int nameEnd) {
    return line.substring(nameEnd).strip().indexOf(' ') < 0;
  }

  private static int closingBracket(String line, int open) {
    int depth = 0;
    for (int i = open; i < line.length(); i++) {
      char c = line.charAt(i);
      depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
      if (depth == 0) {
        boolean textFollows =
            i + 1 < line.length() && Character.isLetterOrDigit(line.charAt(i + 1));
        return textFollows ? line.length() : i; // as in Spring's {cipher}SECRET
      }
    }
    return line.length();
  }

  private static int closingQuote(String line, int open) {
    for (int i = open + 1; i < line.length(); i++) {
      if (line.charAt(i) == line.charAt(open)) {
        boolean doubled = i + 1 < line.length() && line.charAt(i + 1) == line.charAt(open);
        boolean escaped = line.charAt(i - 1) == '\\' && line.charAt(open - 1) != '\\';
        if (!doubled && !escaped) {
          return i;
        }
        i += doubled && !escaped ? 1 : 0;
      }
    }
    return line.length();
  }

  /** Where a match that starts at an index ends; -1 if there is none. */
  private static int endOf(Pattern pattern, String line, int from) {
    Matcher matcher = pattern.matcher(line).region(from, line.length());
    return matcher.lookingAt() ? matcher.end() : -1;
  }

  private static int hide(String line, int start, int end, BitSet hidden) {
    if (start < end && !SecretNames.isHarmless(line.substring(start, end))) {
      hidden.set(start, end);
    }
    return end;
  }
}
