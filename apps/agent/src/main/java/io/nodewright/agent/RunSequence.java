package io.nodewright.agent;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.host.PackageDirectory;
import io.nodewright.agent.host.ResolvConf;
import io.nodewright.agent.host.SymlinkSafeTree;
import io.nodewright.agent.interrupt.InterruptRequest;
import io.nodewright.agent.interrupt.InterruptRun;
import io.nodewright.agent.record.FlagFiles;
import io.nodewright.agent.record.InterruptMarkers;
import io.nodewright.agent.record.StepLogs;
import io.nodewright.agent.record.VersionHistory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import io.nodewright.agent.settings.ResourceId;
import io.nodewright.agent.step.PackageRun;
import io.nodewright.agent.step.StepCompletionTracker;
import java.io.IOException;

/// Carries out a run once its arguments and settings are validated: prepares the host, then
/// performs the interrupt, or reads config.json and runs the steps.
record RunSequence(Agent agent, Invocation.Run run, PackageOnHost host) {

  void execute() throws AgentFailure {
    if (host.settings().copyResolv()) {
      ResolvConf.copy(agent.container().resolvConf(), host.root(), host.tempFiles());
    }
    if (run.mode() == Mode.INTERRUPT) {
      new PackageDirectory(host.root(), host.copy()).prepareEmpty();
      interrupt();
      return;
    }
    PackageConfig config = host.load(agent.container().nodeFiles());
    logVersionMismatch(config);
    PackageRun steps = packageRun(config);
    steps.run();
    if (run.mode() == Mode.CONFIG_CHECK) {
      new AfterConfig(host, config, agent.stop()).run(steps.history());
    }
  }

  private void interrupt() throws AgentFailure {
    InterruptRequest request = parseInterrupt();
    ResourceId id = host.settings().resourceId();
    new InterruptRun(
            request,
            new InterruptMarkers(
                tree(host.settings().rootDir(), FailurePhase.MARKER),
                id.text(),
                request.type(),
                agent.clock()),
            host.stepContext(),
            logs(id.packageKey(), id.version()),
            host.messages(),
            agent.stop())
        .run();
  }

  private InterruptRequest parseInterrupt() throws AgentFailure {
    try {
      return InterruptRequest.parse(run.data());
    } catch (AgentFailure e) {
      if (!run.shortForm()) {
        throw e;
      }
      // Three arguments were read as COPY and DATA, but the caller probably meant ROOT and COPY.
      throw AgentFailure.of(e.text() + " (three arguments mean COPY and DATA)");
    }
  }

  /// Logs if config.json and the NodeWright disagree on the package's name or version. This is not
  /// an error, because many existing packages have such a mismatch.
  private void logVersionMismatch(PackageConfig config) {
    ResourceId id = host.settings().resourceId();
    if (!config.name().equals(id.packageKey()) || !config.version().equals(id.version())) {
      host.messages()
          .info(
              "package name or version in config.json differs from the NodeWright",
              LogField.of("package", config.name() + " " + config.version()),
              LogField.of("resource", id.packageKey() + " " + id.version()));
    }
  }

  private PackageRun packageRun(PackageConfig config) throws AgentFailure {
    SymlinkSafeTree state = tree(host.settings().rootDir(), FailurePhase.MARKER);
    VersionHistory history =
        new VersionHistory(state, config.name(), host.messages(), agent.clock());
    return new PackageRun(
        run.mode(),
        config,
        host.stepContext(),
        host.settings().alwaysRun(),
        new StepCompletionTracker(
            run.mode(), config, host.settings().resourceId(), state, history, agent.clock()),
        new FlagFiles(state),
        history,
        logs(config.name(), config.version()),
        host.messages(),
        agent.stop());
  }

  private StepLogs logs(String name, String version) throws AgentFailure {
    SymlinkSafeTree tree = tree(host.settings().logDir(), FailurePhase.LOG);
    return new StepLogs(tree, name + "/" + version, host.settings().writeLogs(), agent.clock());
  }

  private SymlinkSafeTree tree(String hostPath, FailurePhase phase) throws AgentFailure {
    try {
      return new SymlinkSafeTree(host.root(), hostPath, host.tempFiles());
    } catch (IOException e) {
      throw phase.failure("\"" + hostPath + "\" cannot be resolved: " + IoErrorMessages.of(e));
    }
  }
}
