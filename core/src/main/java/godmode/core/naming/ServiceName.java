package godmode.core.naming;

import godmode.core.design.Design;
import godmode.core.design.Service;
import godmode.core.evidence.ComponentType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the name of a service says about its work.
 *
 * @param words the words of the name, in lower case
 * @param product those of its words that name the whole system, as "shop" in {@code shop-worker}
 */
public record ServiceName(List<String> words, List<String> product) {
  /** The names of all services of a deployment, by their ids. */
  public static Map<String, ServiceName> allOf(Design design) {
    List<ServiceName> applicationNames =
        design.services().stream()
            .filter(it -> it.type() == ComponentType.SERVICE || it.type() == ComponentType.WEB_APP)
            .map(it -> of(it.id()))
            .toList();
    Map<String, Long> servicesPerWord =
        applicationNames.stream()
            .flatMap(it -> it.subject().stream())
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    List<String> systemWords = Vocabulary.wordsOf(design.id());
    // A product's name is no common word, and is in the system's name or in most service names.
    Predicate<String> namesProduct =
        word ->
            word.length() > 2
                && Stream.of(
                        Vocabulary.SUBJECT,
                        Vocabulary.TO_WORK,
                        Vocabulary.TO_SERVE,
                        Vocabulary.TOOL_ALONE)
                    .noneMatch(it -> it.has(word))
                && (systemWords.contains(word)
                    || isShared(servicesPerWord.getOrDefault(word, 0L), applicationNames));
    Map<String, ServiceName> names = new HashMap<>();
    for (Service service : design.services()) {
      ServiceName name = of(service.id());
      names.put(
          service.id(),
          new ServiceName(name.words, name.subject().stream().filter(namesProduct).toList()));
    }
    return names;
  }

  /**
   * Whether a word occurs in more than half of the service names. If the only service has several
   * words, none is known to name the product.
   */
  private static boolean isShared(long occurrences, List<ServiceName> serviceNames) {
    return 2 * occurrences > serviceNames.size()
        && (serviceNames.size() > 1 || serviceNames.get(0).subject().size() == 1);
  }

  /** The only word in the name of a system that can name its product. */
  public static Optional<String> productOf(Design design) {
    List<String> words =
        Vocabulary.without(of(design.id()).subject(), Vocabulary.REPOSITORY, Vocabulary.SUBJECT);
    return words.stream().filter(it -> words.size() == 1 && it.length() > 2).findFirst();
  }

  /** Splits a name into words, without knowing the product. */
  public static ServiceName of(String id) {
    return new ServiceName(
        Vocabulary.wordsOf(id).stream()
            .flatMap(
                word ->
                    Vocabulary.ROLE.has(word)
                        ? Stream.of(word)
                        : Vocabulary.SUFFIX.splitOff(word).stream())
            .toList(),
        List.of());
  }

  /** What remains without the product and words such as "service" and "web"; often nothing. */
  public List<String> subject() {
    return Vocabulary.without(
            words,
            Vocabulary.ROLE,
            Vocabulary.SITE,
            Vocabulary.API,
            Vocabulary.GATEWAY,
            Vocabulary.WORKER,
            Vocabulary.SCHEDULER)
        .stream()
        .filter(it -> !product.contains(it))
        .distinct()
        .toList();
  }

  /** Whether it is there for developers or operators, as tests, builds and consoles are. */
  public boolean isTool() {
    List<String> significantWords = subject().isEmpty() ? words : subject();
    return Vocabulary.TOOL.hasAny(words.stream().filter(it -> !product.contains(it)).toList())
        // The first two words are joined, because a tool's name can be written with a separator.
        || Vocabulary.TOOL_ALONE.has(String.join("", words.subList(0, Math.min(2, words.size()))))
        || (!significantWords.isEmpty()
            && significantWords.stream().allMatch(Vocabulary.TOOL_ALONE::has));
  }

  public boolean isWorker() {
    return Vocabulary.WORKER.hasAny(words) && !servesRequests();
  }

  public boolean isScheduler() {
    return Vocabulary.SCHEDULER.hasAny(words) && !servesRequests();
  }

  public boolean isSite() {
    return Vocabulary.SITE.hasAny(words) && !Vocabulary.API.hasAny(words);
  }

  public boolean isGateway() {
    return Vocabulary.GATEWAY.hasAny(words);
  }

  /** False for a gateway or proxy to one subject, such as {@code payment-gateway}. */
  public boolean isGatewayOfSystem() {
    return isGateway() && Vocabulary.SUBJECT.phraseOfLast(subject()).isEmpty() && !namesWork();
  }

  public boolean signsUsersIn() {
    return Vocabulary.GATEKEEPER.hasAny(subject());
  }

  /** Whether it is called a site, an API or a gateway. */
  public boolean servesRequests() {
    return isSite() || isGateway() || Vocabulary.API.hasAny(words);
  }

  /**
   * Returns the function name for requests of which nothing is known but the service that answers
   * them.
   */
  public Phrase use() {
    return mailService().orElseGet(this::useByName);
  }

  /** What it does for users, if it is a mail server. */
  public Optional<Phrase> mailService() {
    return subject().size() == 1
        ? Vocabulary.MAIL_SERVER.phraseOfLast(subject())
        : Optional.empty();
  }

  /** This name, or that of the product if it has no more than words such as "app". */
  public ServiceName orProduct(Optional<String> productName) {
    boolean saysNothing =
        product.isEmpty() && subject().isEmpty() && (isGateway() || !servesRequests());
    return saysNothing && productName.isPresent()
        ? new ServiceName(words, List.of(productName.get()))
        : this;
  }

  private Phrase useByName() {
    Optional<Phrase> knownFunction = Vocabulary.TO_SERVE.phraseOfLast(subject());
    if (knownFunction.isPresent() && !isSite()) {
      return knownFunction.get();
    }
    Optional<Phrase> knownSubject = Vocabulary.SUBJECT.phraseOfLast(subject());
    if (knownSubject.isPresent() && !isSite() && !isGateway()) {
      return Phrase.subject(subject()).after(RouteMeaning.MANAGE);
    }
    if (!subject().isEmpty() && !isSite() && !isGateway()) {
      return genericPhrase("use");
    }
    if (!subject().isEmpty() && isSite()) {
      return new Phrase("the " + String.join(" ", subject()) + " site", Phrase.ORDINARY)
          .after("use");
    }
    boolean isApi = Vocabulary.API.hasAny(words);
    if (!product.isEmpty() && subject().isEmpty() && !isApi) {
      return new Phrase(String.join(" ", product), Phrase.ORDINARY).after("use");
    }
    String noun = isApi ? "api" : isSite() ? "website" : "application";
    return new Phrase("use the " + noun, Phrase.ORDINARY);
  }

  /**
   * Returns the function name for its background work; empty if neither its name nor its channel
   * says what that is.
   *
   * @param channel the only topic or queue from which it receives, or else empty
   */
  public Optional<Phrase> work(String channel) {
    if (!subject().isEmpty()) {
      return Vocabulary.TO_WORK
          .phraseOfLast(subject())
          .or(
              () ->
                  Vocabulary.SUBJECT
                      .phraseOfLast(subject())
                      .map(unused -> Phrase.subject(subject()).after("process")))
          .or(
              () ->
                  Optional.of(new Phrase(genericPhrase("run").text(), Phrase.MINOR))
                      .filter(unused -> !isWorker() && !isScheduler()));
    }
    List<String> channelWords =
        Vocabulary.without(Vocabulary.wordsOf(channel), Vocabulary.FILLER, Vocabulary.MESSAGING);
    return channelWords.size() != 1
        ? Optional.empty()
        : Vocabulary.TO_WORK
            .phraseOfLast(channelWords)
            .or(() -> Vocabulary.SUBJECT.phraseOfLast(channelWords).map(it -> it.after("process")));
  }

  /** Whether its name is that of a known business step, such as notifications. */
  public boolean namesWork() {
    return Vocabulary.TO_WORK.phraseOfLast(subject()).isPresent();
  }

  private Phrase genericPhrase(String verb) {
    int weight =
        Vocabulary.SUBJECT.phraseOfLast(subject()).map(Phrase::weight).orElse(Phrase.MINOR);
    Phrase subject = new Phrase(String.join(" ", subject()), weight);
    // A name such as service-one reads as "use service one".
    if (subject().stream().allMatch(Vocabulary.NUMBERING::has)) {
      return subject.after(verb + " service");
    }
    return Stream.of("%s the %s service", "%s %s service")
        .map(it -> it.formatted(verb, subject.text()))
        .filter(it -> it.length() <= Phrase.MAX_LENGTH)
        .findFirst()
        .map(it -> new Phrase(it, subject.weight()))
        .orElseGet(() -> subject.after(verb));
  }
}
