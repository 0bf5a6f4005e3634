package godmode.detectors.deploy.kubernetes;

import java.util.regex.Pattern;

/** The parts of an image reference. */
final class ContainerImageReference {

  private static final Pattern VERSION = Pattern.compile("[:@].*$");

  private ContainerImageReference() {}

  /** The last segment without tag and digest: {@code registry/acme/order:1.2} is {@code order}. */
  static String baseName(String image) {
    String name = image.substring(image.lastIndexOf('/') + 1);
    return VERSION.matcher(name).replaceFirst("");
  }
}
