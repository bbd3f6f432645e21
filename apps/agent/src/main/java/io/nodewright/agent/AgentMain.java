package io.nodewright.agent;

import io.nodewright.agent.process.StopSignal;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.settings.ContainerEnvironment;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Entry point of the agent. See [Invocation#USAGE] for the command line.
public final class AgentMain {

  private AgentMain() {}

  public static void main(String[] arguments) {
    StopSignal stop = new StopSignal();
    CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    OutputStream err = new FileOutputStream(FileDescriptor.err);
    AgentLog stderr =
        new AgentLog(err, InstantSource.system(), ContainerPaths.production().terminationLog());
    // On SIGTERM or SIGINT, this shutdown hook keeps the JVM alive until the current step ends.
    Thread onShutdown =
        Thread.ofPlatform()
            .name("stop-signal")
            .unstarted(
                () -> {
                  if (!exitCode.isDone()) {
                    stop.raise();
                    stderr.info("stop requested; waiting for the current step to finish");
                  }
                  Runtime.getRuntime().halt(exitCode.join());
                });
    Runtime.getRuntime().addShutdownHook(onShutdown);
    Agent agent = new Agent(ContainerPaths.production(), InstantSource.system(), stop);
    exitCode.complete(
        agent.run(
            List.of(arguments),
            ContainerEnvironment.restore(environment()),
            new FileOutputStream(FileDescriptor.out),
            err));
    System.exit(exitCode.join());
  }

  /// Reads the process environment as UTF-8, which is what Kubernetes writes. `System.getenv`
  /// decodes it using the container's locale, which may be anything.
  private static Map<String, String> environment() {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(Path.of("/proc/self/environ"));
    } catch (IOException e) {
      return System.getenv();
    }
    Map<String, String> environment = new LinkedHashMap<>();
    for (String entry : new String(bytes, StandardCharsets.UTF_8).split("\0", -1)) {
      int equals = entry.indexOf('=', 1);
      if (equals > 0) {
        environment.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    return environment;
  }
}
