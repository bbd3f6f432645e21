package io.nodewright.agent;

import io.nodewright.agent.config.PythonNotation;
import io.nodewright.agent.settings.AgentSettings;
import io.nodewright.agent.settings.ResourceId;
import java.util.List;

/// The settings summary that is printed to stdout before the host is changed. Other programs parse
/// it, so its format is fixed. The `flag_dir`, `log_dir` and `history_file` lines use the package's
/// key in `spec.packages`. The real paths use config.json's `package_name`, which may differ.
final class Banner {

  private static final String DASHES = "-".repeat(20);

  private Banner() {}

  static String of(Invocation.Run run, AgentSettings settings) {
    ResourceId id = settings.resourceId();
    String version = "/" + id.packageKey() + "/" + id.version();
    return String.join(
            "\n",
            List.of(
                DASHES,
                "--CLI CONFIGURATION-",
                "mode: " + run.mode().id(),
                "root_mount: " + run.root(),
                "copy_dir: " + run.copy(),
                "interrupt_data: " + (run.data().isEmpty() ? "None" : run.data()),
                "always_run_step: " + PythonNotation.bool(settings.alwaysRun()),
                "--ENV CONFIGURATION-",
                "COPY_RESOLV: " + PythonNotation.bool(settings.copyResolv()),
                "OVERLAY_ALWAYS_RUN_STEP: " + PythonNotation.bool(settings.alwaysRun()),
                "SKYHOOK_RESOURCE_ID: " + id.text(),
                "SKYHOOK_DATA_DIR: " + settings.dataDir(),
                "SKYHOOK_ROOT_DIR: " + settings.rootDir(),
                "SKYHOOK_LOG_DIR: " + settings.logDir(),
                "SKYHOOK_AGENT_WRITE_LOGS: " + PythonNotation.bool(settings.writeLogs()),
                "Directory CONFIGURATION",
                "flag_dir: " + settings.rootDir() + "/flags" + version,
                "log_dir: " + settings.logDir() + version,
                "history_file: " + settings.rootDir() + "/history/" + id.packageKey() + ".json",
                DASHES))
        + "\n";
  }
}
