package godmode.engine.interview;

import godmode.core.assembly.design.DesignRecordKey;
import godmode.core.assembly.design.DismissedRisk;
import godmode.core.judgment.risk.Risk;
import godmode.engine.session.Session;
import godmode.record.DesignRecordSchema;
import godmode.templates.page.Page;
import godmode.templates.page.Section;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets the user dismiss the risks on the report page that do not apply. */
public final class RiskEditor {
  private final Session session;
  private final Runnable saveDraft;

  /**
   * @param saveDraft runs after each change, so that an interrupted session keeps it
   */
  RiskEditor(Session session, Runnable saveDraft) {
    this.session = session;
    this.saveDraft = saveDraft;
  }

  /** The risks whose fixes the page would list now, in its order. */
  public List<Risk> onPage() {
    // The empty text is the relative path for the page's links, which are not used here.
    return Page.of(session.review(), "").section(Section.Kind.FIXES).lines().stream()
        .flatMap(it -> it.conclusions().stream())
        .filter(Risk.class::isInstance)
        .map(Risk.class::cast)
        .toList();
  }

  /**
   * Records that a risk does not apply, or else says what is wrong with the reason.
   *
   * @param because the user's reason for dismissing it
   */
  public Optional<String> dismiss(Risk risk, String because) {
    Map<String, String> values = new LinkedHashMap<>();
    String componentsPath = DesignRecordKey.of(DismissedRisk.COMPONENTS, risk.id());
    // The new components are added to those for which the risk was already dismissed.
    if (!risk.components().isEmpty()) {
      values.put(
          componentsPath,
          Stream.concat(
                  risk.components().stream(),
                  session.review().declared().list(componentsPath).stream())
              .distinct()
              .collect(Collectors.joining(", ")));
    }
    values.put(DesignRecordKey.of(DismissedRisk.BECAUSE, risk.id()), because);
    Optional<String> problem =
        values.entrySet().stream()
            .flatMap(it -> DesignRecordSchema.check(it.getKey(), it.getValue()).stream())
            .findFirst();
    if (problem.isEmpty()) {
      session.answers().answer(values, Map.of());
      saveDraft.run();
    }
    return problem;
  }

  /** Takes back what this session has dismissed. */
  public void restore() {
    session.answers().withdraw(path -> DesignRecordKey.split(path).get(0).equals("dismissed"));
    saveDraft.run();
  }
}
