package godmode.templates.page;

import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Service;
import godmode.core.assembly.evidence.Connection;
import godmode.core.assembly.evidence.Omission;
import godmode.core.assembly.evidence.Topology;
import godmode.core.facts.catalog.Technology;
import godmode.core.facts.vocabulary.ComponentType;
import godmode.core.facts.vocabulary.SharedPhrases;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Words the warnings about parts that belong to the deployment but are missing from the page, such
 * as a chart whose source is in another repository.
 */
final class Omissions {
  private static final int MAJOR_GAPS_MAX = 2;

  /**
   * One warning.
   *
   * @param statement its text
   * @param isMajor whether the application or its main data may be in what is missing
   */
  private record Gap(Statement statement, boolean isMajor) {}

  private final PageContext context;
  private final List<Gap> gaps = new ArrayList<>();

  Omissions(PageContext context) {
    this.context = context;
    Map<Omission.Kind, List<Omission>> byKind = new EnumMap<>(Omission.Kind.class);
    context.deployment().stream()
        .flatMap(it -> it.omissions().stream())
        .filter(it -> !context.isForeign(it.at()))
        .forEach(it -> byKind.computeIfAbsent(it.kind(), unused -> new ArrayList<>()).add(it));
    storesElsewhere().ifPresent(gaps::add);
    byKind.values().forEach(omissions -> gap(omissions).ifPresent(gaps::add));
  }

  /** What readers must know before they trust the rest of the page. */
  List<Statement> first() {
    return gaps.stream().filter(Gap::isMajor).map(Gap::statement).limit(MAJOR_GAPS_MAX).toList();
  }

  /** The warnings that {@link #first} does not return. */
  List<Statement> rest() {
    List<Statement> first = first();
    return gaps.stream().map(Gap::statement).filter(it -> !first.contains(it)).toList();
  }

  /**
   * The warning about omissions of one kind. It is empty if the design already has what they could
   * contain.
   */
  private Optional<Gap> gap(List<Omission> omissions) {
    List<String> names = omissions.stream().map(Omission::name).distinct().toList();
    Omission first = omissions.get(0);
    Sentence sentence = context.about(first, List.of(first.at()));
    boolean isSingular = names.size() == 1;
    boolean lacksApplication =
        context.functions().isEmpty()
            && context.design().services().stream()
                .noneMatch(it -> context.isDeployed(it) && it.type() == ComponentType.SERVICE);
    return switch (first.kind()) {
      case WORKFLOW ->
          Optional.of(
              new Gap(
                  sentence
                      .text("godmode did not read ")
                      .names(names)
                      .cited()
                      .text(", which may deploy production")
                      .end(),
                  /* isMajor= */ context.design().environment().isBeforeProduction()));
      // A Terraform module whose source is not in the repository.
      case MODULE ->
          Optional.of(
              new Gap(sourceElsewhere(sentence, /* noun= */ "", names), /* isMajor= */ true));
      case APPLICATION ->
          Optional.of(
              new Gap(
                  sourceElsewhere(sentence, "the Argo CD application", names),
                  /* isMajor= */ true));
      // A missing chart is only major if the application itself may be in it.
      case CHART ->
          Optional.of(new Gap(sourceElsewhere(sentence, "the chart", names), lacksApplication));
      case UNSUPPORTED_STORE ->
          Optional.of(
              new Gap(
                  sentence
                      .text("This page lacks ")
                      .names(names)
                      .cited()
                      .text(": godmode does not support such stores")
                      .end(),
                  /* isMajor= */ true));
      // Terraform variables leave a store without instances, which matters if no database remains.
      case SWITCHED_OFF ->
          gapUnless(
              hasComponentOfType(ComponentType.DATABASE),
              sentence
                  .text("The variable values in these files switch off ")
                  .names(names)
                  .cited()
                  .text("; if you deploy with others, put them in a ")
                  .code(".tfvars")
                  .text(" file"),
              /* isMajor= */ true);
      // The programs of a virtual machine, or of a Kubernetes cluster that a cloud stack creates,
      // are unknown. That matters only if no application was found elsewhere.
      case MACHINE ->
          gapUnless(
              !lacksApplication,
              sentence.text("This page does not show what runs on ").names(names).cited(),
              /* isMajor= */ true);
      case CLUSTER ->
          gapUnless(
              !lacksApplication,
              sentence
                  .text(
                      "No application was found for the Kubernetes cluster"
                          + (isSingular ? " " : "s "))
                  .names(names)
                  .cited(),
              /* isMajor= */ true);
      // The services know only a local address of Kafka. The warning is about the assumption that
      // they reach the broker, so it needs a connection that is shown.
      case KAFKA_ADDRESS ->
          gapUnless(
              !hasDeployedKafkaClient(),
              sentence
                  .text("The only Kafka address found in the settings of the services is ")
                  .names(names)
                  .cited()
                  .text(", which does not lead to another container; this page assumes that they")
                  .text(" reach the broker"),
              /* isMajor= */ true);
      // The code has a client library, which matters if the page shows no server for it.
      case MAIL_CLIENT ->
          gapUnless(
              hasComponentOfType(ComponentType.MAIL),
              clientOfMissingServer(sentence, "mail server"),
              /* isMajor= */ false);
      case OBJECT_STORE_CLIENT ->
          gapUnless(
              hasComponentOfType(ComponentType.OBJECT_STORE),
              clientOfMissingServer(sentence, "object store"),
              /* isMajor= */ false);
    };
  }

  private static Statement sourceElsewhere(Sentence sentence, String noun, List<String> names) {
    boolean isSingular = names.size() == 1;
    return sentence
        .text("The " + (isSingular ? "source of " : "sources of "))
        .text(noun.isEmpty() ? "" : noun + (isSingular ? " " : "s "))
        .names(names)
        .cited()
        .text((isSingular ? " is" : " are") + " not in this repository, so parts may be missing")
        .end();
  }

  private static Sentence clientOfMissingServer(Sentence sentence, String server) {
    return sentence
        .text("The code can use an external " + server)
        .cited()
        .text(", which is not shown");
  }

  private static Optional<Gap> gapUnless(boolean isCovered, Sentence sentence, boolean isMajor) {
    return isCovered ? Optional.empty() : Optional.of(new Gap(sentence.end(), isMajor));
  }

  private boolean hasComponentOfType(ComponentType type) {
    return context.analysis().graph().nodes().stream()
        .anyMatch(
            it ->
                (it instanceof Cluster store && store.type() == type)
                    || (it instanceof Service service && service.type() == type));
  }

  /** The product of a store of another deployment, or else its name. */
  private String product(String store) {
    return context.review().designs().stream()
        .flatMap(it -> it.cluster(store).flatMap(Cluster::technology).stream())
        .map(Technology::name)
        .findFirst()
        .orElse(store);
  }

  private boolean hasDeployedKafkaClient() {
    return context.review().topology().of(context.design().environment()).connections().stream()
        .filter(it -> context.design().service(it.source()).filter(context::isDeployed).isPresent())
        .flatMap(it -> context.design().cluster(it.target()).stream())
        .anyMatch(store -> store.runs("kafka") && context.isDeployed(store));
  }

  /** The stores that its services use in other deployments, where this one has none of the kind. */
  private Optional<Gap> storesElsewhere() {
    Topology topology = context.review().topology();
    Map<String, Connection> connectionsByProduct = new LinkedHashMap<>();
    for (Connection connection : topology.connections()) {
      if (context.design().service(connection.source()).filter(context::isDeployed).isPresent()
          && context.analysis().graph().node(connection.target()).isEmpty()) {
        topology
            .component(connection.target())
            .filter(it -> it.type() == ComponentType.DATABASE || it.type() == ComponentType.BROKER)
            .filter(it -> !hasComponentOfType(it.type()))
            .ifPresent(it -> connectionsByProduct.putIfAbsent(product(it.id()), connection));
      }
    }
    return connectionsByProduct.values().stream()
        .findFirst()
        .map(
            connection ->
                new Gap(
                    context
                        .about(connection, context.definition(connection.source()))
                        .text(
                            "The services can use "
                                + SharedPhrases.list(List.copyOf(connectionsByProduct.keySet())))
                        .text(connectionsByProduct.size() == 1 ? ", which is" : ", which are")
                        .text(" not shown: godmode found no server or address in this deployment")
                        .end(),
                    /* isMajor= */ !hasComponentOfType(ComponentType.DATABASE)));
  }
}
