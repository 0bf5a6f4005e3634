package godmode.handlers.trace;

import godmode.core.fact.SourceLocation;
import godmode.handlers.library.Action;
import godmode.handlers.library.CallRule;
import godmode.handlers.trace.Frame.ResultUse;
import godmode.handlers.tree.Expression;
import godmode.handlers.tree.FileTree;
import godmode.handlers.tree.Language;
import godmode.handlers.tree.Parts;
import godmode.handlers.tree.TypeTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Applies decorators and attributes, and registers the methods that a library's class calls. */
final class Decorators {
  private final Tracer tracer;
  private final Deque<DeclaredClass> pendingClasses = new ArrayDeque<>();

  private record DeclaredClass(OwnType type, TypeTree tree, Scope scope) {}

  Decorators(Tracer tracer) {
    this.tracer = tracer;
  }

  void noteClass(OwnType type, TypeTree tree, Scope scope) {
    if (!(tree.methods().isEmpty() && tree.decorators().isEmpty())
        // Go has neither decorators nor overriding.
        && tracer.language != Language.GO) {
      pendingClasses.add(new DeclaredClass(type, tree, scope));
    }
  }

  /** Handles the classes that were declared so far. */
  void applyToClasses() {
    while (!pendingClasses.isEmpty()) {
      DeclaredClass next = pendingClasses.remove();
      tracer.program(next.type().name, next.scope().at(next.tree().line()), () -> applyTo(next));
    }
  }

  private void applyTo(DeclaredClass declared) {
    SourceLocation at = declared.scope().at(declared.tree().line());
    List<Binding> classArguments =
        new ArrayList<>(List.of(new Binding("class", new Value.Text(declared.type().name), at)));
    for (OwnType type : tracer.types.hierarchy(declared.type())) {
      OwnType.Part part = type.parts.get(0);
      List<Binding> decoratorArguments = argumentsOf(part.tree().decorators(), part.scope());
      // The argument of a subclass hides that of its base.
      classArguments.addAll(
          decoratorArguments.stream()
              .filter(
                  it ->
                      classArguments.stream()
                          .noneMatch(existing -> existing.name().equals(it.name())))
              .toList());
    }
    for (Closure method : declared.type().methods()) {
      apply(method, classArguments);
    }
    for (LibraryObject base : tracer.types.libraryBases(declared.type())) {
      registerOverrides(declared.type(), base, classArguments, at);
    }
  }

  private void registerOverrides(
      OwnType type, LibraryObject base, List<Binding> classArguments, SourceLocation classAt) {
    boolean isGeneric =
        Arguments.ofCall(base)
            .find(Types.TYPE_OF_BASE)
            .filter(
                typeArgument ->
                    typeArgument.value() instanceof Value.Text name
                        && Reflection.isTypeParameter(name.text()))
            .isPresent();
    Optional<Expression> messageType =
        isGeneric ? tracer.reflection.argumentOfBase(type) : Optional.empty();
    // A generic base class handles messages only through the subclasses that name their type.
    FileTree file = type.parts.get(0).scope().file;
    if (isGeneric
        && messageType.isEmpty()
        && (!tracer.types.subtypes(type).isEmpty()
            // The pattern finds a use such as AddConsumer<Handler<Order>>, which another
            // application may have.
            || tracer.sources.isSharedWithout(
                file, Pattern.compile("[<(]" + Pattern.quote(type.name) + "<")))) {
      return;
    }
    List<OwnType> declaring = isGeneric ? tracer.types.hierarchy(type) : List.of(type);
    Set<String> overriddenNames = new HashSet<>();
    for (OwnType owner : declaring) {
      for (Closure method : owner.methods()) {
        String name = method.function.name();
        Optional<CallRule> rule =
            LibraryCalls.overridden(base, name)
                .filter(it -> it.does().registers() && !overriddenNames.contains(name))
                .filter(it -> isGeneric || isOverloadFor(base, method));
        if (rule.flatMap(CallRule::registeredBy)
            .filter(code -> tracer.sources.isSharedWithout(file, code))
            .isPresent()) {
          // Another application runs it. Its steps are dropped, so that its sends count nowhere
          // here.
          tracer.recorder.recordRun(
              () -> tracer.ownCalls.invoke(tracer.types.bind(method), List.of(), ResultUse.USED),
              method.at());
        } else if (rule.isPresent()) {
          SourceLocation at = owner == type ? method.at() : classAt;
          Closure handler = new Closure(method.function, method.scope, type, type.name);
          List<Binding> arguments = new ArrayList<>(handlerArguments(handler));
          if (isGeneric) {
            arguments.add(
                new Binding(
                    Types.TYPE_OF_BASE,
                    messageType
                        .<Value>map(it -> new Value.Text(Parts.lastName(it)))
                        .orElse(Value.UNKNOWN),
                    at));
          }
          arguments.addAll(classArguments);
          arguments.addAll(LibraryCalls.bindings(rule.get().sets(), at));
          tracer.register(
              new Step.Use(
                  rule.get().does(),
                  name,
                  base.result(base.type(), rule.get(), arguments),
                  handler.name(),
                  at));
        }
      }
      owner.methods().forEach(it -> overriddenNames.add(it.function.name()));
    }
  }

  /** A class can implement one generic interface for several types, with an overload for each. */
  private boolean isOverloadFor(LibraryObject base, Closure method) {
    return method.function.parameters().stream()
        .limit(1)
        .flatMap(it -> it.type().stream())
        .flatMap(
            parameterType ->
                parameterType instanceof Expression.Call generic
                    ? generic.types().stream().limit(1)
                    : Stream.of(parameterType).filter(plain -> tracer.language == Language.CSHARP))
        .map(it -> new Value.Text(Parts.lastName(it)))
        .allMatch(
            type ->
                Arguments.ofCall(base)
                    .find(Types.TYPE_OF_BASE)
                    .map(it -> it.value().equals(type))
                    .orElse(true));
  }

  /** The arguments of those decorators that belong to a library and register nothing. */
  List<Binding> argumentsOf(List<Expression> decorators, Scope scope) {
    List<Binding> arguments = new ArrayList<>();
    tracer.quietly(
        scope.at(1),
        () -> {
          for (Expression decorator : decorators) {
            if (tracer.expressions.evaluate(decorator, Frame.outside(scope, Value.UNKNOWN))
                    instanceof LibraryObject object
                && object.rule().isDescribed()
                && object.rule().does() == Action.NOTHING) {
              object.arguments().stream().filter(it -> !it.isPositional()).forEach(arguments::add);
            }
          }
        });
    return arguments;
  }

  private static List<Binding> handlerArguments(Closure function) {
    return List.of(
        new Binding("handler", function, function.at()),
        new Binding("function", new Value.Text(function.function.name()), function.at()));
  }

  /**
   * Applies the decorators of a function.
   *
   * @return what its name stands for afterwards
   */
  Value apply(Closure function, List<Binding> classArguments) {
    List<Expression> decorators = function.function.decorators();
    if (decorators.isEmpty()) {
      return function;
    }
    List<Binding> arguments = new ArrayList<>(handlerArguments(function));
    arguments.addAll(classArguments);
    // In C# and TypeScript, other attributes of a method configure the one that registers it.
    if (decorators.size() > 1 && tracer.language != Language.PYTHON) {
      arguments.addAll(argumentsOf(decorators, function.scope));
    }
    Frame frame = Frame.outside(function.scope, Value.UNKNOWN);
    Value boundValue = function;
    for (Expression decorator : decorators) {
      Expression.Call call =
          decorator instanceof Expression.Call decoratorCall
              ? decoratorCall
              : new Expression.Call(decorator, List.of(), function.function.line());
      Value callee = tracer.expressions.evaluate(call.callee(), frame);
      if (callee instanceof Closure
          && (decorator instanceof Expression.Call || tracer.language == Language.PYTHON)) {
        // The application's own decorator may register the function with a library.
        Value decoratorValue =
            decorator instanceof Expression.Call
                ? tracer.expressions.evaluate(call, frame)
                : callee;
        for (Closure decoratorFunction : Values.functionsIn(decoratorValue)) {
          Value result =
              tracer.ownCalls.invoke(
                  decoratorFunction,
                  List.of(new Binding("", function, function.at())),
                  ResultUse.USED);
          boundValue =
              Values.choices(result).stream()
                  .filter(Decorators::isTask)
                  .findFirst()
                  .orElse(boundValue);
        }
      } else if (callee instanceof LibraryObject libraryDecorator
          && LibraryCalls.describes(
              libraryDecorator.parent().orElse(libraryDecorator), libraryDecorator.type())
          && tracer.calls.evaluate(call, frame, ResultUse.USED, arguments)
              instanceof LibraryObject result) {
        if (result.rule().does() == Action.TRANSACTION) {
          tracer.ownCalls.wrapInTransaction(function, result);
        } else if (isTask(result)) {
          boundValue = result;
        }
      }
    }
    return boundValue;
  }

  /** Whether a library has made it of a function, so that the function can be sent to a worker. */
  private static boolean isTask(Value value) {
    return value instanceof LibraryObject object
        && object.rule().does() == Action.SUBSCRIBE
        && !object.rule().returns().isEmpty();
  }
}
