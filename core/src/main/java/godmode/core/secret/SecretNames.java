package godmode.core.secret;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes the names of keys, options and variables whose values are secret. */
final class SecretNames {
  private static final int LENGTH_MAX = 200;

  /** A cheap filter: every secret name contains one of these. */
  private static final Substrings STEMS =
      new Substrings(
          List.of(
              List.of(
                  "pass",
                  "pw",
                  "secret",
                  "token",
                  "cred",
                  "key",
                  "auth",
                  "cookie",
                  "hook",
                  "salt",
                  "pin",
                  "jwt",
                  "encrypt",
                  "sig",
                  "dsn",
                  "identified",
                  "pat")));

  /** Matches a name in lower case, with its words separated by spaces. */
  private static final Pattern SECRET =
      Pattern.compile(
          "passw|passphrase|passcode|requirepass|masterauth|secret|credential|webhook|token\\b"
              + "|\\b(pass|pwd?|salt|pin|creds?|pat|authorization)\\b|\\b(db|admin|root|user|store|key)p(ass|wd)\\b"
              + "|\\b(api|access|private|account|licen[sc]e|signing|encryption|master|auth|app|shared"
              + "|gossip|client|session|subscription|hmac|aes|crypto|root|replica set|ssh|unseal) ?keys?\\b"
              + "|\\b(cookie|auth|jwt|encrypt|sig|signature|sentry dsn|identified)$");

  /** The last word of a setting that is about a secret but is not one. */
  private static final Pattern ABOUT =
      Pattern.compile(
          "\\b(file|path|dir|names?|ref|existing.*|ttl|timeout|interval|enabled?|required|type|mode"
              + "|length|count|size|policy|method|store|service|server|host|port|endpoint|provider"
              + "|class|header|encoder|encryption|algorithm|user|username|seconds|ms|expiration)$"
              + "|^(proxy|fastcgi|uwsgi|grpc|scgi) pass$|\\b(fencing|initial) token$|^existing secret"
              + "|(?<!hook )\\bur[il]$");

  private static final Pattern WORD_BREAK =
      Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])|^(?:-D|-E)");

  private static final Pattern HARMLESS =
      Pattern.compile(
          "(?i:true|false|yes|no|on|off|none|null)|\\d{0,3}|[|>][-+]?|[{\\[]|\\*+"
              + "|\\$+\\{[\\w.-]+}|\\$+\\(\\w+\\)|\\$+[A-Z_]+|\\{\\{[^\"'{}]*}}");

  private SecretNames() {}

  /** False if no part of a text is a secret name. */
  static boolean mayOccurIn(String text) {
    return STEMS.in(text.toLowerCase(Locale.ROOT)) != 0;
  }

  static boolean isSecret(String name) {
    if (name.length() > LENGTH_MAX || !mayOccurIn(name)) {
      return false;
    }
    String words = WORD_BREAK.matcher(name).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    return SECRET.matcher(words).find() && !ABOUT.matcher(words).find();
  }

  /** Whether a secret name, if it has nested keys, usually groups ordinary settings too. */
  static boolean isSection(String name) {
    return name.matches("(?i).*(auth|jwt|webhooks?)");
  }

  /** Whether a value holds no secret even under a secret name: a switch or a reference. */
  static boolean isHarmless(String value) {
    return value.length() <= LENGTH_MAX && HARMLESS.matcher(value).matches();
  }

  /** Whether a word is unlikely to be anything but a password or an identifier in camel case. */
  static boolean looksRandom(String word) {
    return word.length() >= 8
        && word.chars().anyMatch(Character::isLowerCase)
        && word.chars().anyMatch(Character::isUpperCase)
        && word.chars().skip(1).anyMatch(c -> Character.isUpperCase(c) || Character.isDigit(c))
        && word.chars().noneMatch(c -> Character.isWhitespace(c) || c == '.');
  }
}
