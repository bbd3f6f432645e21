package io.nodewright.packages.trial;

import io.nodewright.agent.inspect.Inspection;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs a package through its lifecycle on a disposable local host, stage by stage, as the operator
/// would. Implements `kubectl nodewright package run`.
public final class TrialRun {

  private final TrialPlan plan;
  private final Consumer<StageOutcome> listener;
  private boolean good = true;

  /// @param listener receives each stage's outcome when it finishes
  public TrialRun(TrialPlan plan, Consumer<StageOutcome> listener) {
    this.plan = plan;
    this.listener = listener;
  }

  /// Runs the planned stages.
  ///
  /// @param work an empty directory on a file system that supports overlayfs
  /// @return whether every stage passed or was skipped
  /// @throws IOException if the host cannot be started, or the package's files or config keys are
  ///   missing
  public boolean run(Path work) throws IOException {
    List<PackageFolder> all = new ArrayList<>(plan.before());
    all.add(plan.underTest());
    for (PackageFolder each : all) {
      requireConfig(new InstalledPackage(work, each));
    }
    try (TrialHost host = TrialHost.start(work, plan.seeds())) {
      boolean succeeded =
          !(plan.wants("apply") || plan.wants("config"))
              || runLifecycle(new TrialStages(host, plan));
      if (succeeded && !plan.before().isEmpty() && plan.wants("upgrade")) {
        upgraded(new TrialStages(host, plan), plan.before().getFirst());
      }
    }
    return good;
  }

  private void requireConfig(InstalledPackage installed) throws IOException {
    List<String> missing = installed.missing(plan.config());
    if (!missing.isEmpty()) {
      throw new IOException(
          "%s expects the config keys %s; pass them with --config KEY=VALUE or --config-file KEY=FILE"
              .formatted(installed.source().folder(), String.join(", ", missing)));
    }
  }

  /// Installs, reruns, reconfigures and uninstalls the package. Returns false if a stage failed.
  private boolean runLifecycle(TrialStages on) throws IOException {
    HostSnapshot before = on.tree();
    on.install(plan.underTest());
    if (!(askInterrupt(on, "needs-interrupt")
        && runStage("apply", on.stage("apply", "apply"))
        && runStage("config", on.stage("config", "config"))
        && askInterrupt(on, "needs-interrupt again"))) {
      return false;
    }
    if (!(interrupted(on) && rechecked(on))) {
      return false;
    }
    if (!(runStage("apply", on.again("apply again", "apply"))
        && runStage("config", on.again("config again", "config")))) {
      return false;
    }
    if (on.installed().source().config().expectedConfigFiles().isEmpty()
        && plan.change().isEmpty()) {
      // The package has no config to change.
    } else if (plan.change().isEmpty()) {
      skip("config", "config change", "pass new values with --change KEY=VALUE");
    } else if (plan.wants("config")) {
      on.configure(plan.change());
      if (!runStage("config", on.stage("config change", "config"))) {
        return false;
      }
    }
    if (plan.before().isEmpty() && on.has("upgrade")) {
      skip("upgrade", "upgrade", "pass an older version with --upgrade-from FOLDER");
    }
    return runStage("uninstall", on.uninstall("uninstall", before));
  }

  private boolean askInterrupt(TrialStages on, String name) throws IOException {
    return !on.has("needs-interrupt")
        || runStage("needs-interrupt", on.inspect(name, Inspection.NEEDS_INTERRUPT));
  }

  /// Runs `recheck`, but only if the plan asks for it: a package's checks may have side effects.
  private boolean rechecked(TrialStages on) throws IOException {
    if (!plan.recheck()) {
      return true;
    }
    String stages =
        Stream.of("apply", "config", "post-interrupt")
            .filter(plan::wants)
            .filter(stage -> !stage.equals("post-interrupt") || !plan.interrupt().isEmpty())
            .collect(Collectors.joining(","));
    return report(on.inspect("recheck", Inspection.RECHECK, stages).run());
  }

  private boolean interrupted(TrialStages on) throws IOException {
    if (plan.interrupt().isEmpty()) {
      if (on.has("post-interrupt")) {
        skip("post-interrupt", "post-interrupt", "pass an interrupt with --interrupt TYPE");
      }
      return true;
    }
    return runStage("interrupt", on.interrupt())
        && (!plan.wants("post-interrupt")
            || runStage("post-interrupt", on.stage("post-interrupt", "post-interrupt")));
  }

  /// Installs an older version, upgrades it, then uninstalls the package.
  private void upgraded(TrialStages on, PackageFolder older) throws IOException {
    HostSnapshot before = on.tree();
    String version = older.config().version();
    on.install(older);
    boolean installed =
        runStage("upgrade", on.stage("apply of " + version, "apply"))
            && runStage("upgrade", on.stage("config of " + version, "config"));
    if (installed) {
      on.install(plan.underTest());
      boolean _ =
          runStage("upgrade", on.stage("upgrade from " + version, "upgrade"))
              && runStage("upgrade", on.stage("config after upgrade", "config"))
              && runStage("uninstall", on.uninstall("uninstall after upgrade", before));
    }
  }

  private void skip(String stage, String name, String why) throws IOException {
    runStage(
        stage,
        () -> new StageOutcome(name, StageOutcome.Verdict.LEFT_OUT, List.of(), List.of(), why));
  }

  /// Runs a stage if the plan includes it, and reports the outcome.
  ///
  /// @return whether to continue
  private boolean runStage(String stage, TrialStages.StageTask work) throws IOException {
    return !plan.wants(stage) || report(work.run());
  }

  private boolean report(StageOutcome outcome) {
    listener.accept(outcome);
    good &= outcome.good();
    return outcome.shouldContinue();
  }
}
