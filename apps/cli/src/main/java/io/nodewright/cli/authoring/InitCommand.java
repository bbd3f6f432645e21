package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Failure;
import io.nodewright.packages.skeleton.Skeleton;
import io.nodewright.packages.skeleton.SkeletonInterrupt;
import io.nodewright.packages.skeleton.SkeletonStage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "init",
    description = {
      "Create a working package, with a script and a check for each stage.",
      "Prompts for missing options on a terminal, and uses the defaults otherwise."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} package init <name> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright package init kernel-tune",
      "  kubectl nodewright package init kernel-tune --stages apply,config,upgrade,uninstall \\",
      "    --interrupt service:containerd"
    })
public final class InitCommand implements Callable<Integer> {

  private static final String STAGES = "apply,config,uninstall";
  private final AuthoringContext context;

  @Option(
      names = "--directory",
      paramLabel = "<folder>",
      description = "Directory to create (default: the package's name).")
  private String directory = "";

  @Option(
      names = "--stages",
      paramLabel = "<stages>",
      description =
          "Any of apply, config, upgrade, post-interrupt, uninstall (default: " + STAGES + ").")
  private String stages = "";

  @Option(
      names = "--interrupt",
      paramLabel = "<interrupt>",
      description =
          "Interrupt: none, reboot, restartAllServices or service:<name> (default: none).")
  private String interrupt = "";

  @Option(
      names = "--package-version",
      paramLabel = "<version>",
      description = "Initial version (default: 1.0.0).")
  private String version = "";

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public InitCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    String name = AuthoringContext.requireArguments(arguments, 1).getFirst();
    Skeleton skeleton = skeleton(name);
    Path folder = Path.of(directory.isEmpty() ? name : directory);
    if (context.dryRun().getAsBoolean()) {
      skeleton.files(folder.toString()).keySet().forEach(file -> show(folder.resolve(file)));
      return 0;
    }
    try {
      skeleton.write(folder).forEach(file -> show(folder.resolve(file)));
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    }
    boolean config = skeleton.stages().contains(SkeletonStage.CONFIG);
    context
        .console()
        .info(
            "Next: kubectl nodewright package validate %s, then package run %s%s"
                .formatted(folder, folder, config ? " --config settings='color = green'" : ""));
    return 0;
  }

  private void show(Path file) {
    context.console().result(file.toString());
  }

  private Skeleton skeleton(String name) {
    try {
      String chosen = valueOrPrompt(stages, "Stages (" + SkeletonStage.allIds() + ")", STAGES);
      String proposed = valueOrPrompt(interrupt, "Interrupt (none, reboot, service:NAME)", "none");
      String first = valueOrPrompt(version, "Version", "1.0.0");
      return new Skeleton(
          name,
          first,
          Skeleton.stages(List.of(chosen.split("[, ]+", -1))),
          SkeletonInterrupt.parse(proposed));
    } catch (IllegalArgumentException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
  }

  private String valueOrPrompt(String flag, String question, String defaultValue) {
    if (!flag.isEmpty()) {
      return flag;
    }
    return context.interactive().getAsBoolean()
        ? context.console().prompt(question, defaultValue)
        : defaultValue;
  }
}
