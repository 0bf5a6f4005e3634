package godmode.dev;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the catalog's table of replacements for a provider of which no current build can be run:
 * {@code dev/run ProviderSourceReplacements PROVIDER REVISION TYPE=FILE…}. It reads the top-level
 * arguments with {@code ForceNew} from the schemas in the provider's Go files.
 */
public final class ProviderSourceReplacements {

  /**
   * Matches an entry of the outermost schema, as gofmt indents it. Group 1 is the argument's name,
   * and group 2 its settings.
   */
  private static final Pattern ARGUMENT =
      Pattern.compile("(?ms)^\\t{3}\"(\\w+)\": \\{\\n(.*?)^\\t{3}},");

  private ProviderSourceReplacements() {}

  public static void main(String[] args) throws Exception {
    List<String> rows = new ArrayList<>();
    // The first two arguments are the provider and its revision.
    for (String pair : List.of(args).subList(2, args.length)) {
      String[] typeAndFile = pair.split("=", 2);
      Matcher argument = ARGUMENT.matcher(Files.readString(Path.of(typeAndFile[1])));
      while (argument.find()) {
        String schema = argument.group(2);
        if (hasSetting(schema, "ForceNew: +true")) {
          // A DiffSuppressFunc hides some changes, so those replace nothing.
          String changes = hasSetting(schema, "DiffSuppressFunc") ? "some" : "any";
          boolean isFilledWhenUnset =
              hasSetting(schema, "Computed: +true") || hasSetting(schema, "Default(Func)?:");
          // The columns are the type, the argument, the changes that replace the resource, and
          // "kept" if the argument gets a value although it is not written.
          rows.add(
              String.join(
                  "\t",
                  typeAndFile[0],
                  argument.group(1),
                  changes,
                  isFilledWhenUnset ? "kept" : ""));
        }
      }
    }
    ReplacementTables.write(args[0], "ProviderSourceReplacements from " + args[1], rows);
  }

  /**
   * Whether a pattern matches a setting of the argument itself, and not of a nested schema, which
   * is indented further.
   */
  private static boolean hasSetting(String schema, String setting) {
    return Pattern.compile("(?m)^\\t{4}" + setting).matcher(schema).find();
  }
}
