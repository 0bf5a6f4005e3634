package godmode.core.analysis.transition;

import godmode.core.facts.resource.Trait;
import godmode.core.facts.resource.Traits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A trait that two revisions of a workload give different values, or that only one has. */
record TraitChange(Optional<Trait> before, Optional<Trait> after) {
  static List<TraitChange> between(Traits before, Traits after) {
    Stream<TraitChange> old =
        before.all().stream()
            .map(
                it ->
                    new TraitChange(
                        before.get(it.kind(), it.key()), after.get(it.kind(), it.key())));
    Stream<TraitChange> added =
        after.all().stream()
            .filter(it -> before.get(it.kind(), it.key()).isEmpty())
            .map(it -> new TraitChange(Optional.empty(), Optional.of(it)));
    return Stream.concat(old, added)
        .filter(it -> !it.before.map(Trait::value).equals(it.after.map(Trait::value)))
        .distinct()
        .toList();
  }

  Trait.Kind kind() {
    return latest().kind();
  }

  String key() {
    return latest().key();
  }

  private Trait latest() {
    return after.or(() -> before).orElseThrow();
  }

  /** {@code its user changes from 999 to 1000}, for the subject {@code its user}. */
  String phrase(String subject) {
    if (after.isEmpty()) {
      return subject + " is no longer set to " + latest().value();
    }
    return subject
        + before.map(it -> " changes from " + it.value() + " to ").orElse(" is now set to ")
        + latest().value();
  }
}
