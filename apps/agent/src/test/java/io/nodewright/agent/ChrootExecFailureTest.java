package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests an exec failure inside the chroot, where the JVM cannot load classes. Needs a fresh JVM,
/// because the shared test JVM has already loaded the classes involved.
@EnabledOnOs(OS.LINUX)
class ChrootExecFailureTest {

  @Test
  @DisplayName("the agent explains why the first step of a run cannot be executed")
  void firstStepIsNoProgram(@TempDir Path directory) throws IOException, InterruptedException {
    RootAssumptions.assumePrivileged();
    TestHost host = new TestHost(directory).withChroot().script("a_check.sh", "true");
    Files.writeString(host.step("a"), "no program");
    host.config(aPackage().steps("apply", aStep("a")).steps("apply-check", aCheck()));

    try (AgentProcess agent =
        AgentProcess.start(
            List.of(), List.of(), host.env, "apply", host.root.toString(), TestHost.COPY)) {
      RunResult result = agent.awaitExit();

      assertEquals(1, result.exit());
      assertTrue(
          result
              .errors()
              .getFirst()
              .contains("cannot execute \"a\": no \"#!\" line and not a program for this machine"),
          result.stderr());
    }
  }
}
