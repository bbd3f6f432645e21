package io.nodewright.agent;

import io.nodewright.agent.config.ConfigReader;
import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.host.BoundedFileReader;
import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.host.PackageDirectory;
import io.nodewright.agent.host.TempFiles;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.settings.AgentSettings;
import io.nodewright.agent.settings.ContainerEnvironment;
import io.nodewright.agent.step.StepContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/// A package's directory on a host, and what its steps run with.
///
/// @param copy the host path of the directory
record PackageOnHost(
    HostRoot root,
    String copy,
    AgentSettings settings,
    Map<String, String> environment,
    Agent.Streams streams,
    AgentLog messages) {

  /// Copies the package to the host unless it is there already, and reads its config.json.
  PackageConfig load(Path nodeFiles) throws AgentFailure {
    new PackageDirectory(root, copy).prepare(Path.of(settings.dataDir()), nodeFiles);
    return readConfig();
  }

  private PackageConfig readConfig() throws AgentFailure {
    byte[] text;
    try {
      Path file = root.resolve(copy + "/config.json");
      if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException("is a directory");
      }
      text = BoundedFileReader.of(file);
    } catch (IOException e) {
      throw FailurePhase.CONFIG.failure("cannot be read: " + IoErrorMessages.of(e));
    }
    String steps = copy + "/skyhook_dir/";
    ConfigReader.Result result =
        ConfigReader.read(
            text, path -> Files.exists(root.resolve(steps + path), LinkOption.NOFOLLOW_LINKS));
    for (Finding warning : result.warnings()) {
      messages.warn("config.json: " + warning.line());
    }
    return result.config();
  }

  StepContext stepContext() {
    return new StepContext(
        root,
        settings.rootMode(),
        copy,
        tempFiles(),
        environment,
        ContainerEnvironment.forSteps(environment, System.getProperty("java.home", "/")),
        streams.stdout(),
        streams.stderr());
  }

  /// Temporary file names identify the NodeWright and package but not the generation, so a run also
  /// cleans up after earlier generations. That is safe because one NodeWright never runs the same
  /// package twice at once on a host.
  TempFiles tempFiles() {
    String owner = settings.rootDir() + " " + settings.resourceId().packageKey();
    return new TempFiles(Integer.toHexString(owner.hashCode()));
  }
}
