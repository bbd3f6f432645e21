package io.nodewright.cli.authoring;

import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.packages.PackageFolder;
import io.nodewright.packages.compare.Difference;
import io.nodewright.packages.compare.PackageComparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "diff",
    description = "Compare the steps, files and config keys of two package versions.",
    customSynopsis = "${ROOT-COMMAND-NAME} package diff <older folder> <newer folder> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package diff kernel-tune-1.0 kernel-tune",
      "  kubectl nodewright package diff kernel-tune-1.0 kernel-tune -o json"
    })
public final class DiffCommand implements Callable<Integer> {

  private final AuthoringContext context;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public DiffCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    List<String> both = AuthoringContext.requireArguments(arguments, 2);
    List<Difference> differences;
    try {
      differences =
          new PackageComparison(
                  PackageFolder.read(Path.of(both.getFirst())),
                  PackageFolder.read(Path.of(both.getLast())))
              .differences();
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    }
    if (context.format().get().machineReadable()) {
      ArrayNode all = JsonYamlPrinter.object().arrayNode();
      for (Difference each : differences) {
        ObjectNode one = all.addObject();
        one.put("sign", each.sign());
        one.put("subject", each.subject());
        one.put("what", each.what());
        one.put("detail", each.detail());
      }
      context.printDocument(all);
    } else if (differences.isEmpty()) {
      context.console().info("No difference.");
    } else {
      differences.forEach(each -> context.console().result(each.line()));
    }
    return 0;
  }
}
