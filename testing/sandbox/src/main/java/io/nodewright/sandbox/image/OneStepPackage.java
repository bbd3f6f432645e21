package io.nodewright.sandbox.image;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The smallest run of the agent, for AOT training and benchmarks.
///
/// @param host the directory that acts as the host
public record OneStepPackage(Path host) {
  private static final String STEP =
      "{\"name\":\"a\",\"path\":\"a.sh\",\"arguments\":[],\"returncodes\":[0],\"on_host\":true,"
          + "\"idempotence\":true,\"upgrade_step\":false}";
  private static final String MANIFEST =
      "{\"schema_version\":\"v1\",\"package_name\":\"a\",\"package_version\":\"1.0.0\","
          + "\"expected_config_files\":[],\"modes\":{\"apply\":[%s],\"apply-check\":[%s]}}"
              .formatted(STEP, STEP);

  public OneStepPackage write(String script) throws IOException {
    Path step = Files.createDirectories(host.resolve("copy/skyhook_dir")).resolve("a.sh");
    Files.writeString(step, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(step, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(host.resolve("copy/config.json"), MANIFEST);
    return this;
  }

  /// The agent's process for the `apply` stage, with its error output discarded.
  ///
  /// @param java the JVM and its flags
  public ProcessBuilder apply(List<String> java, List<Path> classPath) {
    String jars =
        classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    List<String> command = new ArrayList<>(java);
    command.addAll(List.of("-cp", jars, AgentProgram.MAIN, "apply", host.toString(), "/copy"));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("LANG", "C.UTF-8");
    environment.put("PATH", "/usr/bin:/bin");
    environment.put("COPY_RESOLV", "false");
    environment.put("SKYHOOK_RESOURCE_ID", "a-0-1_a_1.0.0");
    environment.put("NODEWRIGHT_AGENT_ROOT_MODE", "prefix"); // instead of chroot
    return builder;
  }
}
