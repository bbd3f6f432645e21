package io.nodewright.systemtest.checkout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.SandboxCondition;
import io.nodewright.sandbox.demo.DemoMain;
import io.nodewright.sandbox.image.AgentProgram;
import io.nodewright.sandbox.image.OneStepPackage;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What works on a machine that refuses namespaces or mounts.
@Tag("sandbox")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class ContainerTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void aStepThatNeedsNoChrootRuns() throws IOException {
    Path result = directory.resolve("result");
    ProcessBuilder agent =
        new OneStepPackage(directory)
            .write("umask >" + Commands.quote(result))
            .apply(
                List.of(System.getProperty("java.home") + "/bin/java"),
                AgentProgram.currentBuild());

    Commands.run(ContainerFilter.NO_NAMESPACES.around(agent));

    assertEquals("0022\n", Files.readString(result));
  }

  @ParameterizedTest
  @CsvSource({"NO_NAMESPACES, unshare failed", "NO_PIVOT_ROOT, pivot_root"})
  void clusterTestsAreSkippedWithTheCauseAndARemedy(ContainerFilter filter, String cause)
      throws IOException {
    String result =
        Commands.run(filter.around(ContainerFilter.java(Probe.class, directory.toString())));

    assertTrue(
        result.startsWith("skipped") && result.contains(cause) && result.contains("--privileged"),
        result);
    try (Stream<Path> left = Files.list(directory)) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void theDemoRunsOnHollowNodesInAnAccentedDirectory() throws IOException {
    ProcessBuilder demo = ContainerFilter.java(DemoMain.class, "--once", "--nodes=3");
    demo.environment()
        .put("TMPDIR", Files.createDirectory(directory.resolve("Télé chargés")).toString());

    String output = Commands.run(ContainerFilter.NO_NAMESPACES.around(demo));

    for (String expected :
        List.of(
            "evicted a web pod",
            "hollow-1: waiting for protected pods",
            "hollow-2: complete without a drain",
            "stopped after 1/3 nodes",
            "No host was changed",
            "--privileged")) {
      assertTrue(output.contains(expected), output);
    }
  }

  static final class Probe {
    private Probe() {}

    public static void main(String[] arguments) {
      var result = SandboxCondition.probe(Path.of(arguments[0]));
      System.out.println(
          (result.isDisabled() ? "skipped: " : "run: ") + result.getReason().orElseThrow());
    }
  }
}
