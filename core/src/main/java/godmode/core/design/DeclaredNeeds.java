package godmode.core.design;

import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.EdgeType;
import godmode.core.vocabulary.EnumSpelling;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What people say that the outage of single components does to one function. It overrides what the
 * files suggest.
 *
 * @param byComponent in the order of the design record, outcome by outcome
 * @param isComplete whether the function needs nothing beyond these and what the files show
 */
public record DeclaredNeeds(Map<String, Answer> byComponent, boolean isComplete) {

  public static final String COMPLETE = "functions.*.needs-nothing-else";

  public static final DeclaredNeeds NONE = new DeclaredNeeds(Map.of(), false);

  public DeclaredNeeds {
    byComponent = Collections.unmodifiableMap(new LinkedHashMap<>(byComponent));
  }

  /** What becomes of the function without a component, from the worst to the best. */
  public enum Outcome {
    STOPS,
    STOPS_IN_PART,
    LOSES_WORK,
    LATE,
    DEGRADED,
    UNAFFECTED;

    /** The field of the design record that lists such components. */
    public String field() {
      return "functions.*.without." + EnumSpelling.of(this);
    }

    /** The type of an edge with this outcome; empty if there is no such edge. */
    public Optional<EdgeType> edgeType() {
      return switch (this) {
        case STOPS, STOPS_IN_PART -> Optional.of(EdgeType.WAITS);
        case LOSES_WORK, LATE -> Optional.of(EdgeType.QUEUED);
        case DEGRADED -> Optional.of(EdgeType.OPTIONAL);
        case UNAFFECTED -> Optional.empty();
      };
    }
  }

  /**
   * The answer about one component.
   *
   * @param places its line in the design record; none until that is written
   */
  public record Answer(Outcome outcome, List<SourceLocation> places) {
    public Answer {
      places = List.copyOf(places);
    }
  }

  /**
   * Reads the answers for the function with this name. Of two answers about a component, the worse
   * counts.
   */
  public static DeclaredNeeds of(DeclaredValues declared, String function) {
    Map<String, Answer> answers = new LinkedHashMap<>();
    for (Outcome outcome : Outcome.values()) {
      String path = DesignRecordKey.of(outcome.field(), function);
      List<SourceLocation> places =
          declared.at(path + ".0").flatMap(it -> it.origin().place()).stream().toList();
      declared.list(path).stream()
          .filter(it -> !it.equals(DeclaredValues.NO_NEEDS))
          .forEach(it -> answers.putIfAbsent(it, new Answer(outcome, places)));
    }
    return new DeclaredNeeds(
        answers, declared.text(DesignRecordKey.of(COMPLETE, function)).equals(Optional.of("true")));
  }

  /** Empty if nobody has said anything about the component. */
  public Optional<Outcome> outcome(String component) {
    return Optional.ofNullable(byComponent.get(component)).map(Answer::outcome);
  }

  /** Whether people say that the function does not need the component. */
  public boolean denies(String component) {
    return outcome(component).equals(Optional.of(Outcome.UNAFFECTED));
  }

  /** The lines of the design record that hold the answers. */
  public List<SourceLocation> places() {
    return byComponent.values().stream().flatMap(it -> it.places().stream()).distinct().toList();
  }
}
