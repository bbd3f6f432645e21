package io.nodewright.sandbox.image;

import io.nodewright.sandbox.process.AotCache;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Creates the agent's AOT cache, with a training run that applies one package to an empty host.
final class AgentAotCache {
  private AgentAotCache() {}

  /// Returns the cache for an agent with this `command` and `classPath`, creating it if necessary.
  ///
  /// @param keep the cache directory, shared between sandboxes
  /// @return the cache file; empty if it cannot be created
  static List<Path> of(Path keep, List<String> command, List<Path> classPath) throws IOException {
    return AotCache.of(keep, command, classPath, argument -> train(argument, command, classPath));
  }

  private static void train(String argument, List<String> command, List<Path> classPath)
      throws IOException {
    Path host = Files.createTempDirectory("nodewright-agent");
    try {
      List<String> java = new ArrayList<>(command);
      java.add(1, argument);
      ProcessBuilder agent = new OneStepPackage(host).write("exit 0").apply(java, classPath);
      AotCache.awaitEnd(agent.redirectOutput(ProcessBuilder.Redirect.DISCARD).start());
    } finally {
      FolderRemoval.of(host);
    }
  }
}
