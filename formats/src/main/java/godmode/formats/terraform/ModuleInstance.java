package godmode.formats.terraform;

import godmode.core.fact.SourceLocation;
import godmode.formats.GitSubmodules;
import godmode.formats.hcl.Body;
import godmode.formats.hcl.Conversion;
import godmode.formats.hcl.EvaluationBudget;
import godmode.formats.hcl.Evaluator;
import godmode.formats.hcl.Scope;
import godmode.formats.hcl.Span;
import godmode.formats.hcl.Type;
import godmode.formats.hcl.Typing;
import godmode.formats.hcl.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** One use of a module. Each variable, local, resource and output is evaluated once, on demand. */
final class ModuleInstance implements Scope {
  /** What all modules of one stack share. */
  record Run(
      Invocation invocation,
      ModuleResolver resolver,
      Workspaces workspaces,
      EvaluationBudget budget,
      List<Resource> resources,
      List<Resource> disabled,
      StateBlocks state) {
    TerraformFiles files() {
      return resolver.files();
    }

    String rootModule() {
      return invocation.root().folder;
    }
  }

  /** The call in the repository's own files through which an installed module is reached. */
  private record OwnCall(String address, SourceLocation at) {}

  /** The instances of a local module call. */
  private record Children(CountAndForEach repetition, List<ModuleInstance> instances) {}

  /** What a module instance costs, so that a tree of empty modules is limited, too. */
  private static final int INSTANCE_STEPS = 20;

  private final Run run;
  private final Module module;
  private final Function<String, Optional<Value>> inputs;
  private final String prefix;
  private final int depth;
  private final Set<String> conditions;
  private final Optional<OwnCall> ownCall;
  private final ProviderRegions regions;
  private final Evaluator evaluator;
  private final FileFunctions fileFunctions;
  private final Map<String, Value> values = new HashMap<>();
  private final Map<String, Optional<Children>> children = new HashMap<>();

  ModuleInstance(Run run, Module root, Function<String, Optional<Value>> inputs) {
    this(run, root, inputs, "", 0, Set.of(), Optional.empty(), Optional.empty());
  }

  private ModuleInstance(
      Run run,
      Module module,
      Function<String, Optional<Value>> inputs,
      String prefix,
      int depth,
      Set<String> conditions,
      Optional<OwnCall> ownCall,
      Optional<ProviderRegions> passedRegions) {
    this.run = run;
    this.module = module;
    this.inputs = inputs;
    this.prefix = prefix;
    this.depth = depth;
    this.conditions = conditions;
    this.ownCall = ownCall;
    Typing typing = module.typing();
    this.evaluator = new Evaluator(this, run.budget(), typing);
    this.fileFunctions =
        new FileFunctions(run.files(), run.rootModule(), module.origin, run.budget(), typing);
    run.budget().spend(INSTANCE_STEPS + module.resources.size() + module.calls.size());
    this.regions = passedRegions.orElseGet(() -> ProviderRegions.ofRoot(module, evaluator));
  }

  /** Adds all resources of this module and the modules below it to the run. */
  void evaluateAll() {
    run.budget().spend(module.stateBlocks.size());
    run.state().add(module, prefix);
    module.resources.forEach(
        (name, block) -> {
          if (block.type().equals("resource")) {
            resource(name, Span.at(block.at()));
          }
        });
    module.calls.forEach(
        (name, call) ->
            children(call)
                .ifPresentOrElse(
                    local -> local.instances().forEach(ModuleInstance::evaluateAll),
                    () -> remoteModule(call, Span.at(call.at()))));
  }

  Map<String, Value> allOutputs() {
    return outputs(module.outputs.keySet(), Span.at(module.at)).entries();
  }

  @Override
  public Found resolve(List<String> path, Span at) {
    String name = path.size() > 1 ? path.get(1) : "";
    int names = Math.min(path.size(), path.get(0).equals("data") ? 3 : 2);
    String reference = String.join(".", path.subList(0, names));
    Value value =
        switch (path.get(0)) {
          case "var" -> once(reference, at, () -> variable(name, at));
          case "local" -> once(reference, at, () -> local(name, at));
          case "module" -> moduleCall(name, path.size() > 2 ? path.get(2) : "", at);
          case "path" -> Value.of(at, name.equals("module") ? relativeFolder() : ".");
          case "terraform" ->
              name.matches("workspace|env") ? workspace(at) : resource(reference, at);
          default -> resource(reference, at);
        };
    boolean isRemoteOutput =
        reference.startsWith("data.terraform_remote_state.")
            && path.size() > 4
            && path.get(3).equals("outputs")
            && value.isOfResource();
    return isRemoteOutput
        ? new Found(remoteOutput(value, path.get(4), at), 5)
        : new Found(value, names);
  }

  /** Its value is unknown, but it refers to the output, which another root module may declare. */
  private static Value remoteOutput(Value state, String output, Span at) {
    Value value = state.get("outputs", at);
    String address = state.references().iterator().next();
    return value.derivedFrom(
        List.of(value.ofResource(address + StateHandling.Shared.OUTPUT + output)));
  }

  private Value workspace(Span at) {
    return run.invocation()
        .workspace()
        .map(name -> Value.of(at, name))
        .orElseGet(() -> run.workspaces().unknown(at));
  }

  @Override
  public void undecided(String operation, List<Value> operands, Span at) {
    run.workspaces().observe(operation, operands, at);
  }

  private Value once(String key, Span at, Supplier<Value> evaluation) {
    Value value = values.get(key);
    if (value == null) {
      values.put(key, Value.unknown(at, key + " refers to itself"));
      value = evaluation.get();
      values.put(key, value);
    }
    return value;
  }

  private Value variable(String name, Span at) {
    Body.Block declared = module.variables.get(name);
    if (declared == null) {
      return Value.unknown(at, "var." + name + " is not declared");
    }
    run.budget().spend(declared.body().attributes().size());
    boolean refusesNull = Module.constant(declared, "nullable").equals(Optional.of("false"));
    Value value =
        inputs
            .apply(name)
            .filter(given -> !(refusesNull && given.isNull()))
            .or(() -> declared.body().attribute("default").map(evaluator::evaluate))
            .orElseGet(() -> Value.unknown(at, "var." + name + " has no value"));
    return hidden(
        declared,
        at,
        declared
            .body()
            .attribute("type")
            .map(type -> new Conversion(run.budget()).convert(value, Type.of(type, evaluator)))
            .orElse(value));
  }

  /** A sensitive value is dropped where it enters, so that nothing can print it. */
  private static Value hidden(Body.Block declared, Span at, Value value) {
    return Module.constant(declared, "sensitive").equals(Optional.of("true")) && !value.isNull()
        ? value.concealed(at, declared.label(0) + " is sensitive")
        : value;
  }

  private Value local(String name, Span at) {
    return Optional.ofNullable(module.locals.get(name))
        .map(evaluator::evaluate)
        .orElseGet(() -> Value.unknown(at, "local." + name + " is not declared"));
  }

  private Value resource(String reference, Span at) {
    Body.Block block = module.resources.get(reference);
    if (block == null) {
      return Value.unknown(at, reference + " has no value");
    }
    String type = reference.substring(0, reference.lastIndexOf('.'));
    return once(reference, at, () -> instantiate(type, reference, block));
  }

  private Value remoteModule(Body.Block call, Span at) {
    String reference = "module." + call.label(0);
    RemoteModule remote = run.resolver().remote(call, inOwnFiles(call.at()));
    if (!Module.isLocal(call) && run.resolver().isWithheld(remote)) {
      noteUndetermined(reference, call);
      return Value.unknown(at, reference + " was not read");
    }
    return once(reference, at, () -> instantiate(remote.address(), reference, call));
  }

  private Value instantiate(String type, String reference, Body.Block block) {
    CountAndForEach repetition = CountAndForEach.of(block, evaluator);
    noteMissingInstances(repetition, type, reference, block);
    List<Value> instances = new ArrayList<>();
    for (CountAndForEach.Instance instance : repetition.instances()) {
      run.budget().spend(INSTANCE_STEPS);
      Map<String, Value> attributes = BlockEvaluator.arguments(block.body(), instance.evaluator());
      String address = prefix + reference + instance.suffix();
      Set<String> open = conditions(repetition, reference);
      run.resources().add(resource(type, address, block, attributes, open));
      // The outputs of a module have nothing to do with its arguments of the same name.
      Map<String, Value> visible =
          new LinkedHashMap<>(block.type().equals("module") ? Map.of() : attributes);
      if (type.equals("data.template_file")) {
        fileFunctions
            .rendered(Value.map(Span.at(block.at()), attributes))
            .ifPresent(text -> visible.put("rendered", text));
      }
      instances.add(Value.map(Span.at(block.at()), visible).ofResource(address));
    }
    return repetition.collect(instances);
  }

  private Resource resource(
      String type,
      String address,
      Body.Block block,
      Map<String, Value> attributes,
      Set<String> open) {
    Map<String, Value> located = new LinkedHashMap<>(attributes);
    located.replaceAll((name, value) -> inOwnFiles(value));
    Map<String, Value> lifecycle = new HashMap<>(StateBlocks.lifecycle(block, evaluator));
    regions.of(type, block).ifPresent(it -> lifecycle.put("provider_region", it));
    return new Resource(
        type,
        address,
        inOwnFiles(block.at()),
        located,
        open,
        Map.of(),
        ownCall.map(OwnCall::address),
        lifecycle);
  }

  /** Users cannot change an installed module, so what it decides is located at their call. */
  private Value inOwnFiles(Value value) {
    if (ownCall.isEmpty()) {
      return value;
    }
    run.budget().spend(value.weight() / 4);
    return value.relocated(
        span -> run.files().isInstalled(span.start()), Span.at(ownCall.get().at()));
  }

  private SourceLocation inOwnFiles(SourceLocation at) {
    return ownCall.map(OwnCall::at).orElse(at);
  }

  private void noteMissingInstances(
      CountAndForEach repetition, String type, String name, Body.Block block) {
    if (!repetition.isCertain()) {
      noteUndetermined(name, block);
    }
    // A published module switches off most of its resources, which is nothing to report.
    if (repetition.instances().isEmpty() && ownCall.isEmpty()) {
      run.disabled().add(resource(type, prefix + name, block, Map.of(), conditions));
    }
  }

  private void noteUndetermined(String name, Body.Block block) {
    run.state().addUndetermined(new StateHandling.Address(prefix + name, inOwnFiles(block.at())));
  }

  private Set<String> conditions(CountAndForEach repetition, String reference) {
    return repetition.isCertain() ? conditions : Resource.with(conditions, prefix + reference);
  }

  /** Evaluates only the output that is asked for: modules may use each other's outputs. */
  private Value moduleCall(String name, String output, Span at) {
    Body.Block call = module.calls.get(name);
    if (call == null) {
      return Value.unknown(at, "module." + name + " is not declared");
    }
    Optional<Children> local = children(call);
    if (local.isEmpty()) {
      return remoteModule(call, at);
    }
    List<Value> outputs = new ArrayList<>();
    for (ModuleInstance child : local.get().instances()) {
      Collection<String> names = child.module.outputs.keySet();
      outputs.add(child.outputs(names.contains(output) ? List.of(output) : names, at));
    }
    return local.get().repetition().collect(outputs);
  }

  private Value outputs(Collection<String> names, Span at) {
    run.budget().spend(1L + names.size());
    Map<String, Value> outputs = new LinkedHashMap<>();
    for (String name : names) {
      Body.Block declared = module.outputs.get(name);
      if (declared != null) {
        outputs.put(name, once("output." + name, at, () -> output(declared, at)));
      }
    }
    return Value.map(at, outputs);
  }

  private Value output(Body.Block declared, Span at) {
    run.budget().spend(declared.body().attributes().size());
    Value value =
        declared.body().attribute("value").map(evaluator::evaluate).orElse(Value.nothing(at));
    return inOwnFiles(hidden(declared, at, value));
  }

  /** Empty if the module is neither in the repository nor installed. */
  private Optional<Children> children(Body.Block call) {
    String name = call.label(0);
    Optional<Children> known = children.get(name);
    if (known == null) {
      children.put(name, Optional.empty());
      known = called(call).map(called -> children(call, called));
      children.put(name, known);
    }
    return known;
  }

  private Optional<Module> called(Body.Block call) {
    Optional<Module> called = run.resolver().called(module, call, inOwnFiles(call.at()));
    String what = "module." + call.label(0);
    if (called.isEmpty() && Module.isLocal(call)) {
      String why =
          module
              .folderOf(call)
              .flatMap(folder -> GitSubmodules.whyMissing(run.files().snapshot(), folder))
              .orElse(" is not in the reviewed directory, so its resources are unknown");
      report(call.at(), what + why);
    } else if (called.isPresent() && depth >= Stack.NESTING_MAX) {
      report(call.at(), what + " is nested more than " + Stack.NESTING_MAX + " levels deep");
      return Optional.empty();
    }
    return called;
  }

  private void report(SourceLocation at, String what) {
    run.files().report(inOwnFiles(at), what);
  }

  private Children children(Body.Block call, Module called) {
    CountAndForEach repetition = CountAndForEach.of(call, evaluator);
    noteMissingInstances(
        repetition,
        Module.isLocal(call)
            ? Module.source(call)
            : run.resolver().remote(call, call.at()).address(),
        "module." + call.label(0),
        call);
    Map<String, Body.Attribute> arguments = new HashMap<>();
    run.budget().spend(call.body().attributes().size());
    call.body().attributes().forEach(argument -> arguments.put(argument.name(), argument));
    List<ModuleInstance> instances = new ArrayList<>();
    for (CountAndForEach.Instance instance : repetition.instances()) {
      String address = prefix + "module." + call.label(0) + instance.suffix();
      instances.add(
          new ModuleInstance(
              run,
              called,
              name ->
                  Optional.ofNullable(arguments.get(name))
                      .map(argument -> instance.evaluator().evaluate(argument.value())),
              address + ".",
              depth + 1,
              conditions(repetition, "module." + call.label(0)),
              ownCall.or(() -> called.origin.map(unused -> new OwnCall(address, call.at()))),
              Optional.of(regions.passedBy(call, called))));
    }
    return new Children(repetition, instances);
  }

  /** The module's folder as seen from the root module. */
  private String relativeFolder() {
    String root = run.rootModule();
    if (root.equals(module.folder)) {
      return ".";
    }
    int levels = root.isEmpty() ? 0 : root.split("/", -1).length;
    return "./" + "../".repeat(levels) + module.folder;
  }

  @Override
  public Optional<Value> call(String function, List<Value> arguments, Span at) {
    if (function.endsWith("file") && !arguments.isEmpty() && !arguments.get(0).isKnown()) {
      Value path = arguments.get(0);
      FileFunctions.resolve(run.rootModule(), path.partialText())
          .ifPresent(pattern -> run.workspaces().observeFile(path, pattern, run.files()));
    }
    return fileFunctions.call(function, arguments, at);
  }
}
