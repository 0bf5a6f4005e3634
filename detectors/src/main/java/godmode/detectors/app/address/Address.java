package godmode.detectors.app.address;

/**
 * A host in a setting.
 *
 * @param scheme the text before {@code ://} or after {@code jdbc:}; may be empty
 * @param host as written, without the port
 * @param port empty if none is written
 * @param database the path of a URL that is not a web address; often empty
 */
public record Address(String scheme, String host, String port, String database) {
  /** Whether it is a single word, which need not be a host. */
  public boolean isBare() {
    return scheme.isEmpty() && port.isEmpty() && database.isEmpty();
  }

  /** Whether the host is the local machine, or the machine that runs the container. */
  public boolean isLocal() {
    return host.equals("localhost")
        || host.startsWith("127.")
        || host.equals("0.0.0.0")
        || host.equals("::1")
        || host.equals("host.docker.internal");
  }
}
