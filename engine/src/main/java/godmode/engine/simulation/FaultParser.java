package godmode.engine.simulation;

import godmode.engine.UserError;
import godmode.record.ValidationMessages;
import godmode.simulate.timed.experiment.ProtocolMetadata;
import godmode.simulate.timed.fault.RandomFaultGenerator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses fault names such as {@code halves:in} and {@code all}. */
public final class FaultParser {
  /** Selects all faults that a protocol tolerates. */
  public static final String ALL = "all";

  /** Selects no faults. */
  public static final String NONE = "none";

  private FaultParser() {}

  /** The fault names, each with the qualifiers that may follow a colon. */
  public static Map<String, List<String>> known() {
    Map<String, List<String>> qualifiersByFault = new LinkedHashMap<>();
    for (RandomFaultGenerator generator : RandomFaultGenerator.every()) {
      String[] nameAndQualifier = generator.name().split(":", 2);
      List<String> qualifiers =
          qualifiersByFault.computeIfAbsent(nameAndQualifier[0], unused -> new ArrayList<>());
      if (nameAndQualifier.length > 1) {
        qualifiers.add(nameAndQualifier[1]);
      }
    }
    return qualifiersByFault;
  }

  /** The fault names as a list for messages. */
  public static String legal() {
    List<String> descriptions = new ArrayList<>();
    known()
        .forEach(
            (fault, qualifiers) ->
                descriptions.add(
                    qualifiers.isEmpty()
                        ? fault
                        : fault + "[:" + String.join("|", qualifiers) + "]"));
    return String.join(", ", descriptions);
  }

  /**
   * The generators of the named faults.
   *
   * @throws UserError if a name is unknown, or if a fault needs more sites than there are
   */
  static List<RandomFaultGenerator> sources(
      List<String> faultNames, ProtocolMetadata metadata, int siteCount) {
    if (faultNames.equals(List.of(NONE))) {
      return List.of();
    }
    List<RandomFaultGenerator> sources = new ArrayList<>();
    for (String faultName : faultNames) {
      if (faultName.equals(ALL)) {
        metadata.withstands().forEach(kind -> sources.add(RandomFaultGenerator.of(kind)));
        continue;
      }
      RandomFaultGenerator generator =
          RandomFaultGenerator.named(faultName)
              .orElseThrow(
                  () ->
                      new UserError(
                          "--faults: unknown fault "
                              + ValidationMessages.quote(faultName)
                              + "; use one of "
                              + legal()
                              + ", or all for those that "
                              + metadata.name()
                              + " tolerates; none for no faults"));
      // The faults "site", "site:in" and so on cut one site off from the others, so they need at
      // least two.
      if (faultName.startsWith("site") && siteCount < 2) {
        throw new UserError(
            "--faults "
                + faultName
                + ": there is only one site; set several with --sites eu=2,us=2,ap=1");
      }
      sources.add(generator);
    }
    return sources.stream().distinct().toList();
  }
}
