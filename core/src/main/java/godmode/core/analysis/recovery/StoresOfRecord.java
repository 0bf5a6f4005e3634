package godmode.core.analysis.recovery;

import godmode.core.analysis.failure.FailureModel;
import godmode.core.analysis.role.StoreRole;
import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.design.Service;
import godmode.core.assembly.evidence.ConnectionKind;
import godmode.core.assembly.evidence.Installation;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.resource.Precaution;
import godmode.core.facts.resource.Resource;
import godmode.core.facts.resource.ResourceId;
import godmode.core.facts.vocabulary.ComponentType;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which components hold data that cannot be made again. */
final class StoresOfRecord {
  private static final Set<ComponentType> APPLICATIONS =
      EnumSet.of(ComponentType.SERVICE, ComponentType.WEB_APP, ComponentType.AUTH_SERVER);

  /**
   * Matches a word in the name of a bucket or the path of a volume which says that its contents can
   * be made again, as in {@code /var/cache/nginx}.
   */
  private static final Pattern REPLACEABLE =
      Pattern.compile(
          "(?i)(?<![a-z])(caches?|scratch|te?mp|logs?|transcodes?|certs?|node_modules|static|models?"
              + "|themes?|plugins?|providers|extensions|sockets?|acme|letsencrypt|certbot|ssl|tls)(?![a-z])");

  /**
   * Matches a word for a search index, as in {@code solr-data}. An index is derived from other
   * data.
   */
  private static final Pattern INDEX =
      Pattern.compile(
          "(?i)(?<![a-z])(index(es)?|indices|lucene|solr|typesense|meili(search)?)(?![a-z])");

  /**
   * Matches a word for a bucket that serves the operation of a system or holds copies, as in {@code
   * shop-access-logs}.
   */
  private static final Pattern OPERATIONAL =
      Pattern.compile(
          "(?i)(?<![a-z])((access|audit|flow)?logs?|logging|cloudtrail|audit|firehose|athena|(tf)?state|terraform"
              + "|art[ie]facts?|builds?|(code)?pipeline|deploy(ments?)?|releases?|lambdas?|functions?|config|certificates?"
              + "|backups?|snapshots?|dumps?|replica|velero|(web)?site|www|frontend|assets|sitemaps?|redirects?)(bucket)?(?![a-z])");

  /**
   * Matches a host name such as {@code www.example.org}. A bucket is named after a host in order to
   * serve or redirect its site.
   */
  private static final Pattern HOST = Pattern.compile(".*\\.(com|org|net|io|gov|edu|[a-z]{2})");

  private StoresOfRecord() {}

  /**
   * Access to a bucket is often granted in ways that leave no link. One without known users counts
   * unless its name, or that of its resource, gives it another purpose.
   */
  static boolean mayHoldProductData(Design design, Cluster store) {
    // Only a cloud bucket without known users is in doubt. One that is named after a host serves a
    // site, and a cache can be filled again.
    if (!design.isUnattachedBucket(store)
        || HOST.matcher(store.id()).matches()
        || FailureModel.of(design, store).isCache()) {
      return false;
    }
    return Stream.concat(
            Stream.of(store.id()),
            design.installationsOf(store.id()).stream()
                .flatMap(it -> it.storage().stream())
                .map(it -> it.id().name()))
        // Splits camel case, so that the patterns find "Logs" in "AccessLogsBucket".
        .map(name -> name.replaceAll("(?<=[a-z])(?=[A-Z])", "-"))
        .noneMatch(name -> OPERATIONAL.matcher(name).find() || REPLACEABLE.matcher(name).find());
  }

  /**
   * Caches, indexes, brokers and coordinators count only if somebody treats their data as a record,
   * by backing it up or by saying so.
   */
  static boolean includes(Design design, Cluster store, boolean isBackedUp) {
    // The store is deployed if the files name its platform, or install more than a backup of it.
    boolean isDeployed =
        store.fact(Attributes.ORCHESTRATOR).value().isPresent()
            || design.installationsOf(store.id()).stream().anyMatch(it -> !it.hasOnlyPrecautions());
    // The design record can say that the data is not disposable, or give the store a role. Without
    // either, the type of the store decides.
    boolean isRecord =
        isBackedUp
            || store.declared().get(Attributes.CACHE_ONLY).value().equals(Optional.of(false))
            || StoreRole.corrected(store)
                .map(StoreRole.RECORD::equals)
                .orElseGet(
                    () ->
                        store.type() == ComponentType.DATABASE
                            || store.type() == ComponentType.OBJECT_STORE);
    // An internal store holds only a broker's metadata, schedules or logs. A database can be a mere
    // cache too, if its settings or the record show that.
    return isDeployed
        && isRecord
        && (isBackedUp || !isOnlyWebsiteAddress(design, store))
        && design.internalStoreReason(store).isEmpty()
        && !FailureModel.of(design, store).isCache();
  }

  /** The address of a site is no sign that anything keeps data in the bucket with its name. */
  private static boolean isOnlyWebsiteAddress(Design design, Cluster store) {
    // A cloud bucket that is named after a host, and is only called over HTTP, serves a website.
    return store.type() == ComponentType.OBJECT_STORE
        && store.fact(Attributes.MANAGED_SERVICE).value().isPresent()
        && HOST.matcher(store.id()).matches()
        && design.linksTo(store.id()).stream().allMatch(it -> it.kind() == ConnectionKind.CALL);
  }

  /**
   * Returns the applications that keep files. Of those that mount the same volumes, the one with
   * the most callers counts.
   */
  static List<Service> applications(Design design) {
    // The key is the list of data volumes, or the id of a service that has none.
    Map<Object, Service> byVolumes = new LinkedHashMap<>();
    for (Service service : design.services()) {
      if (includes(design, service)) {
        List<ResourceId> volumes =
            design.installationsOf(service.id()).stream()
                .flatMap(it -> it.storage().stream())
                .filter(Resource::holdsData)
                .map(Resource::id)
                .toList();
        byVolumes.merge(
            volumes.isEmpty() ? service.id() : volumes,
            service,
            BinaryOperator.maxBy(Comparator.comparingInt(it -> design.linksTo(it.id()).size())));
      }
    }
    return List.copyOf(byVolumes.values());
  }

  /** An application counts if it keeps files on a volume, or a backup of them was looked for. */
  private static boolean includes(Design design, Service service) {
    return APPLICATIONS.contains(service.type())
        && design.installationsOf(service.id()).stream().anyMatch(it -> keepsFiles(service, it));
  }

  private static boolean keepsFiles(Service service, Installation installation) {
    // A detector records an UNUSED backup when it finds a volume of uploads that nothing backs up.
    return installation.precautions().stream()
            .anyMatch(
                precaution ->
                    precaution instanceof Precaution.Backup backup
                        && backup.mode() == Precaution.Mode.UNUSED
                        && backup.by().isEmpty())
        || installation.storage().stream()
            .map(
                it ->
                    service.fact(Attributes.DATA_MOUNT).value().orElse(it.mountPath())
                        // A name can withdraw only a guess.
                        + (service.isDataGuessed() ? " " + it.id().name() : ""))
            .anyMatch(path -> !REPLACEABLE.matcher(path).find() && !INDEX.matcher(path).find());
  }
}
