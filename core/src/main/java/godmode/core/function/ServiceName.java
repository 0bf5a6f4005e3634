package godmode.core.function;

import java.util.List;

/** What the name of a service says about its work. */
record ServiceName(List<String> words) {
  static ServiceName of(String id) {
    return new ServiceName(Vocabulary.wordsOf(id));
  }

  /** What remains without words such as "service", "web" and "worker"; often nothing. */
  List<String> subject() {
    return Vocabulary.without(
            words, Vocabulary.ROLE, Vocabulary.SITE, Vocabulary.API, Vocabulary.WORKER)
        .stream()
        .distinct()
        .toList();
  }

  boolean isWorker() {
    return Vocabulary.WORKER.hasAny(words) && !Vocabulary.API.hasAny(words);
  }

  boolean isSite() {
    return Vocabulary.SITE.hasAny(words) && !Vocabulary.API.hasAny(words);
  }

  /** For requests of which nothing is known but the service that answers them. */
  Phrase use() {
    List<String> subject = subject();
    if (subject.isEmpty() || (isSite() && subject.size() > 2)) {
      String what = isSite() ? "website" : Vocabulary.API.hasAny(words) ? "api" : "application";
      return new Phrase("use the " + what, Phrase.ORDINARY);
    }
    return Vocabulary.TO_SERVE
        .phraseOfLast(subject)
        .filter(unused -> !isSite())
        .orElseGet(() -> Phrase.subject(subject).after("use"));
  }
}
