package godmode.rules.workload;

import static godmode.core.review.RuleOutcome.holds;
import static godmode.core.review.RuleOutcome.notApplicable;
import static godmode.core.review.RuleOutcome.violated;

import com.google.auto.service.AutoService;
import godmode.core.design.Cluster;
import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.design.Service;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.review.ChecklistItem;
import godmode.core.review.ConsultedFacts;
import godmode.core.review.Rule;
import godmode.core.review.RuleMetadata;
import godmode.core.review.RuleOutcome;
import godmode.core.review.Severity;
import godmode.rules.FactOriginChecks;
import godmode.rules.fixes.PoolFixes;
import godmode.rules.fixes.PoolFixes.Demand;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Flags databases whose clients may open more connections than they accept. */
@AutoService(Rule.class)
@RuleMetadata(
    title = "connection pools exceed what the database accepts",
    item = ChecklistItem.PARTITION_HANDLING,
    since = "0.1",
    answers = false,
    checked = "https://postgresqlco.nf/doc/en/param/superuser_reserved_connections/",
    sources = {
      "https://www.postgresql.org/docs/current/runtime-config-connection.html",
      "https://github.com/brettwooldridge/HikariCP/wiki/About-Pool-Sizing"
    })
public final class ExhaustedConnectionsRule implements Rule.OfCluster {
  /** The default of superuser_reserved_connections, which max_connections includes. */
  private static final int POSTGRESQL_RESERVED = 3;

  @Override
  public RuleOutcome judge(Cluster database, Design design) {
    return ConsultedFacts.judge(given -> judge(database, design, given));
  }

  private static RuleOutcome judge(Cluster database, Design design, ConsultedFacts given) {
    if (database.fact(Attributes.MAX_CONNECTIONS).isAbsent()) {
      return notApplicable("the connection limit of %s is not known", database.id());
    }
    int limit = given.require(database.fact(Attributes.MAX_CONNECTIONS));
    int reserved =
        database.runs("postgresql") || database.runs("patroni") ? POSTGRESQL_RESERVED : 0;
    // Clients with unknown pools can only add to the sum.
    List<Demand> demands =
        design.linksTo(database.id()).stream()
            .map(DependencyLink::source)
            .distinct()
            .flatMap(id -> design.service(id).stream())
            .filter(service -> FactOriginChecks.isWritten(service.fact(Attributes.POOL_SIZE)))
            .map(service -> demand(service, given))
            .sorted(Comparator.comparingInt(Demand::connections).reversed())
            .toList();
    int total = demands.stream().mapToInt(Demand::connections).sum();
    int usable = limit - reserved;
    if (total <= usable) {
      return holds("%s accepts %d connections", database.id(), usable);
    }
    if (total <= limit) {
      given.assume("the clients are not superusers");
    }
    return violated(
            design.environment().isForDevelopment() ? Severity.INFO : Severity.WARNING,
            "%s runs out of connections: its clients open up to %d, max_connections is %d%s",
            database.id(),
            total,
            limit,
            reserved > 0 ? " (" + reserved + " reserved)" : "")
        .because(
            "Under load each pool grows to its limit: "
                + demands.stream().map(Demand::toString).collect(Collectors.joining(", "))
                + ". The database then rejects new connections, including those of health checks.")
        .fix(
            PoolFixes.shrink(demands, usable)
                .or("Or put PgBouncer or ProxySQL in front of " + database.id() + "."));
  }

  private static Demand demand(Service service, ConsultedFacts given) {
    int pool = given.require(service.fact(Attributes.POOL_SIZE));
    Fact<Integer> members = service.fact(Attributes.MEMBERS);
    int instances = given.assume(members, 1, service.id() + " runs at least 1 instance");
    int processes = given.optional(service.fact(Attributes.PROCESSES)).orElse(1);
    return new Demand(
        service.id(), service.fact(Attributes.POOL_SIZE), instances, pool * instances * processes);
  }
}
