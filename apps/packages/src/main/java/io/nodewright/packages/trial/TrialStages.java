package io.nodewright.packages.trial;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.inspect.Inspection;
import io.nodewright.agent.inspect.InspectionReport;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds the tasks that run a package's stages on a [TrialHost] and check their effects.
final class TrialStages {

  /// Paths that the agent, the standard library and the stubs keep state in. They do not count as
  /// changes.
  private static final List<String> IGNORED_PATHS =
      List.of(
          InstalledPackage.STATE,
          InstalledPackage.LOGS,
          "/var/lib/nodewright",
          "/run/nodewright-os-updates.*",
          "/var/log/nodewright-os-updates.*",
          "/run/trial");

  private static final String BANNER_END = "-".repeat(20) + "\n";

  /// Matches the header that the agent prints before a step.
  private static final Pattern HEADER =
      Pattern.compile("[a-z-]+ (?<path>\\S+) \\[.*] \\[.*] Idempotence[.]\\w+ (True|False)");

  /// Matches the agent's error for a failed step.
  private static final Pattern STEP_FAILURE =
      Pattern.compile("agent: msg=\"(?<text>.*)\" stage=\"[a-z-]+\" step=.*");

  private final TrialHost host;
  private final TrialPlan plan;

  /// Paths that the interrupt changed. The uninstall is not expected to restore them.
  private final Set<String> byInterrupt = new HashSet<>();

  private @Nullable InstalledPackage present;

  TrialStages(TrialHost host, TrialPlan plan) {
    this.host = host;
    this.plan = plan;
  }

  /// A stage that has not run yet.
  interface StageTask {
    StageOutcome run() throws IOException;
  }

  HostSnapshot tree() throws IOException {
    return host.tree(IGNORED_PATHS);
  }

  InstalledPackage installed() {
    InstalledPackage here = present;
    if (here == null) {
      throw new IllegalStateException("nothing is installed");
    }
    return here;
  }

  /// Copies a package to the host and uses it for the following stages.
  void install(PackageFolder source) throws IOException {
    InstalledPackage next = new InstalledPackage(host.root(), source);
    if (!next.equals(present)) {
      next.install(plan.config(), plan.labels());
      present = next;
    }
  }

  void configure(Map<String, String> config) throws IOException {
    installed().configure(config);
  }

  boolean has(String stage) {
    return Mode.of(stage)
        .filter(mode -> !installed().source().config().steps(mode).isEmpty())
        .isPresent();
  }

  /// Runs a stage and its check.
  StageTask stage(String name, String stage) {
    return () -> runWithCheck(name, stage, tree());
  }

  /// Reruns a stage and its check, and verifies that no file changes.
  StageTask again(String name, String stage) {
    return () -> {
      StageOutcome outcome = runWithCheck(name, stage, tree());
      return outcome.changes().isEmpty()
          ? outcome
          : notClean(
              outcome, "not idempotent: a second run must not rewrite files that are up to date");
    };
  }

  /// Runs the uninstall and verifies that the host matches `before`.
  StageTask uninstall(String name, HostSnapshot before) {
    return () -> {
      StageOutcome outcome = runWithCheck(name, "uninstall", tree());
      if (outcome.verdict() != StageOutcome.Verdict.PASSED) {
        return outcome;
      }
      List<FileChange> left = new ArrayList<>(before.changesTo(tree()));
      left.removeIf(change -> change.rewrittenUnchanged() || byInterrupt.contains(change.path()));
      if (left.isEmpty()) {
        return outcome;
      }
      StringBuilder text = new StringBuilder("uninstall did not restore the host:\n");
      left.forEach(change -> text.append(change.line()).append('\n'));
      return notClean(outcome, text.toString());
    };
  }

  /// Runs an inspection, and verifies that it changes nothing, has no error and finds no drift.
  StageTask inspect(String name, Inspection inspection, String... stages) {
    return () -> {
      HostSnapshot before = tree();
      List<String> arguments =
          new ArrayList<>(List.of(inspection.id(), "/root", installed().copy()));
      arguments.addAll(List.of(stages));
      TrialHost.CommandResult result = agent(arguments);
      List<FileChange> changes = before.changesTo(tree());
      Optional<InspectionReport> report = InspectionReport.parse(result.stdout());
      if (report.isEmpty()
          || report.get().failed()
          || report.get().result() == InspectionReport.Result.DRIFTED
          || report.get().result() == InspectionReport.Result.OUTDATED) {
        String why =
            report
                .map(each -> String.join("\n", each.details()))
                .orElseGet(() -> failureOutput(result));
        return new StageOutcome(name, StageOutcome.Verdict.FAILED, changes, host.calls(), why);
      }
      StageOutcome outcome =
          new StageOutcome(
              name,
              StageOutcome.Verdict.PASSED,
              changes,
              host.calls(),
              report.get().result().word());
      return changes.isEmpty()
          ? outcome
          : notClean(
              outcome, "these steps run on a node that is in service, and must change nothing");
    };
  }

  StageTask interrupt() {
    return () -> {
      HostSnapshot before = tree();
      String data =
          Base64.getEncoder().encodeToString(plan.interrupt().getBytes(StandardCharsets.UTF_8));
      TrialHost.CommandResult result =
          agent(List.of("interrupt", "/root", installed().copy(), data));
      if (result.code() == 0) {
        result =
            agent(List.of("interrupt", "/root", installed().copy(), data)); // confirms any reboot
      }
      StageOutcome outcome = outcome("interrupt", result, before);
      outcome.changes().forEach(change -> byInterrupt.add(change.path()));
      return outcome;
    };
  }

  private StageOutcome runWithCheck(String name, String stage, HostSnapshot before)
      throws IOException {
    TrialHost.CommandResult result = agent(List.of(stage, "/root", installed().copy()));
    if (result.code() == 0) {
      result = agent(List.of(stage + "-check", "/root", installed().copy()));
    }
    return outcome(name, result, before);
  }

  private TrialHost.CommandResult agent(List<String> arguments) throws IOException {
    Map<String, String> environment = installed().environment(plan.environment(), "1");
    return host.agent(environment, arguments, plan.timeout());
  }

  private StageOutcome outcome(String name, TrialHost.CommandResult result, HostSnapshot before)
      throws IOException {
    List<FileChange> changes = new ArrayList<>(before.changesTo(tree()));
    // The agent copies root_dir to the host in every stage. Do not report those files as changed if
    // their content is the same.
    changes.removeIf(
        change -> change.rewrittenUnchanged() && installed().isInRootDir(change.path()));
    return result.code() == 0
        ? new StageOutcome(name, StageOutcome.Verdict.PASSED, changes, host.calls(), "")
        : new StageOutcome(
            name, StageOutcome.Verdict.FAILED, changes, host.calls(), failureOutput(result));
  }

  private static StageOutcome notClean(StageOutcome outcome, String why) {
    return new StageOutcome(
        outcome.stage(),
        StageOutcome.Verdict.NOT_CLEAN,
        outcome.changes(),
        outcome.calls(),
        why.strip());
  }

  /// The failed step's message, the output and any other errors, without the banner and other log
  /// lines.
  private static String failureOutput(TrialHost.CommandResult result) {
    int end = result.stdout().lastIndexOf(BANNER_END);
    String out = end < 0 ? result.stdout() : result.stdout().substring(end + BANNER_END.length());
    List<String> lines = new ArrayList<>();
    for (String line : out.lines().toList()) {
      Matcher header = HEADER.matcher(line);
      lines.add(header.matches() ? "step " + header.group("path") : line);
    }
    result
        .stderr()
        .lines()
        .filter(line -> !line.matches("time=\\S+ level=(INFO|WARN) .*"))
        .map(line -> line.replaceFirst("^time=\\S+ level=ERROR ", "agent: "))
        .map(line -> line.replaceFirst(" log=\"[^\"]*\"", "")) // deleted with the host
        .forEach(lines::add);
    Matcher failure = STEP_FAILURE.matcher(lines.isEmpty() ? "" : lines.getLast());
    if (failure.matches()) {
      lines.removeLast();
      lines.addFirst(failure.group("text"));
    }
    return String.join("\n", lines);
  }
}
