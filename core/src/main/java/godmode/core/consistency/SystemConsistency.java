package godmode.core.consistency;

import godmode.core.design.BusinessOperation;
import godmode.core.design.Cluster;
import godmode.core.design.DeclaredValues;
import godmode.core.design.Design;
import godmode.core.design.DesignRecordKey;
import godmode.core.design.Pacelc;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.ConsistencyLevel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the stores of a system guarantee, from their members, their replication and the decisions
 * about them. Everything that names CAP or PACELC asks this model.
 */
public final class SystemConsistency {
  private final List<DataClassGuarantee> guarantees;
  private final Map<String, OperationLevel> operationsById;
  private final Map<String, String> rpoByDataClass;

  /**
   * An operation and the level it needs.
   *
   * @param data the class of data it touches; empty if not declared
   * @param level empty while undecided
   */
  public record OperationLevel(String operation, String data, String level) {
    /** The level as a constant; empty while undecided. */
    Optional<ConsistencyLevel> needed() {
      return Attributes.CONSISTENCY.constant(level);
    }
  }

  private SystemConsistency(
      List<DataClassGuarantee> data,
      Map<String, OperationLevel> operationsById,
      Map<String, String> rpoByDataClass) {
    this.guarantees = List.copyOf(data);
    this.operationsById = operationsById;
    this.rpoByDataClass = rpoByDataClass;
  }

  /** Creates the model of one environment. */
  public static SystemConsistency of(Design design) {
    return of(List.of(design), DeclaredValues.NONE);
  }

  /**
   * Creates the model of all environments together.
   *
   * @param designs at least one
   * @param declared decisions, also about data of which the repository shows no store
   */
  public static SystemConsistency of(List<Design> designs, DeclaredValues declared) {
    Map<String, Cluster> storesById = new LinkedHashMap<>();
    // An internal store holds only the state of other infrastructure, such as a broker.
    Map<String, Cluster> internalStores = new LinkedHashMap<>();
    for (Design design : designs) {
      for (Cluster cluster : design.clusters()) {
        if (cluster.type().keepsState()) {
          (Design.isInternalStore(designs, cluster.id()) ? internalStores : storesById)
              .putIfAbsent(cluster.id(), cluster);
        }
      }
    }
    addInternalStoresWithDecisions(internalStores, storesById);
    Set<String> dataClasses = new LinkedHashSet<>(declared.keys("data"));
    dataClasses.addAll(
        new TreeSet<>(storesById.values().stream().map(Cluster::dataClass).toList()));
    List<DataClassGuarantee> guarantees = new ArrayList<>();
    Map<String, String> rpoByDataClass = new LinkedHashMap<>();
    for (String name : dataClasses) {
      List<Cluster> stores =
          storesById.values().stream().filter(store -> store.dataClass().equals(name)).toList();
      guarantees.add(guarantee(designs, declared, name, stores));
      declared
          .text(DesignRecordKey.of(Attributes.RPO.record(), name))
          .ifPresent(time -> rpoByDataClass.put(name, time));
    }
    Map<String, OperationLevel> operationsById = new LinkedHashMap<>();
    // Operations come from the design record, which all environments share.
    for (BusinessOperation operation : designs.get(0).operations()) {
      operationsById.put(
          operation.id(),
          new OperationLevel(
              operation.id(),
              operation.dataClass(),
              operation.fact(Attributes.CONSISTENCY).value().map(Object::toString).orElse("")));
    }
    return new SystemConsistency(guarantees, operationsById, rpoByDataClass);
  }

  /** What one store guarantees in one environment, by the decisions about its data. */
  public static DataClassGuarantee of(Design design, Cluster store) {
    return guarantee(List.of(design), DeclaredValues.NONE, store.dataClass(), List.of(store));
  }

  private static DataClassGuarantee guarantee(
      List<Design> designs, DeclaredValues declared, String name, List<Cluster> stores) {
    return new DataClassGuarantee(
        name,
        stores.stream().map(store -> StoreReplicationSummary.of(designs, store)).toList(),
        decisionText(declared, designs, stores, name, Attributes.READS),
        decisionText(declared, designs, stores, name, Attributes.PARTITION),
        decisionText(declared, designs, stores, name, Attributes.ELSE),
        decisionText(declared, designs, stores, name, Attributes.CONFLICTS));
  }

  /** A decision about data counts even if only a broker keeps its state in that store. */
  private static void addInternalStoresWithDecisions(
      Map<String, Cluster> internalStores, Map<String, Cluster> storesById) {
    Set<String> coveredDataClasses =
        storesById.values().stream().map(Cluster::dataClass).collect(Collectors.toSet());
    internalStores.values().stream()
        .filter(store -> !coveredDataClasses.contains(store.dataClass()))
        .filter(
            store ->
                store.declared().get(Attributes.READS).value().isPresent()
                    || store.declared().get(Attributes.PARTITION).value().isPresent())
        .forEach(store -> storesById.put(store.id(), store));
    internalStores.keySet().removeAll(storesById.keySet());
  }

  /**
   * Returns a decision from the design record, or else from the first store that has the fact;
   * empty while undecided.
   */
  private static String decisionText(
      DeclaredValues declared,
      List<Design> designs,
      List<Cluster> stores,
      String data,
      Attribute<?> attribute) {
    return declared
        .text(DesignRecordKey.of(attribute.record(), data))
        .or(
            () ->
                stores.stream()
                    .flatMap(
                        store ->
                            designs.stream().flatMap(design -> design.cluster(store.id()).stream()))
                    .flatMap(store -> store.fact(attribute).value().stream())
                    .map(Object::toString)
                    .findFirst())
        .orElse("");
  }

  /** Every class of data: those of the design record in its order, then the others. */
  public List<DataClassGuarantee> data() {
    return guarantees;
  }

  /** The class of data of that name. */
  public Optional<DataClassGuarantee> data(String name) {
    return guarantees.stream().filter(guarantee -> guarantee.data().equals(name)).findFirst();
  }

  /** The documented operations with the level they need. */
  public List<OperationLevel> operations() {
    return List.copyOf(operationsById.values());
  }

  /** {@code CP}, {@code AP} or {@code mixed}; empty while undecided, and without replicas. */
  public Optional<String> cap() {
    return commonClass(
        guarantees.stream().flatMap(guarantee -> guarantee.cap().stream()).toList(),
        isDecided(),
        "mixed");
  }

  /** The PACELC classes in use; empty while undecided, and without replicas. */
  public Optional<String> pacelc() {
    List<String> words =
        guarantees.stream()
            .flatMap(guarantee -> guarantee.pacelc().stream())
            .map(Pacelc::word)
            .toList();
    boolean isDecidedForAll =
        guarantees.stream()
            .allMatch(guarantee -> guarantee.isSingle() || guarantee.pacelc().isPresent());
    return commonClass(words, isDecidedForAll, String.join(", ", new TreeSet<>(words)));
  }

  /** Whether CAP is decided for all data; also true where no data has replicas. */
  public boolean isDecided() {
    return !guarantees.isEmpty() && guarantees.stream().allMatch(DataClassGuarantee::isDecided);
  }

  /** Whether no partition can separate replicas of any store. */
  public boolean isSingle() {
    return !guarantees.isEmpty() && guarantees.stream().allMatch(DataClassGuarantee::isSingle);
  }

  private static Optional<String> commonClass(
      List<String> words, boolean isDecidedForAll, String labelIfMixed) {
    Set<String> distinctWords = new LinkedHashSet<>(words);
    if (!isDecidedForAll || distinctWords.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(distinctWords.size() == 1 ? distinctWords.iterator().next() : labelIfMixed);
  }

  /**
   * The model with further answers, by their path in the design record; other paths are ignored.
   */
  public SystemConsistency with(Map<String, String> answers) {
    List<DataClassGuarantee> updatedGuarantees = new ArrayList<>();
    Map<String, String> updatedRpos = new LinkedHashMap<>(rpoByDataClass);
    for (DataClassGuarantee guarantee : guarantees) {
      String path = "data." + DesignRecordKey.key(guarantee.data()) + ".";
      updatedGuarantees.add(
          new DataClassGuarantee(
              guarantee.data(),
              guarantee.stores(),
              answers.getOrDefault(path + "reads", guarantee.reads()),
              answers.getOrDefault(path + "partition", guarantee.partition()),
              answers.getOrDefault(path + "else", guarantee.otherwise()),
              answers.getOrDefault(path + "conflicts.strategy", guarantee.conflicts())));
      if (answers.containsKey(path + "rpo")) {
        updatedRpos.put(guarantee.data(), answers.getOrDefault(path + "rpo", ""));
      }
    }
    Map<String, OperationLevel> updatedOperations = new LinkedHashMap<>();
    operationsById.forEach(
        (name, operation) ->
            updatedOperations.put(
                name,
                new OperationLevel(
                    name,
                    operation.data(),
                    answers.getOrDefault(
                        DesignRecordKey.of(Attributes.CONSISTENCY.record(), name),
                        operation.level()))));
    return new SystemConsistency(updatedGuarantees, updatedOperations, updatedRpos);
  }

  /** Every combination of answers that cannot hold, by class of data. */
  public List<ConflictingAnswers> impossible() {
    return findConflicts(true);
  }

  /**
   * Decisions that exclude each other under any reading. An answer about nonexistent replicas is
   * impossible, but it decides nothing and so is not a contradiction.
   */
  public List<ConflictingAnswers> contradictions() {
    return findConflicts(false);
  }

  private List<ConflictingAnswers> findConflicts(boolean checksMemberCounts) {
    List<ConflictingAnswers> conflicts = new ArrayList<>();
    for (DataClassGuarantee guarantee : guarantees) {
      ContradictoryDecisionFinder finder = new ContradictoryDecisionFinder(guarantee);
      finder
          .decisions()
          .or(() -> checksMemberCounts ? finder.members() : Optional.empty())
          .or(() -> finder.loss(rpoByDataClass.getOrDefault(guarantee.data(), "")))
          .ifPresent(conflicts::add);
      for (OperationLevel operation : operationsById.values()) {
        if (operation.data().equals(guarantee.data()) && !operation.level().isEmpty()) {
          finder.operation(operation).ifPresent(conflicts::add);
        }
      }
    }
    return List.copyOf(conflicts);
  }
}
