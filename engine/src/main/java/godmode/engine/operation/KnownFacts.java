package godmode.engine.operation;

import godmode.core.catalog.FencingSupport;
import godmode.core.catalog.SourceCitations;
import godmode.core.catalog.Technology;
import godmode.engine.operation.SkillResponse.Fact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The facts for advice: those of the system description, and the catalog's for its store. */
final class KnownFacts {
  private static final int VOTERS_STANDARD = 3;
  private static final int TEAM_SMALL = 8;
  private static final double PERCENT_HIGH = 99.9;

  private final SystemDescription system;
  private final Optional<Technology> store;
  private final boolean votes;

  KnownFacts(Topic topic, SystemDescription system, Optional<Technology> store) {
    this.system = system;
    this.store = store;
    this.votes = topic != Topic.SHARDING && topic != Topic.MICROSERVICES && topic != Topic.CRDTS;
  }

  /** The id of the store. */
  Optional<String> technology() {
    return store.map(Technology::id);
  }

  /** The next odd number of members that tolerates a failure. */
  int voters() {
    return Math.max(VOTERS_STANDARD, system.nodes().orElse(VOTERS_STANDARD) | 1);
  }

  /** The words that recommendations depend on. */
  Map<String, String> words() {
    Map<String, String> words = new LinkedHashMap<>();
    put(words, "db", technology());
    put(words, "stance", store.flatMap(Technology::cap).map(it -> it.stance().word()));
    put(words, "fencing", store.flatMap(Technology::fencing).map(KnownFacts::hasToken));
    put(words, "consistency", system.consistency().map(RequestJson::word));
    put(words, "availability", system.availability().map(KnownFacts::availability));
    put(words, "partition", system.partition().map(RequestJson::word));
    put(words, "algorithm", system.algorithm());
    put(words, "members", system.nodes().map(KnownFacts::members));
    put(words, "zones", system.zones().map(KnownFacts::members));
    put(words, "regions", system.regions().map(n -> n > 1 ? "several" : "one"));
    put(words, "services", system.services().map(n -> n > 1 ? "several" : "one"));
    put(words, "team", system.team().map(n -> n > TEAM_SMALL ? "large" : "small"));
    put(words, "purpose", system.purpose().map(RequestJson::word));
    put(words, "data", system.data().map(RequestJson::word));
    put(words, "size", system.size().map(RequestJson::word));
    put(words, "key-order", system.keyOrder().map(RequestJson::word));
    put(words, "key-values", system.keyValues().map(RequestJson::word));
    put(words, "isolation", system.isolation().map(RequestJson::word));
    put(words, "boundaries", system.boundaries().map(RequestJson::word));
    return words;
  }

  private static void put(Map<String, String> words, String name, Optional<String> word) {
    word.ifPresent(known -> words.put(name, known));
  }

  private static String hasToken(FencingSupport fencing) {
    return fencing.token().startsWith("none") ? "no" : "yes";
  }

  private static String members(int n) {
    return n == 1 ? "one" : n == 2 ? "two" : n % 2 == 0 ? "even" : "odd";
  }

  private static String availability(String said) {
    if (said.equals("high") || said.equals("standard")) {
      return said;
    }
    if (!said.matches("\\d{1,3}(\\.\\d{1,9})? *%")) {
      throw Refused.value(
          "system.availability",
          "availability is high, standard or a percentage such as 99.9%",
          List.of("high", "standard", "99.9%"));
    }
    double percent = Double.parseDouble(said.replace("%", "").strip());
    return percent >= PERCENT_HIGH ? "high" : "standard";
  }

  /** What the names in braces in a recommendation stand for. */
  Map<String, String> values() {
    int voters = voters();
    int nodes = system.nodes().orElse(VOTERS_STANDARD);
    return Map.of(
        "db", store.map(Technology::name).orElse("the store"),
        "voters", String.valueOf(voters),
        "majority", String.valueOf(voters / 2 + 1),
        "spare", String.valueOf((voters - 1) / 2),
        "nodes", String.valueOf(nodes),
        "next", String.valueOf(nodes + 1));
  }

  /** The numbers of the members, and what is documented of the store. */
  List<Fact> facts() {
    List<Fact> facts = new ArrayList<>();
    if (votes && system.nodes().isPresent()) {
      int n = system.nodes().get();
      facts.add(new Fact("majority", (n / 2 + 1) + " of " + n, List.of()));
      facts.add(new Fact("tolerated failures", String.valueOf((n - 1) / 2), List.of()));
    }
    store.ifPresent(it -> documented(it, facts));
    return facts;
  }

  private static void documented(Technology it, List<Fact> facts) {
    it.cap()
        .ifPresent(
            cap -> facts.add(fact(it.name() + ": CAP", cap.stance().word(), cap.provenance())));
    it.pacelc()
        .ifPresent(
            pacelc ->
                facts.add(
                    fact(
                        it.name() + ": PACELC",
                        pacelc.stance().word()
                            + " with "
                            + pacelc.when()
                            + pacelc.otherwise().map(other -> "; otherwise " + other).orElse(""),
                        pacelc.provenance())));
    it.fencing()
        .ifPresent(
            fencing ->
                facts.add(
                    fact(it.name() + ": fencing token", fencing.token(), fencing.provenance())));
  }

  private static Fact fact(String name, String value, SourceCitations from) {
    return new Fact(name, from.verified() ? value : value + " (unverified)", from.sources());
  }
}
