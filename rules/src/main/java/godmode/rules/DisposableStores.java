package godmode.rules;

import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Connection;
import godmode.core.facts.fact.Attribute;
import godmode.core.facts.fact.RuleSubject;
import godmode.core.judgment.review.Severity;
import java.util.Optional;

/**
 * Stores that ask their operator for ephemeral storage, outside of production, and that no
 * application of the repository uses. Their weaknesses are only remarks.
 */
public final class DisposableStores {
  private DisposableStores() {}

  /** Lowers a warning about such a store to a remark. */
  public static Severity lower(Severity severity, RuleSubject store, Design design) {
    // Ephemeral storage shows that the data is not meant to last. The links to a store are the
    // connections of its clients, so a store without any is unused.
    boolean isDisposable =
        store.fact(Attribute.setting("storage", "type")).value().equals(Optional.of("ephemeral"))
            && !design.environment().isProduction()
            && design.linksTo(store.id()).stream().noneMatch(Connection::countsForRules);
    return isDisposable && severity == Severity.WARNING ? Severity.INFO : severity;
  }
}
