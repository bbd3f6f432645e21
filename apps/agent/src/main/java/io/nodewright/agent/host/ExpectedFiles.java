package io.nodewright.agent.host;

import io.nodewright.agent.config.RelativePaths;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Checks the files that config.json lists in `expected_config_files`.
public final class ExpectedFiles {

  private ExpectedFiles() {}

  /// Requires each name to resolve to a regular file below the package's `configmaps` directory.
  ///
  /// @throws AgentFailure listing every problem
  public static void require(HostRoot root, String copy, List<String> names) throws AgentFailure {
    List<String> problems = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (String name : names) {
      if (!RelativePaths.isLocal(name)) {
        problems.add("expected config file \"" + name + "\" leads out of configmaps");
        continue;
      }
      try {
        Path file = root.resolve(copy + "/configmaps/" + name);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
          missing.add(name);
        } else if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          problems.add("expected config file \"" + name + "\" is not a regular file");
        }
      } catch (IOException e) {
        problems.add(
            "expected config file \"" + name + "\" cannot be read: " + IoErrorMessages.of(e));
      }
    }
    if (!missing.isEmpty()) {
      problems.add("expected config files missing: " + String.join(", ", missing));
    }
    if (!problems.isEmpty()) {
      throw FailurePhase.CONFIG.failure(String.join("; ", problems));
    }
  }
}
