package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.isolation.IsolationProbe;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs [ArgoCdScenario] in a network namespace that has only a loopback interface, because Argo
/// CD's controller cannot be told which address to serve its metrics on.
@Tag("sandbox")
@Tag("slow")
class ArgoCdTest {

  @Test
  void hostsChangeOnlyWhenANodeWrightDoes(@TempDir Path directory) throws Exception {
    assumeTrue(
        IsolationProbe.withoutUserNamespace(directory).isEmpty()
            && HostPrograms.find("ip").isPresent(),
        "needs ip, and root with permission to create namespaces");
    // Nothing can be downloaded inside the namespace.
    SandboxOptions.in(directory).provideBinaries();
    Path helm = new Helm(directory).program();
    Path log = directory.resolve("scenario.log");
    Process scenario =
        ChildProcesses.start(
            new ProcessBuilder(
                    HostPrograms.path("unshare"),
                    "--net",
                    "sh",
                    "-c",
                    "\"$0\" link set lo up && exec \"$@\"",
                    HostPrograms.path("ip"),
                    System.getProperty("java.home") + "/bin/java",
                    "-XX:TieredStopAtLevel=1",
                    "--enable-native-access=ALL-UNNAMED",
                    "-Dproject.root=" + Helm.CHART.getParent(),
                    "--class-path=" + System.getProperty("java.class.path"),
                    ArgoCdScenario.class.getName(),
                    install("argocd-cli") + "/bin/argocd",
                    install("redis-server") + "/bin/redis-server",
                    helm.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile()));
    try {
      assertEquals(0, scenario.waitFor(), Files.readString(log));
    } finally {
      scenario.destroyForcibly();
    }
  }

  private static String install(String name) throws IOException {
    String script = Helm.CHART.resolveSibling("tools/conda-install").toString();
    return Commands.run(new ProcessBuilder(script, name)).lines().toList().getLast();
  }
}
