package godmode.flows;

import godmode.code.libraries.LibraryNames;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.code.values.ArithmeticExpressions;
import godmode.core.fact.SourceLocation;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.Program;
import godmode.flows.trace.SideEffect;
import godmode.flows.trace.TypeReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A number that a method reads from a database, modifies and writes back.
 *
 * @param computed where the new value is set
 * @param written where it goes to the database
 */
public record ReadModifyWrite(
    TypeReference entity, String property, AstNode computed, AstNode written) {
  private static final LibraryNames NAMES = LibraryNames.of("updates.yaml");

  private static final String VERSION = "version";

  /** How many methods an object is followed through. */
  private static final int MAX_CALL_DEPTH = 4;

  /** Returns all such updates in a method, in the order of the code. */
  public static List<ReadModifyWrite> in(TracedMethod method) {
    List<ReadModifyWrite> updates = new ArrayList<>();
    // First case: the method computes the new value itself, as in setStock(getStock() - n).
    for (PropertyAccess access : method.propertyWrites()) {
      operands(method, access).stream()
          .filter(
              oldRead -> !oldRead.variable().equals("this") && isOfSameRow(method, oldRead, access))
          .filter(
              oldRead ->
                  access.property().equals(VERSION)
                      || EntityTracker.isRead(method, oldRead.variable()))
          .findFirst()
          .flatMap(oldRead -> method.typeOf(oldRead.object()))
          .filter(entity -> !isText(method.program(), entity, access.property()))
          .flatMap(entity -> of(method, entity, access.property(), access.at(), access.variable()))
          .ifPresent(updates::add);
    }
    // Second case: the object computes it, as in stock.decrease(n).
    for (CallSite site : method.callSites()) {
      for (AstNode object : site.targets().isEmpty() ? List.<AstNode>of() : site.call().parts()) {
        String row = object.is(Kind.NAME) ? object.text() : "this";
        changedProperties(method, site, row, row.equals("this") ? 0 : MAX_CALL_DEPTH)
            .findFirst()
            .filter(
                unused ->
                    !EntityTracker.origins(method, row).isEmpty()
                        && EntityTracker.isRead(method, row))
            .flatMap(
                property ->
                    method
                        .typeOf(object)
                        .flatMap(entity -> of(method, entity, property, site.call(), row)))
            .ifPresent(updates::add);
      }
    }
    updates.sort(Comparator.comparing(update -> update.computed.at()));
    return updates;
  }

  /** Whether the number is a version counter, for which any new value will do. */
  public boolean isVersion() {
    return property.equals(VERSION);
  }

  /** The reads of the same property in the sums and differences that a new value is made of. */
  private static List<PropertyAccess> operands(TracedMethod method, PropertyAccess access) {
    SourceLocation use = access.value().at();
    List<AstNode> sums = new ArrayList<>();
    for (AstNode value : method.values().definitionsBefore(List.of(access.value()), use)) {
      sums.addAll(
          value.all(code -> ArithmeticExpressions.isArithmetic(code) || isSumOf(method, code)));
    }
    return method.values().definitionsBefore(sums, use).stream()
        .flatMap(part -> PropertyAccess.reads(method, part).stream())
        .filter(read -> read.property().equals(access.property()) && !read.variable().isEmpty())
        .toList();
  }

  private static boolean isSumOf(TracedMethod method, AstNode call) {
    return call.is(Kind.CALL)
        && !call.arguments().isEmpty()
        && method.callSite(call).stream()
            .flatMap(site -> site.targets().stream())
            .anyMatch(target -> ArithmeticExpressions.returns(target.member()));
  }

  /** Whether the write goes to the object that was read, or to another one that gets its key. */
  private static boolean isOfSameRow(
      TracedMethod method, PropertyAccess oldRead, PropertyAccess access) {
    if (oldRead.variable().equals(access.variable())) {
      return true;
    }
    return method.propertyWrites().stream()
        .filter(
            key ->
                key.object().isEquivalent(access.object()) && NAMES.matches("key", key.property()))
        .anyMatch(key -> isKeyOf(method, oldRead, key));
  }

  /**
   * Whether the key is that of the row that was read: {@code setId(old.getId())}, or {@code
   * setId(id)} if that row was found by the ID.
   */
  private static boolean isKeyOf(TracedMethod method, PropertyAccess oldRead, PropertyAccess key) {
    boolean wasFoundByKey =
        key.property().equals("id")
            && method.typeOf(oldRead.object()).equals(method.typeOf(key.object()))
            && method.dependsOnValue(oldRead.object(), key.value()::isEquivalent);
    return wasFoundByKey
        || PropertyAccess.reads(method, key.value()).stream()
            .anyMatch(read -> read.is(oldRead.variable(), key.property()));
  }

  /** Whether a property is a string, so that a sum is a concatenation. */
  private static boolean isText(Program program, TypeReference entity, String property) {
    return program
        .resolve(entity)
        .flatMap(entityType -> program.field(entityType, property))
        .map(field -> field.member().type().equals("String"))
        .orElseGet(() -> NAMES.matches("text", property));
  }

  /** The numeric properties that a call makes an object update: {@code stock.decrease(n)}. */
  private static Stream<String> changedProperties(
      TracedMethod method, CallSite site, String row, int remainingDepth) {
    List<EntityTracker.PassedObject> passedObjects =
        remainingDepth == 0 ? List.of() : EntityTracker.passedTo(method, site, row);
    return passedObjects.stream()
        .flatMap(passed -> changedProperties(passed.to(), passed.as(), remainingDepth));
  }

  private static Stream<String> changedProperties(
      TracedMethod method, String row, int remainingDepth) {
    return row.equals("this")
        ? method.propertyWrites().stream()
            .filter(access -> isOwnSum(method, access))
            .map(PropertyAccess::property)
        : method.callSites().stream()
            .flatMap(next -> changedProperties(method, next, row, remainingDepth - 1));
  }

  private static boolean isOwnSum(TracedMethod method, PropertyAccess access) {
    return access.variable().equals("this")
        && operands(method, access).stream().anyMatch(oldRead -> oldRead.variable().equals("this"))
        && method
            .type()
            .field(access.property())
            .filter(field -> !field.isStatic() && NAMES.has("numbers", field.type()))
            .isPresent();
  }

  /** A changed object is written by a later call that is given it, or by its transaction. */
  private static Optional<ReadModifyWrite> of(
      TracedMethod method, TypeReference entity, String property, AstNode change, String row) {
    Set<String> holders = row.isEmpty() ? Set.of() : EntityTracker.holders(method, row);
    for (CallSite site : method.callSites()) {
      AstNode call = site.call();
      boolean isLater = change.isBefore(call) && !change.has(call);
      boolean isGivenRow =
          call.arguments().stream()
              .anyMatch(
                  argument -> argument.has(change) || (isLater && argument.mentions(holders)));
      boolean isCalledOnRow =
          isLater
              && site.has(effect -> effect.target().equals(entity.simple()))
              && (call.receiver().is(Kind.NAME, row) || isNextInChain(method, call, change));
      if ((isGivenRow || isCalledOnRow) && method.leadsTo(site, SideEffect::changesDatabase)) {
        return Optional.of(new ReadModifyWrite(entity, property, change, call));
      }
    }
    return Optional.of(new ReadModifyWrite(entity, property, change, change))
        .filter(
            unused -> EntityTracker.isManaged(method, entity) && EntityTracker.isRead(method, row));
  }

  /**
   * Whether the write follows the change in a reactive chain: {@code .doOnNext(item ->
   * item.setCount(…)).flatMap(items::save)}.
   */
  private static boolean isNextInChain(TracedMethod method, AstNode write, AstNode change) {
    return method.any(
        chain ->
            chain.is(Kind.CALL)
                && chain.last().at().equals(write.at())
                && chain.receiver().has(change));
  }
}
