package io.nodewright.cli.authoring;

import io.nodewright.library.ConfigKey;
import io.nodewright.library.LibraryPackage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "show",
    description = "Describe a package of the standard library and its configMap keys.",
    customSynopsis = "${ROOT-COMMAND-NAME} package show <name>[:<version>] [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package show host",
      "  kubectl nodewright package show os-updates:1.0.0 -o json"
    })
public final class PackageShowCommand implements Callable<Integer> {
  private final AuthoringContext context;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public PackageShowCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    LibraryPackage shown =
        PackageSource.resolve(AuthoringContext.requireArguments(arguments, 1).getFirst());
    if (context.format().get().machineReadable()) {
      context.printDocument(document(shown));
    } else {
      context.console().text(text(shown));
    }
    return 0;
  }

  /// Renders the package as a YAML entry of `spec.packages`, with its descriptions as comments.
  private static String text(LibraryPackage shown) {
    StringBuilder text = new StringBuilder(comment(shown.summary() + ".\n" + shown.description()));
    text.append(
        "image: %s\nversion: %s\nconfigMap: # every key is optional; the values are examples\n"
            .formatted(shown.image(), shown.version()));
    for (ConfigKey key : shown.keys()) {
      String title = key.title().equals(key.exampleKey()) ? "" : key.title() + "\n";
      text.append('\n')
          .append(
              (comment(title + key.description())
                      + key.exampleKey()
                      + ": |\n"
                      + key.example().indent(2))
                  .indent(2));
    }
    return text.toString();
  }

  private static String comment(String text) {
    return text.lines().map(line -> "# " + line + "\n").collect(Collectors.joining());
  }

  private static ObjectNode document(LibraryPackage shown) {
    ObjectNode json =
        PackageListCommand.document(shown)
            .put("description", shown.description().replace('\n', ' '));
    ArrayNode keys = json.putArray("keys");
    for (ConfigKey key : shown.keys()) {
      keys.addObject()
          .put("key", key.title())
          .put("description", key.description().replace('\n', ' '))
          .put("interrupt", key.interrupt())
          .put("example", key.example());
    }
    return json;
  }
}
