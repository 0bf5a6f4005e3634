package godmode.handlers.trace;

import godmode.handlers.library.Action;
import godmode.handlers.trace.Frame.ResultUse;
import godmode.handlers.tree.Expression;
import godmode.handlers.tree.FileTree;
import godmode.handlers.tree.FunctionTree;
import godmode.handlers.tree.Language;
import godmode.handlers.tree.Parts;
import godmode.handlers.tree.TypeTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes objects of the application's classes, and values of declared types. */
final class Types {
  static final String TYPE_OF_BASE = "typeOfBase";

  private static final int INSTANCES_MAX = 3;
  private static final int HIERARCHY_MAX = 12;

  private final Tracer tracer;
  private final Set<OwnType> typesWithTriedConstructor = new HashSet<>();
  private final Map<String, OwnType> goTypes = new HashMap<>();

  Types(Tracer tracer) {
    this.tracer = tracer;
  }

  /**
   * Adds a declaration to a scope. In Go, all declarations of one name in a package are one type.
   */
  OwnType declare(TypeTree tree, Scope scope) {
    String path = scope.file.path();
    OwnType type =
        tracer.language == Language.GO && scope.parent == null
            ? goTypes.computeIfAbsent(
                path.substring(0, path.lastIndexOf('/') + 1) + tree.name(),
                key -> new OwnType(tree.name()))
            : new OwnType(tree.name());
    type.parts.add(new OwnType.Part(tree, scope));
    scope.variables.put(tree.name(), type);
    return type;
  }

  private List<Value> bases(OwnType type) {
    if (type.bases == null) {
      type.bases = List.of();
      if (tracer.language == Language.GO) {
        tracer
            .sources
            .declaring(type.parts.get(0).scope().file, type.name)
            .forEach(tracer.names::load);
      }
      List<Value> bases = new ArrayList<>();
      for (OwnType.Part part : List.copyOf(type.parts)) {
        part.tree().bases().forEach(it -> bases.add(base(it, part)));
      }
      type.bases = bases;
    }
    return type.bases;
  }

  private Value base(Expression written, OwnType.Part part) {
    boolean isGeneric = written instanceof Expression.Call call && !call.types().isEmpty();
    Expression name = isGeneric ? ((Expression.Call) written).callee() : written;
    Value base =
        tracer.names.wholeExport(
            tracer.expressions.evaluate(name, Frame.outside(part.scope(), Value.UNKNOWN)));
    if (base instanceof LibraryObject object) {
      List<Binding> arguments =
          isGeneric ? List.of(typeArgument((Expression.Call) written, part.scope())) : List.of();
      return object.isConstant()
          ? LibraryObject.declared(object.library(), object.type(), arguments)
          : object;
    }
    return base;
  }

  /** The name of the first type argument of a base. */
  static Binding typeArgument(Expression.Call call, Scope scope) {
    return new Binding(
        TYPE_OF_BASE, new Value.Text(Parts.lastName(call.types().get(0))), scope.at(call.line()));
  }

  /** A type and the application's types above it, the nearest first. */
  List<OwnType> hierarchy(OwnType type) {
    List<OwnType> found = new ArrayList<>(List.of(type));
    for (int i = 0; i < found.size() && i < HIERARCHY_MAX; i++) {
      for (Value base : bases(found.get(i))) {
        if (base instanceof OwnType own && !found.contains(own)) {
          found.add(own);
        }
      }
    }
    return found;
  }

  /** The application's types below a type in C#. */
  List<OwnType> subtypes(OwnType type) {
    List<OwnType> found = new ArrayList<>(List.of(type));
    for (int i = 0; i < found.size() && i < HIERARCHY_MAX; i++) {
      OwnType base = found.get(i);
      for (FileTree file : tracer.sources.extending(base.name)) {
        for (Value value : List.copyOf(tracer.names.load(file).variables.values())) {
          if (value instanceof OwnType own && !found.contains(own) && bases(own).contains(base)) {
            found.add(own);
          }
        }
      }
    }
    return found.subList(1, found.size());
  }

  /** The classes of libraries that a type extends. */
  List<LibraryObject> libraryBases(OwnType type) {
    return hierarchy(type).stream()
        .flatMap(it -> bases(it).stream())
        .filter(LibraryObject.class::isInstance)
        .map(LibraryObject.class::cast)
        .toList();
  }

  /**
   * The method of a name that fits a number of arguments best. A running one means {@code super}.
   */
  Optional<Closure> method(OwnType type, String name, int arguments) {
    List<Closure> methods = new ArrayList<>();
    for (OwnType declaring : hierarchy(type)) {
      methods.addAll(declaring.methods(name));
    }
    if (methods.size() <= 1) {
      return methods.isEmpty() ? Optional.empty() : Optional.of(methods.get(0));
    }
    return methods.stream()
        .min(
            Comparator.comparing(tracer.ownCalls::isRunning)
                .thenComparing(
                    it ->
                        tracer.language == Language.CSHARP
                            && it.function.parameters().size() != arguments));
  }

  Value construct(OwnType type, List<Binding> arguments) {
    Optional<Closure> constructor = method(type, FunctionTree.CONSTRUCTOR, arguments.size());
    if (tracer.language == Language.GO && arguments.size() == 1) {
      return arguments.get(0).value(); // a conversion
    }
    Instance instance = new Instance(type);
    instance.isFromMessage = arguments.stream().anyMatch(it -> Values.isFromMessage(it.value()));
    if (type.instances.size() < INSTANCES_MAX && !instance.isFromMessage) {
      type.instances.add(instance);
    }
    if (constructor.isPresent()) {
      tracer.ownCalls.invoke(constructor.get().on(instance), arguments, ResultUse.AWAITED);
    } else {
      arguments.stream()
          .filter(it -> !it.isPositional())
          .forEach(it -> instance.fields.put(it.name(), it.value()));
    }
    return instance;
  }

  /**
   * The objects that the program has made of a type; else one that is made as a framework would.
   */
  Value anyInstance(OwnType type) {
    if (type.instances.isEmpty()) {
      if (tracer.isQuiet()) {
        make(type);
      } else {
        OwnType.Part part = type.parts.get(0);
        tracer.program(type.name, part.scope().at(part.tree().line()), () -> make(type));
      }
    }
    return Values.anyOf(type.instances);
  }

  /** In Go, the function {@code NewOrders} is the constructor of the type {@code Orders}. */
  private void make(OwnType type) {
    if (tracer.language == Language.GO
        && !type.name.isEmpty()
        && typesWithTriedConstructor.add(type)) {
      String name = "New" + Character.toUpperCase(type.name.charAt(0)) + type.name.substring(1);
      if (tracer.names.read(name, Frame.outside(type.parts.get(0).scope(), Value.UNKNOWN))
              instanceof Closure constructor
          && !tracer.ownCalls.isRunning(constructor)
          && tracer.ownCalls.invoke(constructor, List.of(), ResultUse.AWAITED)
              instanceof Instance made
          && type.instances.isEmpty()) {
        type.instances.add(made);
      }
    }
    if (type.instances.isEmpty() && construct(type, List.of()) instanceof Instance made) {
      made.isAssumed = true;
    }
  }

  /** Gives a method an object, if it has only its class. */
  Closure bind(Closure function) {
    return function.self instanceof OwnType type ? function.on(anyInstance(type)) : function;
  }

  /** A value, or what its declared type says if that is more. */
  Value refine(Value value, Optional<Expression> type, Scope scope) {
    boolean saysLittle =
        value instanceof Value.Unknown unknown
            ? unknown.wrapped().isEmpty()
            : value instanceof LibraryObject object
                && object.library().target().isEmpty()
                && object.origin() == LibraryObject.Origin.CALL
                && !object.rule().isDescribed();
    if (type.isEmpty() || !saysLittle) {
      return value;
    }
    Value declared =
        tracer.names.wholeExport(
            tracer.expressions.evaluate(
                withoutTypeArguments(type.get()), Frame.outside(scope, Value.UNKNOWN)));
    boolean isFromMessage = Values.isFromMessage(value);
    if (declared instanceof OwnType own) {
      return isFromMessage ? blank(own, true) : anyInstance(own);
    }
    if (declared instanceof LibraryObject object
        && !(value instanceof LibraryObject given && given.library() == object.library())) {
      LibraryObject typed =
          object.isConstant() && !object.rule().isDescribed()
              ? LibraryObject.declared(object.library(), object.type(), List.of())
              : object.member(object.type(), object.rule());
      typed.isFromMessage = isFromMessage;
      return object.library().target().isEmpty()
              && !object.library().startsTracing()
              && object.library().calls().stream().noneMatch(it -> it.does() == Action.DISPATCH)
              && !object.rule().isDescribed()
          ? value
          : typed;
    }
    return value;
  }

  private static Expression withoutTypeArguments(Expression type) {
    return type instanceof Expression.Call call && !call.types().isEmpty() ? call.callee() : type;
  }

  static Instance blank(OwnType type, boolean isFromMessage) {
    Instance instance = new Instance(type);
    instance.isFromMessage = isFromMessage;
    instance.isAssumed = true;
    return instance;
  }
}
