package io.nodewright.packages.trial;

import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Runs a package through its lifecycle on a disposable local host, stage by stage, as the operator
/// would. Implements `kubectl nodewright package run`.
public final class Trial {

  private final TrialPlan plan;
  private final Consumer<StageOutcome> told;
  private boolean good = true;

  /// @param told receives each stage's outcome when it finishes
  public Trial(TrialPlan plan, Consumer<StageOutcome> told) {
    this.plan = plan;
    this.told = told;
  }

  /// Runs the planned stages.
  ///
  /// @param work an empty directory on a file system that supports overlayfs
  /// @return whether every stage passed or was skipped
  /// @throws IOException if the host cannot be started, or the package's files or config keys are
  ///   missing
  public boolean run(Path work) throws IOException {
    List<PackageFolder> all = new ArrayList<>(plan.before());
    all.add(plan.tried());
    for (PackageFolder each : all) {
      requireConfig(new InstalledPackage(work, each));
    }
    try (TrialHost host = TrialHost.start(work, plan.seeds())) {
      boolean lived =
          !(plan.wants("apply") || plan.wants("config")) || life(new TriedStages(host, plan));
      if (lived && !plan.before().isEmpty() && plan.wants("upgrade")) {
        upgraded(new TriedStages(host, plan), plan.before().getFirst());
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
  private boolean life(TriedStages on) throws IOException {
    HostTree before = on.tree();
    on.install(plan.tried());
    if (!(tell("apply", on.stage("apply", "apply"))
        && tell("config", on.stage("config", "config")))) {
      return false;
    }
    if (!interrupted(on)) {
      return false;
    }
    if (!(tell("apply", on.again("apply again", "apply"))
        && tell("config", on.again("config again", "config")))) {
      return false;
    }
    if (on.installed().source().config().expectedConfigFiles().isEmpty()
        && plan.change().isEmpty()) {
      // The package has no config to change.
    } else if (plan.change().isEmpty()) {
      leaveOut("config", "config change", "pass new values with --change KEY=VALUE");
    } else if (plan.wants("config")) {
      on.configure(plan.change());
      if (!tell("config", on.stage("config change", "config"))) {
        return false;
      }
    }
    if (plan.before().isEmpty() && on.has("upgrade")) {
      leaveOut("upgrade", "upgrade", "pass an older version with --upgrade-from FOLDER");
    }
    return tell("uninstall", on.uninstall("uninstall", before));
  }

  private boolean interrupted(TriedStages on) throws IOException {
    if (plan.interrupt().isEmpty()) {
      if (on.has("post-interrupt")) {
        leaveOut("post-interrupt", "post-interrupt", "pass an interrupt with --interrupt TYPE");
      }
      return true;
    }
    return tell("interrupt", on.interrupt())
        && (!plan.wants("post-interrupt")
            || tell("post-interrupt", on.stage("post-interrupt", "post-interrupt")));
  }

  /// Installs an older version, upgrades it, then uninstalls the package.
  private void upgraded(TriedStages on, PackageFolder older) throws IOException {
    HostTree before = on.tree();
    String version = older.config().version();
    on.install(older);
    boolean installed =
        tell("upgrade", on.stage("apply of " + version, "apply"))
            && tell("upgrade", on.stage("config of " + version, "config"));
    if (installed) {
      on.install(plan.tried());
      boolean _ =
          tell("upgrade", on.stage("upgrade from " + version, "upgrade"))
              && tell("upgrade", on.stage("config after upgrade", "config"))
              && tell("uninstall", on.uninstall("uninstall after upgrade", before));
    }
  }

  private void leaveOut(String stage, String name, String why) throws IOException {
    tell(
        stage,
        () -> new StageOutcome(name, StageOutcome.Verdict.LEFT_OUT, List.of(), List.of(), why));
  }

  /// Runs a stage if the plan includes it, and reports the outcome.
  ///
  /// @return whether to continue
  private boolean tell(String stage, TriedStages.Work work) throws IOException {
    if (!plan.wants(stage)) {
      return true;
    }
    StageOutcome outcome = work.done();
    told.accept(outcome);
    good &= outcome.good();
    return outcome.goesOn();
  }
}
