package io.nodewright.cli.authoring;

import io.nodewright.cli.console.ExitException;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.packages.lint.Issue;
import io.nodewright.packages.lint.Lint;
import io.nodewright.packages.trial.WorkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "validate",
    description = {
      "Check a package for errors and suggest fixes.",
      "Also reports shell syntax errors, unused files and checks that cannot fail."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} package validate <folder> [flags]",
    footer = {
      "",
      "Exits 1 on errors, and 0 if there are only warnings.",
      "",
      "Examples:",
      "  kubectl nodewright package validate kernel-tune",
      "  kubectl nodewright package validate kernel-tune --strict -o json"
    })
public final class ValidateCommand implements Callable<Integer> {

  private final AuthoringContext context;

  @Option(names = "--strict", description = "Treat warnings as errors.")
  private boolean strict;

  @Mixin private final ImageFlags image = new ImageFlags();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public ValidateCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    String folder = AuthoringContext.requireArguments(arguments, 1).getFirst();
    List<Issue> issues;
    try (WorkFolder work = WorkFolder.make("")) {
      issues =
          Lint.of(
              image.merge(
                  context, PackageSource.directory(Path.of(folder), work.path()), work.path()));
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    }
    if (context.format().get().machineReadable()) {
      context.printDocument(document(issues));
    } else {
      for (Issue issue : issues) {
        context.console().result(issue.line());
        context.console().result("      fix: " + issue.fix());
      }
      context.console().result(summary(folder, issues));
    }
    if (count(issues, Issue.Level.ERROR) > 0 || (strict && !issues.isEmpty())) {
      throw new ExitException(1);
    }
    return 0;
  }

  private static String summary(String folder, List<Issue> issues) {
    return issues.isEmpty()
        ? folder + ": good"
        : "%s: %s, %s"
            .formatted(
                folder,
                counted(count(issues, Issue.Level.ERROR), "error"),
                counted(count(issues, Issue.Level.WARN), "warning"));
  }

  private static long count(List<Issue> issues, Issue.Level level) {
    return issues.stream().filter(issue -> issue.level() == level).count();
  }

  private static String counted(long count, String what) {
    return count + " " + what + (count == 1 ? "" : "s");
  }

  private static ArrayNode document(List<Issue> issues) {
    ArrayNode all = JsonYamlPrinter.object().arrayNode();
    for (Issue issue : issues) {
      ObjectNode one = all.addObject();
      one.put("level", issue.level().name());
      one.put("code", issue.code());
      one.put("file", issue.file());
      one.put("place", issue.place());
      one.put("problem", issue.problem());
      one.put("fix", issue.fix());
    }
    return all;
  }
}
