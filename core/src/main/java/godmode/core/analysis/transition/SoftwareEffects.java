package godmode.core.analysis.transition;

import godmode.core.assembly.evidence.Installation;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.resource.FieldValue;
import godmode.core.facts.resource.Server;
import godmode.core.facts.resource.Trait;
import godmode.core.facts.resource.Traits;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Answers a change of the image or the chart of something that holds data, if no upgrade rule has.
 * A patch release of a store is safe, and so is an upgrade with a migrator. The routine updates of
 * an application get no answer.
 */
record SoftwareEffects(Installation old, Installation current, Verdicts verdicts) {
  private static final Set<Update> ROUTINE =
      Set.of(Update.BUILD, Update.PATCH, Update.EARLIER_PATCH, Update.MINOR);

  void judge(TraitChange change) {
    boolean isChart = change.kind() == Trait.Kind.CHART;
    boolean isStore = old.traits().holder() == Traits.Holder.STORE && (isChart || isServer(change));
    String subject =
        isChart ? "its chart" : change.key().equals(Trait.MAIN) ? "its image" : change.key();
    SourceLocation at = change.after().map(Trait::at).orElse(current.at());
    if (change.before().isEmpty() || change.after().isEmpty()) {
      if (isStore && !isChart && !keepsVersion()) {
        verdicts.cannotJudge(change.phrase(subject) + danger(Update.UNKNOWN_VERSION, false), at);
      }
      return;
    }
    String before = change.before().orElseThrow().value();
    String after = change.after().orElseThrow().value();
    if (Update.isSame(before, after)) {
      return;
    }
    int seriesLength = isStore && !isChart ? seriesLength(after) : Update.SERIES_LENGTH;
    Update update = Update.between(before, after, seriesLength, /* isStrict= */ isStore);
    if (!isStore && ROUTINE.contains(update)) {
      return;
    }
    String what = phrase(subject, before, after, update);
    if (!isChart && isStore && update != Update.DOWNGRADE && isMigrated()) {
      verdicts.safe(what + ", and a migrator converts its data", at);
    } else if (update != Update.BUILD && update != Update.PATCH) {
      verdicts.cannotJudge(what + danger(update, isChart), at);
    } else if (!Update.pinsSeries(after, seriesLength)) {
      verdicts.cannotJudge(what + danger(Update.UNKNOWN_VERSION, isChart), at);
    } else {
      verdicts.safe(what + ", which is at most a patch release", at);
    }
  }

  /** A value can spell out the image that its chart has by default. */
  private boolean keepsVersion() {
    Optional<FieldValue> version = old.server().map(it -> it.value(Server.VERSION));
    return version.filter(FieldValue::isKnown).isPresent()
        && version.equals(current.server().map(it -> it.value(Server.VERSION)));
  }

  private boolean isMigrated() {
    return !keepsVersion()
        && current.server().filter(it -> !it.value(Server.MIGRATOR).shown().isEmpty()).isPresent();
  }

  private boolean isServer(TraitChange change) {
    return change.key().equals(Trait.MAIN)
        || change.after().map(Trait::at).equals(current.server().map(Server::at));
  }

  /** The tag of an image with an extension can begin with the version of the extension. */
  private int seriesLength(String image) {
    return current
        .server()
        .filter(
            it ->
                Update.tag(image)
                    .matches("\\D*" + Pattern.quote(it.value(Server.VERSION).shown()) + ".*"))
        .map(it -> it.value(Server.SERIES_LENGTH).shown())
        .filter(it -> !it.isEmpty())
        .map(Integer::valueOf)
        .orElse(Update.SERIES_LENGTH);
  }

  private static String phrase(String subject, String before, String after, Update update) {
    if (update == Update.OTHER_NAME) {
      return "%s changes from %s to %s"
          .formatted(subject, Update.shown(before), Update.shown(after));
    }
    return Update.tag(before).equals(Update.tag(after))
        ? "%s becomes another build of %s".formatted(subject, Update.shown(after))
        : "%s changes from %s to %s".formatted(subject, Update.shown(before), Update.tag(after));
  }

  private static String danger(Update update, boolean isChart) {
    if (isChart) {
      return ", which may rename its claims or change its server; read the chart's upgrade notes,"
          + " or run godmode download";
    }
    return switch (update) {
      case OTHER_NAME, VARIANT ->
          ", which may use another folder, user or format for the data; compare the documentation"
              + " of both images";
      case EARLIER_PATCH, DOWNGRADE ->
          ", which may not read what the newer version has written; look for downgrades in the"
              + " release notes";
      case UNKNOWN_VERSION ->
          ", and another version may convert or refuse the data; compare with the version that runs";
      case BUILD, PATCH, MINOR, MAJOR ->
          ", which may convert or refuse the data; read the release notes, and take a backup first";
    };
  }
}
