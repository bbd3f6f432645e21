package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/// A root file system built from Debian packages, with the symlinks (`/bin`), libraries and bash of
/// a real node. `tools/debian-root` builds it once.
final class DebianRoot {

  private DebianRoot() {}

  /// Copies the Debian files into the host and enables chroot mode.
  static TestHost fill(TestHost bare) throws IOException, InterruptedException {
    bare.env.remove("NODEWRIGHT_AGENT_ROOT_MODE");
    // Hard links are safe, because the tests never modify these files in place.
    run("cp", "-al", made() + "/.", bare.root.toString());
    return bare;
  }

  private static synchronized Path made() throws IOException, InterruptedException {
    Path project = Path.of(System.getProperty("project.root"));
    Path root = project.resolve("apps/agent/target/debian-root").toAbsolutePath();
    if (!Files.exists(root)) {
      Assumptions.assumeTrue(
          Files.isExecutable(Path.of("/usr/bin/apt-get")), "needs apt: Debian or Ubuntu");
      run(project.resolve("tools/debian-root").toString(), root.toString());
    }
    return root;
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
