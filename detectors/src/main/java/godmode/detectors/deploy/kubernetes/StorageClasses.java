package godmode.detectors.deploy.kubernetes;

import godmode.core.vocabulary.Storage;
import java.util.regex.Pattern;

/** Where the volumes of a storage class are, by its provisioner or else by its name. */
final class StorageClasses {
  private static final Pattern LOCAL = Pattern.compile("\\blocal\\b|host-?path|topolvm");
  private static final Pattern SHARE =
      Pattern.compile("(?i)(?<![a-z])(nfs|efs|azurefile)(?![a-z])");

  private static final Pattern LOCAL_PROVISIONER =
      Pattern.compile("no-provisioner|\\blocal\\b|host-?path|topolvm|\\b(lvm|zfs)\\.csi");
  private static final Pattern NETWORK_PROVISIONER =
      Pattern.compile(
          "\\b(ebs|efs|pd|disk|file|filestore|nfs|rbd|cephfs|cinder|longhorn|vsphere|portworx|glusterfs|hetzner|digitalocean|linode)\\b");

  private StorageClasses() {}

  /** What a claim gets that asks for a class by this name. */
  static Storage storage(String name, ObjectReferenceResolver cluster) {
    String provisioner =
        cluster
            .find("StorageClass", name)
            .flatMap(found -> found.root().text("provisioner"))
            .orElse("");
    if (NETWORK_PROVISIONER.matcher(provisioner).find()) {
      return Storage.NETWORK;
    }
    if (LOCAL_PROVISIONER.matcher(provisioner).find() || isLocal(name)) {
      return Storage.NODE;
    }
    return isShare(name) ? Storage.NETWORK : Storage.CLAIM;
  }

  /** Whether they are on the disk of a node. */
  static boolean isLocal(String name) {
    return LOCAL.matcher(name).find();
  }

  /** Whether they are on a network file system. */
  static boolean isShare(String name) {
    return SHARE.matcher(name).find();
  }
}
