package io.nodewright.cli.authoring;

import io.nodewright.cli.console.ExitException;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.packages.PackageFolder;
import io.nodewright.packages.trial.StageOutcome;
import io.nodewright.packages.trial.TrialPlan;
import io.nodewright.packages.trial.TrialRun;
import io.nodewright.packages.trial.WorkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "run",
    description = {
      "Test a package's lifecycle on a temporary, isolated host.",
      "Runs apply and config twice, then any config change or upgrade, then uninstall.",
      "Requires Linux with user namespaces, but not root."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} package run <folder> [flags]",
    footer = {
      "",
      "Exits 1 if a stage fails, is not idempotent, or the uninstall is incomplete.",
      "",
      "Examples:",
      "  kubectl nodewright package run kernel-tune --config settings='color = green'",
      "  kubectl nodewright package run nodewright.internal/host --config-file sysctl.conf",
      "  kubectl nodewright package run new --upgrade-from old --config-file settings=my.conf"
    })
public final class PackageRunCommand implements Callable<Integer> {

  private final AuthoringContext context;
  @Mixin private final PackageRunFlags flags = new PackageRunFlags();
  @Mixin private final ImageFlags image = new ImageFlags();

  @Option(names = "--keep", description = "Keep the host's directory and print its path.")
  private boolean keep;

  @Option(
      names = "--work",
      paramLabel = "<folder>",
      description = "Parent directory of the host (default: the temporary directory).")
  private String work = "";

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  public PackageRunCommand(AuthoringContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    String folder = AuthoringContext.requireArguments(arguments, 1).getFirst();
    boolean document = context.format().get().machineReadable();
    List<StageOutcome> outcomes = new ArrayList<>();
    boolean good;
    try (WorkFolder scratch = WorkFolder.make(work)) {
      TrialPlan plan =
          flags.plan(
              Path.of(folder),
              path ->
                  PackageFolder.read(
                      image.merge(
                          context, PackageSource.directory(path, scratch.path()), scratch.path())));
      Map<String, String> config = new TreeMap<>(plan.config());
      PackageSource.requireValid(folder, config);
      config.putAll(plan.change());
      PackageSource.requireValid(folder, config);
      TrialRun trial =
          new TrialRun(
              plan,
              outcome -> {
                outcomes.add(outcome);
                if (!document) {
                  show(outcome);
                }
              });
      good = runInWorkFolder(trial);
    } catch (IOException e) {
      throw AuthoringContext.failure(e);
    } catch (IllegalArgumentException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
    if (document) {
      context.printDocument(document(folder, good, outcomes));
    } else {
      context.console().result(summary(folder, good, outcomes));
    }
    if (!good) {
      throw new ExitException(1);
    }
    return 0;
  }

  private boolean runInWorkFolder(TrialRun trial) throws IOException {
    WorkFolder at = WorkFolder.make(work);
    AtomicBoolean removed = new AtomicBoolean(keep);
    Thread onInterrupt = Thread.ofPlatform().unstarted(() -> removeOnInterrupt(at, removed));
    Runtime.getRuntime().addShutdownHook(onInterrupt);
    try {
      return trial.run(at.path());
    } finally {
      if (keep) {
        context
            .console()
            .info("The host is in " + at.path() + "/host; changes to /usr are in ../usr/upper.");
      } else if (removed.compareAndSet(false, true)) {
        at.remove();
      }
    }
  }

  /// Shutdown hook for Ctrl-C: kills the temporary host's processes and deletes its directory.
  private void removeOnInterrupt(WorkFolder at, AtomicBoolean removed) {
    if (!removed.compareAndSet(false, true)) {
      return;
    }
    ProcessHandle.current().children().forEach(PackageRunCommand::kill);
    try {
      at.remove();
    } catch (IOException e) {
      context.console().info(at.path() + " could not be removed: " + e.getMessage());
    }
  }

  private static void kill(ProcessHandle child) {
    child.destroyForcibly();
    child.onExit().join();
  }

  private void show(StageOutcome outcome) {
    context.console().result("%-24s %s".formatted(outcome.stage(), outcomeText(outcome)));
    outcome.changes().forEach(change -> context.console().result("  " + change.line()));
    outcome.calls().forEach(call -> context.console().result("  ! " + call));
    if (outcome.verdict() != StageOutcome.Verdict.LEFT_OUT) {
      outcome.message().lines().forEach(line -> context.console().result("  | " + line));
    }
    context.console().flush();
  }

  private static String outcomeText(StageOutcome outcome) {
    return switch (outcome.verdict()) {
      case PASSED -> outcome.changes().isEmpty() ? "ok, nothing changed" : "ok";
      case FAILED -> "FAILED";
      case NOT_CLEAN -> "NOT CLEAN";
      case LEFT_OUT -> "not tried; " + outcome.message();
    };
  }

  private static String summary(String folder, boolean good, List<StageOutcome> outcomes) {
    if (good) {
      boolean back = outcomes.stream().anyMatch(each -> each.stage().startsWith("uninstall"));
      return folder + ": good" + (back ? "; uninstall restored the host" : "");
    }
    return folder
        + ": failed: "
        + String.join(
            ", ",
            new TreeSet<>(
                outcomes.stream().filter(o -> !o.good()).map(StageOutcome::stage).toList()));
  }

  private static ObjectNode document(String folder, boolean good, List<StageOutcome> outcomes) {
    ObjectNode json = JsonYamlPrinter.object();
    json.put("package", folder);
    json.put("good", good);
    ArrayNode stages = json.putArray("stages");
    for (StageOutcome outcome : outcomes) {
      ObjectNode stage = stages.addObject();
      stage.put("stage", outcome.stage());
      stage.put(
          "verdict",
          switch (outcome.verdict()) {
            case PASSED -> "passed";
            case FAILED -> "failed";
            case NOT_CLEAN -> "not clean";
            case LEFT_OUT -> "not tried";
          });
      ArrayNode changes = stage.putArray("changes");
      for (var change : outcome.changes()) {
        ObjectNode one = changes.addObject();
        one.put("sign", change.kind().sign());
        one.put("path", change.path());
        one.put("detail", change.detail());
      }
      ArrayNode calls = stage.putArray("calls");
      outcome.calls().forEach(calls::add);
      stage.put("told", outcome.message());
    }
    return json;
  }
}
