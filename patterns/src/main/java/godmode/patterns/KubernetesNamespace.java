package godmode.patterns;

import java.util.regex.Pattern;

/** The namespace of the resources in a generated file. */
public record KubernetesNamespace(String name) {
  private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  /** Every resource that we generate begins so. */
  private static final Pattern HEAD =
      Pattern.compile("^(metadata:\n  name: [^\n]+)$", Pattern.MULTILINE);

  public KubernetesNamespace {
    if (!isName(name)) {
      throw new IllegalArgumentException("'" + name + "' is no name of a namespace");
    }
  }

  /** Whether it is a valid Kubernetes namespace name. */
  public static boolean isName(String name) {
    return LABEL.matcher(name).matches();
  }

  /** Whether a file contains namespaced resources. */
  public static boolean matters(CodeGenerator.SourceFile file) {
    return HEAD.matcher(file.text()).find();
  }

  /** The file with its resources, and the commands that it mentions, in this namespace. */
  public CodeGenerator.SourceFile of(CodeGenerator.SourceFile file) {
    return matters(file)
        ? new CodeGenerator.SourceFile(
            file.path(),
            HEAD.matcher(file.text())
                .replaceAll("$1\n  namespace: " + name)
                .replace("kubectl -n NAMESPACE", "kubectl")
                .replace("kubectl ", "kubectl -n " + name + " "))
        : file;
  }
}
