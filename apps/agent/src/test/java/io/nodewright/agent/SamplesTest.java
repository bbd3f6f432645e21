package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the sample packages through their modes in a real chroot.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class SamplesTest {

  private static final long MAX_CONTENT_BYTES = 4096;
  private static final String COPY = "/var/lib/skyhook/demo/sample";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException, InterruptedException {
    RootAssumptions.assumePrivileged();
    host = changingRoot(new TestHost(directory, COPY));
    Files.createDirectories(host.path("/proc"));
    Files.createSymbolicLink(host.path("/dev/fd"), Path.of("/proc/self/fd"));
  }

  /// Installs the programs that the host needs for a chroot.
  TestHost changingRoot(TestHost bare) throws IOException, InterruptedException {
    return bare.withChroot();
  }

  private List<String> withProc(String... command) {
    String mount = "mount -t proc proc \"$0\" && exec \"$@\"";
    List<String> all =
        new ArrayList<>(
            List.of("unshare", "--mount", "bash", "-c", mount, host.path("/proc").toString()));
    all.addAll(List.of(command));
    return all;
  }

  private void install(String name, String key, String version) throws IOException {
    Path sample = Path.of(System.getProperty("project.root"), "samples", "packages", name);
    try (Stream<Path> files = Files.walk(sample)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Path copy = host.path(COPY).resolve(sample.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    host.set("SKYHOOK_RESOURCE_ID", "demo-u-1_" + key + "_" + version);
  }

  private RunResult run(String mode) throws IOException, InterruptedException {
    String[] arguments = {mode, host.root.toString(), COPY};
    try (AgentProcess agent = AgentProcess.start(withProc(), List.of(), host.env, arguments)) {
      return agent.awaitExit();
    }
  }

  private RunResult passes(String mode) throws IOException, InterruptedException {
    RunResult result = run(mode);
    assertEquals(0, result.exit(), result.stdout() + result.stderr());
    return result;
  }

  @Test
  @DisplayName("motd writes, updates and removes its file, and skips a second apply")
  void motd() throws IOException, InterruptedException {
    install("motd", "hello", "1.0.0");
    host.write(COPY + "/configmaps/message", "Welcome.");
    host.write(COPY + "/node-metadata/labels.json", "{\"kubernetes.io/hostname\":\"gpu1\"}");
    String file = "/etc/motd.d/50-nodewright-hello";

    passes("apply");
    passes("apply-check");
    assertEquals("--- managed by nodewright ---\nWelcome.\nnode: gpu1\n", host.read(file));
    assertFalse(passes("apply").stdout().contains("motd: wrote"));

    host.write(COPY + "/configmaps/message", "Changed.");
    passes("config");
    passes("config-check");
    assertTrue(host.read(file).contains("\nChanged.\n"), host.read(file));

    passes("uninstall");
    passes("uninstall-check");
    assertFalse(host.exists(file));
    assertTrue(passes("apply").stdout().contains("motd: wrote"), "the marker is gone");
  }

  @Test
  @DisplayName("sysctl-lite replaces its old file on upgrade and accepts exit code 3")
  void sysctlLite() throws IOException, InterruptedException {
    install("sysctl-lite", "tune", "2.0.0");
    host.write(COPY + "/configmaps/sysctl.conf", "no.such_key = 1\n");
    host.write("/etc/sysctl.d/99-tune.conf", "old");
    host.write(TestHost.STATE + "/history/sysctl-lite.json", "{\"current-version\": \"1.4.0\"}");

    RunResult upgrade = passes("upgrade");
    assertTrue(upgrade.stdout().contains("upgrading from 1.4.0 to 2.0.0"), upgrade.stdout());
    passes("upgrade-check");
    assertFalse(host.exists("/etc/sysctl.d/99-tune.conf"));
    assertTrue(host.read("/etc/sysctl.d/90-nodewright-tune.conf").contains("no.such_key=1"));

    RunResult live = passes("post-interrupt-check");
    assertTrue(live.stderr().contains("is unknown to this kernel"), live.stderr());
    passes("config");
    passes("config-check");
    passes("uninstall");
    passes("uninstall-check");
    assertFalse(host.exists("/etc/sysctl.d/90-nodewright-tune.conf"));
  }

  /// A sample package and the inputs for testing its lifecycle.
  ///
  /// @param config the ConfigMap entries for the first apply
  /// @param changed the entries that a config update changes; empty if the package has no config
  /// @param existingFiles files that already exist on the host, by path
  record SampleCase(
      String name,
      String version,
      Map<String, String> config,
      Map<String, String> changed,
      Map<String, String> existingFiles) {

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<SampleCase> lifecycles() {
    return Stream.of(
        new SampleCase(
            "systemd-dropin",
            "1.0.0",
            Map.of("unit", "kubelet.service\n", "override.conf", "[Service]\nNice=-5\n"),
            Map.of("unit", "containerd.service\n"),
            Map.of("/etc/systemd/system/kubelet.service.d/10-host.conf", "[Service]\n")),
        new SampleCase(
            "containerd-config",
            "1.0.0",
            Map.of("drop-in.toml", "oom_score = -999\n"),
            Map.of("drop-in.toml", "oom_score = -500\n"),
            Map.of("/etc/containerd/config.toml", "version = 2\n\n[grpc]\n  gid = 7\n")),
        new SampleCase(
            "containerd-config",
            "1.0.0",
            Map.of("drop-in.toml", "oom_score = -999\n"),
            Map.of("drop-in.toml", "oom_score = -500\n"),
            Map.of()),
        new SampleCase(
            "file-tree",
            "2.0.0",
            Map.of(),
            Map.of(),
            Map.of("/etc/profile.d/50-nodewright-proxy.sh", "export no_proxy=old\n")),
        new SampleCase(
            "scheduled-job",
            "2.0.0",
            Map.of("schedule", "30 2 * * *\n", "command", "sync\n"),
            Map.of("schedule", "@hourly\n"),
            Map.of("/usr/local/sbin/nodewright-sample", "#!/bin/sh\n")));
  }

  @ParameterizedTest(name = "{0}: an uninstall restores the host after apply, config and upgrade")
  @MethodSource("lifecycles")
  void lifecycle(SampleCase sampleCase) throws IOException, InterruptedException {
    for (Map.Entry<String, String> file : sampleCase.existingFiles().entrySet()) {
      host.write(file.getKey(), file.getValue());
    }
    Files.createDirectories(host.path(TestHost.LOGS));
    install(sampleCase.name(), "sample", sampleCase.version());
    configure(sampleCase.config());
    SortedMap<String, String> before = tree();

    passes("apply");
    passes("apply-check");
    SortedMap<String, String> applied = tree();
    assertNotEquals("", difference(before, applied));
    passes("apply");
    assertEquals("", difference(applied, tree()));

    if (!sampleCase.changed().isEmpty()) {
      configure(sampleCase.changed());
      passes("config");
      passes("config-check");
      assertNotEquals("", difference(applied, tree()));
    }
    host.write(
        TestHost.STATE + "/history/" + sampleCase.name() + ".json",
        "{\"current-version\": \"0.9.0\"}");
    passes("upgrade");
    passes("upgrade-check");

    for (String key : sampleCase.config().keySet()) {
      Files.delete(host.path(COPY + "/configmaps/" + key)); // uninstall must work without it
    }
    passes("uninstall");
    passes("uninstall-check");
    assertEquals("", difference(before, tree()));
  }

  private static String difference(SortedMap<String, String> one, SortedMap<String, String> other) {
    SortedSet<String> paths = new TreeSet<>(one.keySet());
    paths.addAll(other.keySet());
    return paths.stream()
        .filter(path -> !Objects.equals(one.get(path), other.get(path)))
        .map(path -> "%s: %s, then %s%n".formatted(path, one.get(path), other.get(path)))
        .collect(Collectors.joining());
  }

  private void configure(Map<String, String> config) throws IOException {
    for (Map.Entry<String, String> key : config.entrySet()) {
      host.write(COPY + "/configmaps/" + key.getKey(), key.getValue());
    }
  }

  /// The permissions, modification time and content of each host file, except the agent's state and
  /// logs.
  private SortedMap<String, String> tree() throws IOException {
    List<Path> own =
        Stream.of("/proc", "/dev", TestHost.STATE, TestHost.LOGS).map(host::path).toList();
    SortedMap<String, String> tree = new TreeMap<>();
    try (Stream<Path> entries = Files.walk(host.root)) {
      for (Path entry : (Iterable<Path>) entries::iterator) {
        if (own.stream().noneMatch(entry::startsWith)) {
          tree.put(host.root.relativize(entry).toString(), shown(entry));
        }
      }
    }
    return tree;
  }

  private static String shown(Path entry) throws IOException {
    String permissions =
        PosixFilePermissions.toString(
            Files.getPosixFilePermissions(entry, LinkOption.NOFOLLOW_LINKS));
    return Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
        ? "%s %s %d %s"
            .formatted(
                permissions,
                Files.getLastModifiedTime(entry),
                Files.size(entry),
                Files.size(entry) > MAX_CONTENT_BYTES
                    ? ""
                    : Files.readString(entry, StandardCharsets.ISO_8859_1))
        : permissions;
  }

  @Test
  @DisplayName("a key that was removed from the ConfigMap is named in the error")
  void keyRemoved() throws IOException, InterruptedException {
    install("motd", "hello", "1.0.0");
    host.write(COPY + "/configmaps/message", "Welcome.");
    passes("apply");
    Files.delete(host.path(COPY + "/configmaps/message"));

    RunResult result = run("config");

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("expected config files missing: message"),
        result.stderr());
  }
}
