package godmode.engine.simulation;

import godmode.engine.UserError;
import godmode.simulate.timed.experiment.ServerPlacement;
import godmode.simulate.timed.network.Latency;
import godmode.simulate.timed.network.Sites;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses site lists such as {@code eu=2,us=2,ap=1}. */
final class SiteListParser {
  private SiteListParser() {}

  /** Sites and how many servers are at each, in the order they were written. */
  static Map<String, Integer> read(String text, int maxServersPerSite) {
    Map<String, Integer> sites = new LinkedHashMap<>();
    for (String entry : text.split(",", -1)) {
      int equalsIndex = entry.indexOf('=');
      String name = equalsIndex < 0 ? entry.strip() : entry.substring(0, equalsIndex).strip();
      // A site name has up to 40 letters, digits and separators, such as "eu-west-1".
      if (!name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,39}") || sites.containsKey(name)) {
        throw new UserError(
            "--sites is '"
                + text
                + "'; list each site once with its number of servers: eu=2,us=2,ap=1");
      }
      // A site without a number has one server.
      String count = equalsIndex < 0 ? "1" : entry.substring(equalsIndex + 1).strip();
      sites.put(name, QuantityParser.number("--sites " + name, count, 1, maxServersPerSite));
    }
    return sites;
  }

  /**
   * Places servers at sites, and looks up the latency between each pair of sites.
   *
   * @param sites the number of servers at each site
   * @param names the names of the servers; if empty, they are named after their sites, as in {@code
   *     eu-1}
   * @param defaultLocalLatency the latency within a site for which the matrix has no value
   */
  static ServerPlacement place(
      Map<String, Integer> sites,
      List<String> names,
      RoundTripTimes roundTrips,
      Latency defaultLocalLatency) {
    List<String> siteNames = List.copyOf(sites.keySet());
    List<List<Latency>> latencyRows = new ArrayList<>();
    for (String from : siteNames) {
      List<Latency> row = new ArrayList<>();
      for (String to : siteNames) {
        row.add(
            roundTrips
                .between(from, to)
                .or(() -> from.equals(to) ? Optional.of(defaultLocalLatency) : Optional.empty())
                .orElseThrow(() -> missingRoundTripError(roundTrips, from, to)));
      }
      latencyRows.add(row);
    }
    List<String> servers = new ArrayList<>();
    List<Integer> siteIndexOfServer = new ArrayList<>();
    for (int site = 0; site < siteNames.size(); site++) {
      for (int server = 1; server <= sites.getOrDefault(siteNames.get(site), 0); server++) {
        servers.add(siteNames.get(site) + "-" + server);
        siteIndexOfServer.add(site);
      }
    }
    return new ServerPlacement(
        names.isEmpty() ? servers : names, siteIndexOfServer, new Sites(siteNames, latencyRows));
  }

  private static UserError missingRoundTripError(
      RoundTripTimes roundTrips, String from, String to) {
    return new UserError(
        "--sites: "
            + roundTrips.about()
            + " has no round-trip time from "
            + from
            + " to "
            + to
            + "; it contains "
            + String.join(", ", roundTrips.places())
            + "; select another matrix or a file with --matrix");
  }
}
