package io.nodewright.cli.authoring;

import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.Table;
import io.nodewright.library.Catalog;
import io.nodewright.library.LibraryPackage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "list",
    description = {
      "List the packages of the standard library.",
      "They ship in the agent image of this plugin's release. No cluster is needed."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} package list [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package list",
      "  kubectl nodewright package list -o json"
    })
public final class PackageListCommand implements Callable<Integer> {
  private final AuthoringContext context;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public PackageListCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    AuthoringContext.requireArguments(arguments, 0);
    List<LibraryPackage> latest = Catalog.names().stream().map(Catalog::resolve).toList();
    if (context.format().get().machineReadable()) {
      ArrayNode all = JsonYamlPrinter.object().arrayNode();
      latest.forEach(each -> all.add(document(each)));
      context.printDocument(all);
    } else {
      Table table = new Table(List.of("IMAGE", "VERSIONS", "DESCRIPTION"));
      latest.forEach(
          each ->
              table.add(
                  List.of(
                      each.image(),
                      String.join(",", Catalog.versions(each.name())),
                      each.summary())));
      table.print(context.console());
    }
    return 0;
  }

  static ObjectNode document(LibraryPackage shown) {
    ObjectNode json =
        JsonYamlPrinter.object()
            .put("name", shown.name())
            .put("image", shown.image())
            .put("version", shown.version())
            .put("summary", shown.summary());
    ArrayNode versions = json.putArray("versions");
    Catalog.versions(shown.name()).forEach(versions::add);
    return json;
  }
}
