package godmode.detectors.app.address;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds hosts in the value of a setting: addresses, connection strings and lists of them. */
public final class AddressParser {
  private static final Pattern URL =
      Pattern.compile(
          "^(?:(?:jdbc|r2dbc|tcp|zipkin):)?([A-Za-z][A-Za-z0-9+.:-]*?):(?:thin:)?(?://|@)/{0,2}"
              + "([^/?#;\\s]+)(\\S*).*$");

  /** The path of a URL; of {@code /DB:key=value;} only the name. */
  private static final Pattern PATH =
      Pattern.compile("^[/:](?:[^?#;\\s]*/)?([^/?#;:=\\s]+)(?:[?#;:].*)?$");

  /** The database as a property, as in SQL Server URLs. */
  private static final Pattern PROPERTY =
      Pattern.compile("(?i)[;?&:](?:database(?:name)?|initial ?catalog|dbname)=([^;&\\s]+)");

  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9](?:[A-Za-z0-9_-]*[A-Za-z0-9])?(?:\\.[A-Za-z0-9][A-Za-z0-9_-]*)*");
  private static final Pattern PORT = Pattern.compile("\\d{2,5}");

  /**
   * Key-value connection strings: {@code Server=db,1433;Database=shop}, {@code host=db port=5432}.
   */
  private static final Pattern SERVER =
      Pattern.compile(
          "(?i)(?:^|[;\\s])(?:server|host|data source)\\s*=\\s*(?:tcp:)?([\\w.-]+)(?:[,:](\\d+))?");

  /** Keys that distinguish a connection string from other key-value text. */
  private static final Pattern LOGIN =
      Pattern.compile(
          "(?i)(?:^|[;\\s])(?:database|initial catalog|dbname|user(?: ?id|name)?|uid)\\s*=");

  private static final Pattern PAIRED_PORT = Pattern.compile("(?i)(?:^|[;\\s])port\\s*=\\s*(\\d+)");

  private static final Pattern PAIRED_DATABASE =
      Pattern.compile("(?i)(?:^|[;\\s])(?:database|initial catalog|dbname)\\s*=\\s*([\\w.-]+)");

  /** The format of Go's MySQL driver: {@code user:password@tcp(db:3306)/shop}. */
  private static final Pattern GO_MYSQL = Pattern.compile("\\S*@tcp\\(([^)]+)\\)/([\\w-]*)\\S*");

  /** Options after the hosts, as in .NET Redis clients: {@code ,ssl=false}. */
  private static final Pattern OPTIONS = Pattern.compile("(?<=:\\d{2,5}),\\s*\\w+=.*");

  /** If a key ends in one of these, its value is an address even if it is a single word. */
  private static final Set<String> ADDRESS_WORDS =
      Set.of(
          "addr",
          "address",
          "addresses",
          "broker",
          "brokers",
          "connect",
          "endpoint",
          "endpoints",
          "host",
          "hostname",
          "hosts",
          "nodes",
          "seeds",
          "server",
          "servers",
          "service",
          "uri",
          "uris",
          "url",
          "urls");

  private static final Pattern LINK =
      Pattern.compile(
          "(?i)cors|origins|(allow(ed)?|trusted).?origin|redirect|callback.?ur[il]"
              + "|swagger|springdoc"
              + "|(^|[._])(client|front.?end).?(url|app)$");

  private static final Pattern WORD_BREAK = Pattern.compile("[-_.]|(?<=[a-z0-9])(?=[A-Z])");
  private static final Pattern LIST_BREAK = Pattern.compile("[,;\\s]+");
  private static final Pattern URL_BREAK = Pattern.compile("[,\\s]+(?=[A-Za-z][A-Za-z0-9+.-]*://)");
  private static final Pattern AFTER_PORT = Pattern.compile("[:/].*$");
  private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");

  /** A placeholder of a shell or a template, without others inside it. */
  private static final Pattern EXPRESSION = Pattern.compile("\\$\\{[^{}]*}|\\$?\\{\\{[^{}]*}}");

  /** Stands for an expression, so that its characters are not taken for those of the address. */
  private static final String GAP = "\0";

  /** The user and the password of a URL, and of a connection string. */
  private static final Pattern CREDENTIALS =
      Pattern.compile(
          "(?i)(?<=://)[^/?#@\\s]*(?=@)|^[^/@\\s]*(?=@tcp\\()"
              + "|(?<=[;?&\\s]|^)(?:password|pwd|user(?: ?id|name)?|uid)=[^;&\\s]*");

  private AddressParser() {}

  /** Whether a key names a link for browsers, which the application does not call. */
  public static boolean isLinkName(String key) {
    return LINK.matcher(key).find();
  }

  /** Whether a key names an address. */
  public static boolean isAddressName(String key) {
    String[] words = WORD_BREAK.split(key, -1);
    return ADDRESS_WORDS.contains(words[words.length - 1].toLowerCase(Locale.ROOT))
        || String.join("", words).toLowerCase(Locale.ROOT).contains("connectionstring");
  }

  /**
   * The hosts of a value, in order; none if it has an unresolved expression outside its
   * credentials.
   */
  public static List<Address> in(String value) {
    String written = value.strip();
    if (written.isEmpty() || written.length() > 2000) {
      return List.of();
    }
    String text = withoutUnknownCredentials(written);
    if (text.contains(GAP) || text.contains("${") || text.contains("{{")) {
      return List.of();
    }
    if (text.contains("://") || text.startsWith("jdbc:")) {
      return urls(text);
    }
    Optional<Address> server = connectionString(text);
    if (server.isPresent()) {
      return List.of(server.get());
    }
    List<Address> found = new ArrayList<>();
    for (String item : LIST_BREAK.split(OPTIONS.matcher(text).replaceFirst(""), -1)) {
      Optional<Address> address = hostAndPort("", item, "");
      if (address.isEmpty()) {
        return List.of(); // a word that is not a host means that the text is prose
      }
      found.add(address.get());
    }
    return found;
  }

  private static String withoutUnknownCredentials(String text) {
    if (!text.contains("{")) {
      return text;
    }
    return CREDENTIALS
        .matcher(EXPRESSION.matcher(text).replaceAll(GAP))
        .replaceAll(found -> Matcher.quoteReplacement(found.group().replace(GAP, "")));
  }

  /** The server of a connection string that is not a URL. */
  private static Optional<Address> connectionString(String text) {
    Matcher go = GO_MYSQL.matcher(text);
    if (text.contains("@tcp(") && go.matches()) {
      return hostAndPort("", go.group(1), go.group(2));
    }
    Matcher server = SERVER.matcher(text);
    if (!text.contains("=")
        || text.contains("\n")
        || !server.find()
        || !LOGIN.matcher(text).find()) {
      return Optional.empty();
    }
    String port = server.group(2) == null ? first(PAIRED_PORT, text) : server.group(2);
    return hostAndPort("", server.group(1) + ":" + port, first(PAIRED_DATABASE, text));
  }

  private static String first(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? found.group(1) : "";
  }

  /** Comma-separated addresses. Either each has a scheme, or only the first. */
  private static List<Address> urls(String text) {
    List<Address> found = new ArrayList<>();
    for (String part : URL_BREAK.split(text, -1)) {
      Matcher matcher = URL.matcher(part);
      if (matcher.matches()) {
        String scheme = matcher.group(1).toLowerCase(Locale.ROOT);
        String authority = matcher.group(2);
        String hosts = authority.substring(authority.lastIndexOf('@') + 1);
        String database = scheme.startsWith("http") ? "" : database(matcher.group(3));
        for (String host : hosts.split(",", -1)) {
          hostAndPort(scheme, host, database).ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private static String database(String rest) {
    Matcher property = PROPERTY.matcher(rest);
    if (property.find()) {
      return property.group(1);
    }
    Matcher path = PATH.matcher(rest);
    return path.matches() ? path.group(1) : "";
  }

  private static Optional<Address> hostAndPort(String scheme, String text, String database) {
    int colon = text.indexOf(':');
    String host = colon < 0 ? text : text.substring(0, colon);
    String port = colon < 0 ? "" : AFTER_PORT.matcher(text.substring(colon + 1)).replaceFirst("");
    boolean numeric = NUMERIC.matcher(host).matches();
    boolean valid =
        HOST.matcher(host).matches()
            && !numeric
            && (port.isEmpty() || PORT.matcher(port).matches());
    return valid ? Optional.of(new Address(scheme, host, port, database)) : Optional.empty();
  }
}
