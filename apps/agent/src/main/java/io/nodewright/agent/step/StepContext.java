package io.nodewright.agent.step;

import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.host.TempFiles;
import io.nodewright.agent.settings.HostAccessMode;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// The state shared by all steps of a run.
///
/// @param copy the host path of the package directory
/// @param ownEnvironment the agent's environment, used to resolve `env:` arguments
/// @param stepEnvironment the filtered environment that steps inherit
public record StepContext(
    HostRoot root,
    HostAccessMode rootMode,
    String copy,
    TempFiles tempFiles,
    Map<String, String> ownEnvironment,
    Map<String, String> stepEnvironment,
    OutputStream stdout,
    OutputStream stderr) {

  public StepContext {
    ownEnvironment = Collections.unmodifiableMap(new LinkedHashMap<>(ownEnvironment));
    stepEnvironment = Collections.unmodifiableMap(new LinkedHashMap<>(stepEnvironment));
  }

  /// The root that a step runs in. Prefix mode never chroots, even for on-host steps.
  public StepRoot stepRoot(boolean onHost) {
    String path = root.path().toString();
    return onHost && rootMode == HostAccessMode.CHROOT
        ? StepRoot.host(path)
        : StepRoot.container(path);
  }
}
