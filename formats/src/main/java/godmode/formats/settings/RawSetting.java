package godmode.formats.settings;

import godmode.core.fact.SourceLocation;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One setting of a server, as it is written.
 *
 * @param key name of the variable, key of the file, or option without its dashes
 * @param value as written; an expression that has no value in the repository stays as it is
 */
public record RawSetting(String key, String value, SourceLocation at) {
  private static final String UNSEEN = "?";

  /** What a shell, a template or a program fills in. */
  private static final Pattern EXPRESSION = Pattern.compile("\\$[{(A-Za-z_]|\\{\\{|\\{%|<%|%\\(|`");

  /** The usual variables for the name or address of a pod or a host. */
  private static final Pattern OWN_ADDRESS =
      Pattern.compile(
          "\\$[{(]?((MY|K8S)_)?(POD_?(NAME|IP|NAMESPACE)|NAMESPACE|HOSTNAME|hostname)\\b[})]?");

  /**
   * Marks a settings file that is not in the repository, so that omitted settings are unknown.
   *
   * @param what one clause
   */
  public static RawSetting unseen(String what, SourceLocation at) {
    return new RawSetting(UNSEEN, what, at);
  }

  /** Whether it stands for a file that is not in the repository. */
  public boolean isUnseen() {
    return key.equals(UNSEEN);
  }

  /** Whether its value is made elsewhere. */
  public boolean isExpression() {
    return EXPRESSION.matcher(value).find();
  }

  /** Whether more than the member's own name or address is filled in elsewhere. */
  public boolean hasUnknownParts() {
    return EXPRESSION.matcher(OWN_ADDRESS.matcher(value).replaceAll("")).find();
  }

  /** Whether it is spelled as a variable of the environment. */
  public boolean isVariable() {
    return key.equals(key.toUpperCase(Locale.ROOT));
  }
}
