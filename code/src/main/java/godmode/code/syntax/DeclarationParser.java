package godmode.code.syntax;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.EnumConstantDeclaration;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.InitializerDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.nodeTypes.NodeWithAnnotations;
import com.github.javaparser.ast.nodeTypes.NodeWithModifiers;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.TypeParameter;
import godmode.code.syntax.Declaration.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts JavaParser's declarations to {@link Declaration}s. */
record DeclarationParser(TypeNameSimplifier names, BodyParser bodies) {
  /**
   * Tries the raw grammar first, which is fastest and accepts the identifiers of every language
   * level. It lacks {@code yield}, so the newest level is the fallback.
   */
  static Optional<JavaFile> parse(String path, String text) {
    CommentStrippedSource compact = new CommentStrippedSource(text);
    if (!compact.isReadable()) {
      return Optional.empty();
    }
    try {
      return parse(LanguageLevel.RAW, compact)
          .or(() -> parse(LanguageLevel.BLEEDING_EDGE, compact))
          .map(unit -> file(path, compact, unit));
    } catch (StackOverflowError e) {
      return Optional.empty(); // nested too deeply for the recursive parser
    }
  }

  private static Optional<CompilationUnit> parse(
      LanguageLevel level, CommentStrippedSource compact) {
    ParseResult<CompilationUnit> result =
        new JavaParser(
                new ParserConfiguration()
                    .setLanguageLevel(level)
                    .setAttributeComments(false)
                    .setDetectOriginalLineSeparator(false))
            .parse(compact.text());
    return result.getResult().filter(unit -> result.isSuccessful());
  }

  private static JavaFile file(String path, CommentStrippedSource compact, CompilationUnit unit) {
    List<JavaFile.Import> imports = new ArrayList<>(compact.imports());
    for (ImportDeclaration one : unit.getImports()) {
      if (!one.isModule()) {
        imports.add(new JavaFile.Import(one.getNameAsString(), one.isStatic(), one.isAsterisk()));
      }
    }
    String packageName = unit.getPackageDeclaration().map(p -> p.getNameAsString()).orElse("");
    TypeNameSimplifier names = new TypeNameSimplifier(compact, packageName, imports);
    DeclarationParser parser = new DeclarationParser(names, new BodyParser(path, compact, names));
    List<Declaration> types = unit.getTypes().stream().map(parser::type).toList();
    return new JavaFile(path, packageName, imports, names.all(), types);
  }

  private Declaration type(TypeDeclaration<?> type) {
    List<Declaration> members = new ArrayList<>();
    List<ClassOrInterfaceType> above = new ArrayList<>();
    if (type instanceof ClassOrInterfaceDeclaration declared) {
      declared.getTypeParameters().forEach(parameter -> members.add(parameter(parameter)));
      above.addAll(declared.getExtendedTypes());
      above.addAll(declared.getImplementedTypes());
    } else if (type instanceof RecordDeclaration record) {
      record.getParameters().forEach(parameter -> members.add(parameter(parameter)));
      above.addAll(record.getImplementedTypes());
    } else if (type instanceof EnumDeclaration declared) {
      declared.getEntries().forEach(constant -> members.add(constant(constant)));
      above.addAll(declared.getImplementedTypes());
    }
    type.getMembers().forEach(member -> add(member, members));
    return new Declaration(
        kind(type),
        type.getNameAsString(),
        "",
        modifiers(type),
        bodies.all(type.getAnnotations()),
        above.stream().map(names::of).toList(),
        members,
        bodies.read(Optional.empty(), type),
        bodies.at(type.getName()));
  }

  private static Kind kind(TypeDeclaration<?> type) {
    if (type instanceof ClassOrInterfaceDeclaration declared) {
      return declared.isInterface() ? Kind.INTERFACE : Kind.CLASS;
    }
    if (type instanceof RecordDeclaration) {
      return Kind.RECORD;
    }
    return type instanceof EnumDeclaration ? Kind.ENUM : Kind.ANNOTATION;
  }

  private void add(BodyDeclaration<?> member, List<Declaration> members) {
    if (member instanceof FieldDeclaration field) {
      for (VariableDeclarator one : field.getVariables()) {
        AstNode value = bodies.read(one.getInitializer(), one);
        String type = names.of(one.getType());
        members.add(member(Kind.FIELD, field, one.getNameAsString(), type, List.of(), value, one));
      }
    } else if (member instanceof MethodDeclaration method) {
      members.add(callable(Kind.METHOD, method, names.of(method.getType()), method.getBody()));
    } else if (member instanceof ConstructorDeclaration made) {
      members.add(callable(Kind.CONSTRUCTOR, made, "", Optional.of(made.getBody())));
    } else if (member instanceof CompactConstructorDeclaration made) {
      members.add(block(Kind.CONSTRUCTOR, made, bodies.read(Optional.of(made.getBody()), made)));
    } else if (member instanceof InitializerDeclaration block) {
      members.add(block(Kind.INITIALIZER, block, bodies.read(Optional.of(block.getBody()), block)));
    } else if (member instanceof TypeDeclaration<?> inner) {
      members.add(type(inner));
    }
  }

  /** The arguments of an enum constant run when the type is loaded. */
  private Declaration constant(EnumConstantDeclaration constant) {
    AstNode given =
        bodies.of(AstNode.Kind.BLOCK, "", constant, bodies.all(constant.getArguments()));
    return block(Kind.INITIALIZER, constant, given);
  }

  private Declaration block(Kind kind, Node at, AstNode body) {
    return Declaration.plain(kind, "", "", body, bodies.at(at));
  }

  private <T extends NodeWithModifiers<?> & NodeWithAnnotations<?>> Declaration member(
      Kind kind,
      T node,
      String name,
      String type,
      List<Declaration> members,
      AstNode body,
      Node at) {
    List<AstNode> annotations = bodies.all(node.getAnnotations());
    return new Declaration(
        kind, name, type, modifiers(node), annotations, List.of(), members, body, bodies.at(at));
  }

  private Declaration callable(
      Kind kind, CallableDeclaration<?> method, String type, Optional<? extends Node> body) {
    List<Declaration> parameters = method.getParameters().stream().map(this::parameter).toList();
    AstNode done = bodies.read(body, method);
    return member(kind, method, method.getNameAsString(), type, parameters, done, method.getName());
  }

  private Declaration parameter(Parameter one) {
    String type = names.of(one.getType()) + (one.isVarArgs() ? "[]" : "");
    AstNode none = bodies.read(Optional.empty(), one);
    return member(Kind.PARAMETER, one, one.getNameAsString(), type, List.of(), none, one);
  }

  private Declaration parameter(TypeParameter one) {
    String bound = one.getTypeBound().getFirst().map(names::of).orElse("");
    AstNode none = bodies.read(Optional.empty(), one);
    return Declaration.plain(Kind.TYPE_PARAMETER, one.getNameAsString(), bound, none, none.at());
  }

  private static Set<String> modifiers(NodeWithModifiers<?> declared) {
    return declared.getModifiers().isEmpty()
        ? Set.of()
        : declared.getModifiers().stream()
            .map(modifier -> modifier.getKeyword().asString())
            .collect(Collectors.toUnmodifiableSet());
  }
}
