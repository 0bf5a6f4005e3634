package godmode.detectors.server.role;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of a product by the tag of its image. */
public final class VersionFromImageTag {

  /**
   * Captures the version in a tag such as {@code v3.5.1-alpine}. A tag with two versions does not
   * match: {@code 2.13-2.8.1} is Kafka 2.8.1 for Scala 2.13.
   */
  private static final Pattern VERSION =
      Pattern.compile("v?(\\d++(?:\\.\\d++)*+)(?:[-_+.](?!v?\\d+\\.\\d).*)?");

  /** Matches {@code cp-kafka:7.6.1}. The groups are the major and minor version of the platform. */
  private static final Pattern CONFLUENT_KAFKA =
      Pattern.compile("cp-(?:kafka|server):([5-8])\\.(\\d)(?!\\d).*");

  private VersionFromImageTag() {}

  /** The number that the tag begins with; empty for tags such as {@code latest}. */
  public static Optional<String> of(String image) {
    String name = image.substring(image.lastIndexOf('/') + 1).replaceFirst("@.*$", "");
    if (name.startsWith("cp-")) {
      return kafkaOfConfluent(name);
    }
    int colon = name.indexOf(':');
    Matcher matcher = VERSION.matcher(colon < 0 ? "" : name.substring(colon + 1));
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Confluent tags its images with the version of its platform: 7.6 has Kafka 3.6. */
  private static Optional<String> kafkaOfConfluent(String name) {
    Matcher platform = CONFLUENT_KAFKA.matcher(name);
    if (!platform.matches()) {
      return Optional.empty();
    }
    int minor = Integer.parseInt(platform.group(2));
    return Optional.of(
        switch (platform.group(1)) {
          case "5" -> "2." + minor;
          // Platform 6.0 has Kafka 2.6.
          case "6" -> "2." + (minor + 6);
          case "7" -> "3." + minor;
          default -> "4." + minor;
        });
  }
}
