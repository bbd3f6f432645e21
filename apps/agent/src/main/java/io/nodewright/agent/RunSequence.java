package io.nodewright.agent;

import io.nodewright.agent.config.ConfigReader;
import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.host.BoundedFileReader;
import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.host.PackageDirectory;
import io.nodewright.agent.host.ResolvConf;
import io.nodewright.agent.host.SymlinkSafeTree;
import io.nodewright.agent.host.TempFiles;
import io.nodewright.agent.interrupt.InterruptRequest;
import io.nodewright.agent.interrupt.InterruptRun;
import io.nodewright.agent.record.FlagFiles;
import io.nodewright.agent.record.InterruptMarkers;
import io.nodewright.agent.record.StepLogs;
import io.nodewright.agent.record.VersionHistory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import io.nodewright.agent.settings.AgentSettings;
import io.nodewright.agent.settings.ContainerEnvironment;
import io.nodewright.agent.settings.ResourceId;
import io.nodewright.agent.step.PackageRun;
import io.nodewright.agent.step.StepCompletionTracker;
import io.nodewright.agent.step.StepContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/// Carries out a run once its arguments and settings are validated: prepares the host, then
/// performs the interrupt, or reads config.json and runs the steps.
record RunSequence(
    Agent agent,
    Invocation.Run run,
    AgentSettings settings,
    HostRoot root,
    Map<String, String> environment,
    Agent.Streams streams,
    AgentLog messages) {

  void execute() throws AgentFailure {
    if (settings.copyResolv()) {
      ResolvConf.copy(agent.container().resolvConf(), root, tempFiles());
    }
    PackageDirectory copy = new PackageDirectory(root, run.copy());
    if (run.mode() == Mode.INTERRUPT) {
      copy.prepareEmpty();
      interrupt();
      return;
    }
    copy.prepare(Path.of(settings.dataDir()), agent.container().nodeFiles());
    PackageConfig config = readConfig();
    logVersionMismatch(config);
    packageRun(config).run();
  }

  private void interrupt() throws AgentFailure {
    InterruptRequest request = parseInterrupt();
    ResourceId id = settings.resourceId();
    new InterruptRun(
            request,
            new InterruptMarkers(
                tree(settings.rootDir(), FailurePhase.MARKER),
                id.text(),
                request.type(),
                agent.clock()),
            stepContext(),
            logs(id.packageKey(), id.version()),
            messages,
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

  private PackageConfig readConfig() throws AgentFailure {
    byte[] text;
    try {
      Path file = root.resolve(run.copy() + "/config.json");
      if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException("is a directory");
      }
      text = BoundedFileReader.of(file);
    } catch (IOException e) {
      throw FailurePhase.CONFIG.failure("cannot be read: " + IoErrorMessages.of(e));
    }
    String steps = run.copy() + "/skyhook_dir/";
    ConfigReader.Result result =
        ConfigReader.read(
            text, path -> Files.exists(root.resolve(steps + path), LinkOption.NOFOLLOW_LINKS));
    for (Finding warning : result.warnings()) {
      messages.warn("config.json: " + warning.line());
    }
    return result.config();
  }

  /// Logs if config.json and the NodeWright disagree on the package's name or version. This is not
  /// an error, because many existing packages have such a mismatch.
  private void logVersionMismatch(PackageConfig config) {
    ResourceId id = settings.resourceId();
    if (!config.name().equals(id.packageKey()) || !config.version().equals(id.version())) {
      messages.info(
          "package name or version in config.json differs from the NodeWright",
          LogField.of("package", config.name() + " " + config.version()),
          LogField.of("resource", id.packageKey() + " " + id.version()));
    }
  }

  private PackageRun packageRun(PackageConfig config) throws AgentFailure {
    SymlinkSafeTree state = tree(settings.rootDir(), FailurePhase.MARKER);
    VersionHistory history = new VersionHistory(state, config.name(), messages, agent.clock());
    return new PackageRun(
        run.mode(),
        config,
        stepContext(),
        settings.alwaysRun(),
        new StepCompletionTracker(
            run.mode(), config, settings.resourceId(), state, history, agent.clock()),
        new FlagFiles(state),
        history,
        logs(config.name(), config.version()),
        messages,
        agent.stop());
  }

  private StepLogs logs(String name, String version) throws AgentFailure {
    SymlinkSafeTree tree = tree(settings.logDir(), FailurePhase.LOG);
    return new StepLogs(tree, name + "/" + version, settings.writeLogs(), agent.clock());
  }

  private SymlinkSafeTree tree(String hostPath, FailurePhase phase) throws AgentFailure {
    try {
      return new SymlinkSafeTree(root, hostPath, tempFiles());
    } catch (IOException e) {
      throw phase.failure("\"" + hostPath + "\" cannot be resolved: " + IoErrorMessages.of(e));
    }
  }

  private StepContext stepContext() {
    return new StepContext(
        root,
        settings.rootMode(),
        run.copy(),
        tempFiles(),
        environment,
        ContainerEnvironment.forSteps(environment, System.getProperty("java.home", "/")),
        streams.stdout(),
        streams.stderr());
  }

  /// Temporary file names identify the NodeWright and package but not the generation, so a run also
  /// cleans up after earlier generations. That is safe because one NodeWright never runs the same
  /// package twice at once on a host.
  private TempFiles tempFiles() {
    String owner = settings.rootDir() + " " + settings.resourceId().packageKey();
    return new TempFiles(Integer.toHexString(owner.hashCode()));
  }
}
