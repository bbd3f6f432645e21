package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.anApplyPackage;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class OverlayTest {

  private static final String ROOT_DIR = TestHost.COPY + "/root_dir";
  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo ran").script("a_check.sh", "true").config(anApplyPackage());
  }

  private static void mode(Path path, String permissions) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private void assertRefused(RunResult result, String text) {
    assertEquals(1, result.exit());
    assertEquals(1, result.errors().size(), result.stderr());
    assertTrue(result.errors().getFirst().contains(text), result.stderr());
    assertFalse(result.output().contains("ran\n"), result.output());
  }

  @Test
  @DisplayName("root_dir replaces files and their modes, but existing directories keep theirs")
  void overlay() throws IOException {
    host.write("/etc/x", "old");
    host.write("/etc/y", "untouched");
    mode(host.root, "rwxr-xr-x");
    mode(host.path("/etc"), "rwxr-x--x");
    host.write(ROOT_DIR + "/etc/x", "new");
    host.write(ROOT_DIR + "/opt/tool/bin/t", "tool");
    mode(host.path(ROOT_DIR), "rwx------");
    mode(host.path(ROOT_DIR + "/etc"), "rwx------");
    mode(host.path(ROOT_DIR + "/etc/x"), "r-xr-----");
    mode(host.path(ROOT_DIR + "/opt/tool"), "rwxrwx---");

    assertEquals(0, host.run("apply").exit());

    assertEquals("new", host.read("/etc/x"));
    assertEquals("r-xr-----", mode(host.path("/etc/x")));
    assertEquals("rwxr-xr-x", mode(host.root));
    assertEquals("rwxr-x--x", mode(host.path("/etc")));
    assertEquals("rwxrwx---", mode(host.path("/opt/tool")));
    assertEquals("tool", host.read("/opt/tool/bin/t"));
    assertEquals(List.of("x", "y"), host.names("/etc"));
  }

  @Test
  @DisplayName("a killed run's temporary directory is removed, and the new one has the right mode")
  void newDirectories() throws IOException {
    host.write(ROOT_DIR + "/opt/tool/t", "tool");
    mode(host.path(ROOT_DIR + "/opt/tool"), "rwxrwx---");
    assertEquals(0, host.run("apply").exit());
    assertEquals("rwxrwx---", mode(host.path("/opt/tool")));
    assertEquals(List.of("tool"), host.names("/opt"));

    // Simulate a run that was killed between creating the directory and renaming it.
    String owner = Integer.toHexString((TestHost.STATE + " tuning").hashCode());
    Files.createDirectory(host.path("/opt/.nw-" + owner + "-1-1"));
    Files.createDirectory(host.path("/opt/.nw-other-1-1"));
    Files.delete(host.path("/opt/tool/t"));
    Files.delete(host.path("/opt/tool"));

    assertEquals(0, host.run("apply").exit());

    assertEquals("rwxrwx---", mode(host.path("/opt/tool")));
    assertEquals(List.of(".nw-other-1-1", "tool"), host.names("/opt"));
  }

  @Test
  @DisplayName("symlinks on the host are followed, but never out of the host root")
  void overlayThroughLinks() throws IOException {
    host.write("/usr/lib/keep", "");
    Files.createSymbolicLink(host.path("/lib"), Path.of("/usr/lib"));
    Files.createSymbolicLink(host.path("/up"), Path.of("../../../../escaped"));
    Files.createSymbolicLink(host.path("/etc/link"), Path.of("/target/new"));
    host.write(ROOT_DIR + "/lib/a", "a");
    host.write(ROOT_DIR + "/up/b", "b");
    host.write(ROOT_DIR + "/etc/link", "c");

    assertEquals(0, host.run("apply").exit());

    assertEquals(List.of("a", "keep"), host.names("/usr/lib"));
    assertEquals("b", host.read("/escaped/b"));
    assertEquals("c", host.read("/target/new"));
    assertTrue(Files.isSymbolicLink(host.path("/etc/link")));
    assertFalse(Files.exists(directory.resolve("escaped")));
  }

  @Test
  @DisplayName("symlinks in root_dir are copied as their targets")
  void overlayOfLinks() throws IOException {
    host.write(TestHost.COPY + "/shared/f", "f");
    Files.createDirectories(host.path(ROOT_DIR + "/etc"));
    Files.createSymbolicLink(host.path(ROOT_DIR + "/etc/f"), Path.of("../../shared/f"));
    Files.createSymbolicLink(host.path(ROOT_DIR + "/etc/d"), Path.of(TestHost.COPY + "/shared"));

    assertEquals(0, host.run("apply").exit());

    assertTrue(Files.isRegularFile(host.path("/etc/f"), LinkOption.NOFOLLOW_LINKS));
    assertEquals("f", host.read("/etc/d/f"));
  }

  @Test
  @DisplayName("an invalid root_dir changes nothing: loop, dangling symlink, FIFO or plain file")
  void badOverlay() throws IOException, InterruptedException {
    host.write(ROOT_DIR + "/etc/a", "never copied");
    Path bad = host.path(ROOT_DIR + "/etc/z");

    Files.createSymbolicLink(bad, Path.of(".."));
    assertRefused(host.run("apply"), "root_dir: \"" + ROOT_DIR + "/etc/z\" links to itself");
    Files.delete(bad);
    Files.createSymbolicLink(bad, Path.of("z"));
    assertRefused(host.run("apply"), "root_dir: \"" + ROOT_DIR + "/etc/z\" links to itself");
    Files.delete(bad);
    Files.createSymbolicLink(bad, Path.of("/nowhere"));
    assertRefused(host.run("apply"), "does not exist (dangling symlink)");
    Files.delete(bad);
    assertEquals(0, new ProcessBuilder("mkfifo", bad.toString()).start().waitFor());
    assertRefused(host.run("apply"), "root_dir: \"" + ROOT_DIR + "/etc/z\" is not a regular file");
    assertFalse(host.exists("/etc/a"));

    Files.move(host.path(ROOT_DIR), directory.resolve("away"));
    host.write(ROOT_DIR, "");
    assertRefused(host.run("apply"), "root_dir: \"" + ROOT_DIR + "\" is not a directory");
  }

  @ParameterizedTest(name = "{0} does not copy root_dir")
  @ValueSource(strings = {"uninstall", "uninstall-check"})
  void noOverlay(String mode) throws IOException {
    host.write(ROOT_DIR + "/etc/x", "x");

    assertEquals(0, host.run(mode).exit());

    assertFalse(host.exists("/etc/x"));
  }

  @ParameterizedTest(name = "{0} copies root_dir")
  @ValueSource(strings = {"apply-check", "config", "post-interrupt-check", "upgrade"})
  void overlayInEveryOtherMode(String mode) throws IOException {
    host.write(ROOT_DIR + "/etc/x", "x");

    assertEquals(0, host.run(mode).exit());

    assertEquals("x", host.read("/etc/x"));
  }

  @Test
  void replacedFileKeepsItsOwnerAndExtendedAttributes() throws IOException {
    host.write("/etc/x", "old and longer");
    host.write(ROOT_DIR + "/etc/x", "new");
    Path file = host.path("/etc/x");
    if (Files.getAttribute(file, "unix:uid").equals(0)) {
      Files.setAttribute(file, "unix:uid", 12);
      Files.setAttribute(file, "unix:gid", 123);
    }
    Map<String, Object> owner = Files.readAttributes(file, "unix:uid,gid");
    Files.setAttribute(file, "user:label", new byte[] {7});

    assertEquals(0, host.run("apply").exit());

    assertEquals("new", host.read("/etc/x"));
    assertEquals(owner, Files.readAttributes(file, "unix:uid,gid"));
    assertArrayEquals(new byte[] {7}, (byte[]) Files.getAttribute(file, "user:label"));
  }
}
