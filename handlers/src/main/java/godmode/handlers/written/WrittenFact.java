package godmode.handlers.written;

import godmode.core.evidence.Claim;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.handlers.library.FactRule;
import godmode.handlers.syntax.Parser;
import godmode.handlers.syntax.UnparsableSourceException;
import godmode.handlers.tree.Expression;
import godmode.handlers.tree.FileTree;
import godmode.handlers.tree.Language;
import java.util.List;
import java.util.Optional;

/**
 * A fact that is written out in code: a call or object, called a {@link Site}, that a {@link
 * FactRule} fits.
 *
 * @param value a literal that is written in place; empty if the rule asks for none
 * @param channel the topic or queue that it is about; empty if the rule asks for none
 * @param at the location of the value, or else of the site
 */
record WrittenFact(FactRule rule, String value, String channel, SourceLocation at) {

  /** The facts of a file, which is parsed only if its text has the words of a rule. */
  static List<WrittenFact> in(SourceFile file, List<FactRule> rules, EvidenceSink.Scoped sink) {
    Language language = Language.of(file.path()).orElse(null);
    List<FactRule> candidateRules =
        rules.stream().filter(it -> it.language() == language && it.mayMatch(file)).toList();
    if (candidateRules.isEmpty()) {
      return List.of();
    }
    FileSites sites;
    try {
      sites = new FileSites(file.parse(FileTree.class, text -> Parser.parse(file.path(), text)));
    } catch (UnparsableSourceException e) {
      sink.stated(
          Claim.Unreadable.advisory(e.reason()), new SourceLocation(file.path(), e.line(), 1));
      return List.of();
    }
    return sites.all().stream()
        .flatMap(
            site ->
                candidateRules.stream()
                    .filter(rule -> rule.fits(site.name(), site.receiver()))
                    .flatMap(rule -> read(rule, site, sites, file).stream()))
        .toList();
  }

  private static Optional<WrittenFact> read(
      FactRule rule, Site site, FileSites sites, SourceFile file) {
    if (rule.from().isEmpty()) {
      return Optional.of(new WrittenFact(rule, "", "", place(file, site.line(), "", site.name())));
    }
    Optional<String> channel =
        rule.named().isEmpty()
            ? Optional.of("")
            : site.argument(rule.named()).flatMap(it -> sites.text(it.value()));
    Expression.Argument argument = site.argument(rule.from()).orElse(null);
    if (argument == null
        || !(argument.value() instanceof Expression.Literal literal)
        || !rule.value().matcher(literal.text()).matches()) {
      return Optional.empty();
    }
    String key = argument.name().isEmpty() ? site.name() : argument.name();
    return channel.map(
        channelName ->
            new WrittenFact(
                rule,
                literal.text(),
                channelName,
                place(file, argument.line(), key, literal.text())));
  }

  /** The tree has no columns, so a text is looked for in its line, after the word before it. */
  private static SourceLocation place(
      SourceFile file, int line, String precedingWord, String text) {
    String lineText = file.text().orElse("").lines().skip(line - 1).findFirst().orElse("");
    return new SourceLocation(
        file.path(),
        line,
        Math.max(0, lineText.indexOf(text, lineText.indexOf(precedingWord))) + 1);
  }

  int number() {
    return Integer.parseInt(value);
  }
}
