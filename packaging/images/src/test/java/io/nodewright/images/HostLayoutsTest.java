package io.nodewright.images;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.library.Catalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `host` package with real containerd 1.x and 2.x, and with stubs of grubby and systemd.
@Tag("host")
class HostLayoutsTest {
  private static final Path SCRIPTS = Path.of("src/test/host").toAbsolutePath();
  private static final String CONTAINERD = "containerd iproute2 openssl";

  @TestFactory
  List<DynamicTest> grubbyAndRefusals(@TempDir Path folder) throws IOException {
    return host(folder, "iproute2").of("1", "grubby", "refusal");
  }

  @Tag("slow")
  @TestFactory
  List<DynamicTest> containerd1(@TempDir Path folder) throws IOException {
    return host(folder, CONTAINERD).of("1", "containerd", "containerd-1");
  }

  @Tag("slow")
  @TestFactory
  List<DynamicTest> containerd2(@TempDir Path folder) throws IOException {
    ShellTests tests = host(folder, CONTAINERD);
    new ShellTests(SCRIPTS, folder.resolve("sid")).unpackUnstable("containerd-2", "containerd");
    Files.copy(folder.resolve("sid/root/usr/bin/containerd"), folder.resolve("root/containerd-2"));
    return tests.of("2", "containerd", "containerd-2");
  }

  @Tag("slow")
  @TestFactory
  List<DynamicTest> watchdog(@TempDir Path folder) throws IOException {
    return host(folder, CONTAINERD).of("1", "watchdog", "probe");
  }

  private static ShellTests host(Path folder, String packages) throws IOException {
    assumeTrue(
        System.getProperty("user.name").equals("root"),
        "needs root, to mount an overlay of the host");
    ShellTests tests = new ShellTests(SCRIPTS, folder);
    tests.unpack("host", packages);
    Catalog.resolve("host").writeTo(folder.resolve("package"));
    return tests;
  }
}
