package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.anApplyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.agent.host.HostRoot;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class HostPreparationTest {

  private static final String ROOT_DIR = TestHost.COPY + "/root_dir";
  private static final String CONFIG_MAPS = TestHost.COPY + "/configmaps/";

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
  @DisplayName("a missing package directory is populated from the image, then the node files")
  void fillsCopy() throws IOException {
    Path image = host.imageDirectory();
    Files.createDirectories(image.getParent());
    Files.move(host.path(TestHost.COPY), image);
    Files.writeString(image.resolve("skyhook_dir/note"), "from the image");
    Files.createDirectories(host.container.nodeFiles().resolve("skyhook_dir"));
    Files.writeString(host.container.nodeFiles().resolve("skyhook_dir/note"), "from the node");
    Files.createDirectories(image.resolve("node-metadata/..1"));
    Files.writeString(image.resolve("node-metadata/..1/labels.json"), "{\"zone\": \"a\"}");
    Files.createSymbolicLink(image.resolve("node-metadata/..data"), Path.of("..1"));
    Files.createSymbolicLink(
        image.resolve("node-metadata/labels.json"), Path.of("..data/labels.json"));
    host.imageScript("a.sh", "cat $STEP_ROOT/note $SKYHOOK_DIR/node-metadata/labels.json");

    RunResult result = host.run("apply");

    assertEquals(0, result.exit(), result.stderr());
    assertTrue(result.output().endsWith("from the node{\"zone\": \"a\"}"), result.output());
    assertEquals(
        List.of("flags", "started", "tuning-1.1.6-u-3"),
        host.names(TestHost.STATE),
        "no stray directory");
  }

  @Test
  @DisplayName("the run fails if the package and data directories are both missing")
  void nothingToFillFrom() throws IOException {
    host.runArguments("apply", host.root.toString(), "/copy");

    RunResult result = host.runArguments("apply", host.root.toString(), "/copy");

    assertRefused(result, "package data directory \"" + host.imageDirectory() + "\" not found");
    assertFalse(host.exists("/copy"));
  }

  @Test
  @DisplayName("a relative data directory is rejected")
  void relativeDataDirectory() throws IOException {
    RunResult result = host.set("SKYHOOK_DATA_DIR", "image").run("apply");

    assertRefused(result, "SKYHOOK_DATA_DIR \"image\" is not an absolute path");
  }

  @Test
  @DisplayName("the run fails if the package directory is a file")
  void copyIsFile() throws IOException {
    host.write("/copy", "");

    RunResult result = host.runArguments("apply", host.root.toString(), "/copy");

    assertRefused(result, "package data: COPY \"/copy\" is not a directory");
  }

  @Test
  @DisplayName("the run fails if the host root is missing or is a file")
  void rootIsNoDirectory() throws IOException {
    Path root = directory.resolve("no-root");

    RunResult absent = host.runArguments("apply", root.toString(), TestHost.COPY);
    Files.createFile(root);
    RunResult file = host.runArguments("apply", root.toString(), TestHost.COPY);

    assertRefused(absent, "ROOT \"" + root + "\" is not a directory");
    assertRefused(file, "ROOT \"" + root + "\" is not a directory");
  }

  static Stream<Arguments> expected() {
    return Stream.of(
        arguments("missing files", List.of("b", "a"), "expected config files missing: b, a"),
        arguments(
            "../config.json",
            List.of("../config.json"),
            "expected config file \"../config.json\" leads out of configmaps"),
        arguments(
            "/etc/passwd",
            List.of("/etc/passwd"),
            "expected config file \"/etc/passwd\" leads out of configmaps"),
        arguments(
            "a directory", List.of("dir"), "expected config file \"dir\" is not a regular file"),
        arguments(
            "all problems are reported in one message",
            List.of("/x", "dir", "a"),
            "expected config file \"/x\" leads out of configmaps; expected config file \"dir\" is"
                + " not a regular file; expected config files missing: a"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("expected")
  void expectedFile(String rule, List<String> names, String text) throws IOException {
    host.config(anApplyPackage().expects(names.toArray(new String[0])));
    host.write(ROOT_DIR + "/etc/x", "x");
    host.write(CONFIG_MAPS + "dir/f", "");
    List<String> before = host.snapshot();

    for (String mode : List.of("apply", "config", "apply-check")) {
      assertRefused(host.run(mode), text);
    }
    assertEquals(before, host.snapshot());
  }

  @Test
  @DisplayName("an expected file may be empty and may be a symlink")
  void expectedFileThere() throws IOException {
    host.config(anApplyPackage().expects("key"));
    host.write(CONFIG_MAPS + "..data/key", "");
    Files.createSymbolicLink(host.path(CONFIG_MAPS + "key"), Path.of("..data/key"));

    assertEquals(0, host.run("apply").exit());
  }

  @ParameterizedTest(name = "{0} does not check expected files")
  @ValueSource(strings = {"uninstall", "uninstall-check"})
  void notExpected(String mode) throws IOException {
    host.config(anApplyPackage().expects("key"));

    assertEquals(0, host.run(mode).exit());
  }

  @Test
  @DisplayName("an absolute symlink at resolv.conf is resolved inside the host root")
  void resolvConf() throws IOException {
    Files.writeString(host.container.resolvConf(), "nameserver 10.0.0.10\n");
    mode(host.container.resolvConf(), "rw-r-----");
    Files.createSymbolicLink(
        host.path("/etc/resolv.conf"), Path.of("/run/resolve/stub-resolv.conf"));

    assertEquals(0, host.set("COPY_RESOLV", "true").run("apply").exit());

    assertTrue(Files.isSymbolicLink(host.path("/etc/resolv.conf")));
    assertEquals("nameserver 10.0.0.10\n", host.read("/run/resolve/stub-resolv.conf"));
    assertEquals("rw-r-----", mode(host.path("/run/resolve/stub-resolv.conf")));
    assertEquals("nameserver 10.0.0.10\n", Files.readString(host.container.resolvConf()));
  }

  @Test
  @DisplayName("the run fails if the container has no resolv.conf")
  void noResolvConf() {
    RunResult result = host.set("COPY_RESOLV", "true").run("apply");

    assertRefused(result, "resolv.conf: cannot be copied: no such file");
  }

  @Test
  @DisplayName("COPY_RESOLV=false leaves the host's file alone")
  void resolvConfLeftAlone() throws IOException {
    Files.writeString(host.container.resolvConf(), "new");
    host.write("/etc/resolv.conf", "old");

    assertEquals(0, host.set("COPY_RESOLV", "False").run("apply").exit());

    assertEquals("old", host.read("/etc/resolv.conf"));
  }

  @Test
  @DisplayName("node metadata is readable through the kubelet's symlinks")
  void nodeMetadata() throws IOException {
    String metadata = TestHost.COPY + "/node-metadata/";
    host.write(metadata + "..2026/labels.json", "{\"kubernetes.io/hostname\":\"gpu1\"}");
    Files.createSymbolicLink(host.path(metadata + "..data"), Path.of("..2026"));
    Files.createSymbolicLink(host.path(metadata + "labels.json"), Path.of("..data/labels.json"));
    host.script("a.sh", "cat $SKYHOOK_DIR/node-metadata/labels.json");

    RunResult result = host.run("apply");

    assertTrue(result.output().endsWith("{\"kubernetes.io/hostname\":\"gpu1\"}"), result.output());
  }

  static Stream<Arguments> links() {
    return Stream.of(
        arguments("plain", "/etc/x", "/etc/x"),
        arguments(".. at the root stays at the root", "/../../etc", "/etc"),
        arguments("an absolute symlink starts at the host root", "/abs/x", "/etc/x"),
        arguments("a relative symlink", "/etc/rel/x", "/usr/x"),
        arguments("a symlink cannot escape the host root", "/out/x", "/x"),
        arguments(".. after a symlink is relative to its target", "/deep/../x", "/usr/x"),
        arguments("missing components are kept as written", "/no/such/x", "/no/such/x"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("links")
  void resolves(String rule, String hostPath, String expected) throws IOException {
    Files.createDirectories(host.path("/usr/share"));
    Files.createSymbolicLink(host.path("/abs"), Path.of("/etc"));
    Files.createSymbolicLink(host.path("/etc/rel"), Path.of("../usr"));
    Files.createSymbolicLink(host.path("/out"), Path.of("../../.."));
    Files.createSymbolicLink(host.path("/deep"), Path.of("usr/share"));

    HostRoot root = new HostRoot(host.root);

    assertEquals(expected, root.hostPath(root.resolve(hostPath)));
  }

  @Test
  @DisplayName("a symlink loop is an error")
  void symlinkLoop() throws IOException {
    Files.createSymbolicLink(host.path("/one"), Path.of("/two"));
    Files.createSymbolicLink(host.path("/two"), Path.of("one"));

    Assertions.assertThrows(
        FileSystemLoopException.class, () -> new HostRoot(host.root).resolve("/one/x"));
  }
}
