package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs each sample package through `package run`: install, rerun, config change, upgrade and
/// uninstall.
@Tag("sandbox")
@Tag("slow")
class SamplePackagesTest {

  private static final Path SAMPLES =
      Path.of(System.getProperty("project.root"), "samples", "packages");

  @TempDir Path folder;

  /// A sample package and its `package run` flags.
  ///
  /// @param older a version to upgrade from; empty if the sample has no upgrade stage
  record SampleCase(String name, String older, List<String> flags) {

    SampleCase {
      flags = List.copyOf(flags);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<SampleCase> sampleCases() {
    return Stream.of(
        new SampleCase(
            "motd",
            "",
            List.of(
                "--config",
                "message=Welcome",
                "--change",
                "message=Changed",
                "--label",
                "kubernetes.io/hostname=gpu1")),
        new SampleCase(
            "sysctl-lite",
            "1.9.0",
            List.of(
                "--config",
                "sysctl.conf=vm.swappiness = 10",
                "--change",
                "sysctl.conf=vm.swappiness = 20",
                "--interrupt",
                "restartAllServices")),
        new SampleCase(
            "kernel-modules",
            "0.9.0",
            List.of("--config", "modules=br_netfilter", "--change", "modules=overlay")),
        new SampleCase(
            "systemd-dropin",
            "0.9.0",
            List.of(
                "--config",
                "unit=kubelet.service",
                "--config",
                "override.conf=[Service]",
                "--change",
                "unit=containerd.service",
                "--interrupt",
                "service:kubelet")),
        new SampleCase(
            "containerd-config",
            "0.9.0",
            List.of(
                "--config",
                "drop-in.toml=oom_score = -999",
                "--change",
                "drop-in.toml=oom_score = -500")),
        new SampleCase("file-tree", "1.0.0", List.of()),
        new SampleCase(
            "scheduled-job",
            "1.0.0",
            List.of(
                "--config",
                "schedule=@daily",
                "--config",
                "command=sync",
                "--change",
                "schedule=@hourly")));
  }

  @ParameterizedTest(name = "{0}: every stage succeeds, and uninstall restores the host")
  @MethodSource("sampleCases")
  void runsFullLifecycle(SampleCase sampleCase) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("package", "run", SAMPLES.resolve(sampleCase.name()).toString()));
    words.addAll(sampleCase.flags());
    if (!sampleCase.older().isEmpty()) {
      words.addAll(List.of("--upgrade-from", older(sampleCase).toString()));
    }
    CommandResult result = CommandResult.of(Map.of(), words.toArray(String[]::new));
    assertEquals(0, result.code(), result::toString);
    assertTrue(result.out().endsWith(": good; uninstall restored the host\n"), result::out);
    assertTrue(
        result.out().contains("apply again              ok, nothing changed\n"), result::out);
    assertEquals(
        sampleCase.flags().contains("--change"),
        result.out().contains("config change            ok\n"));
    assertEquals(
        !sampleCase.older().isEmpty(), result.out().contains("upgrade from " + sampleCase.older()));
  }

  /// Copies the sample and gives the copy the older version number.
  private Path older(SampleCase sampleCase) throws IOException {
    Path sample = SAMPLES.resolve(sampleCase.name());
    Path copy = folder.resolve("older");
    try (Stream<Path> all = Files.walk(sample)) {
      for (Path each : (Iterable<Path>) all::iterator) {
        Files.copy(each, copy.resolve(sample.relativize(each).toString()));
      }
    }
    Path config = copy.resolve("config.json");
    Files.writeString(
        config,
        Files.readString(config)
            .replaceFirst(
                "\"package_version\": \"[^\"]*\"",
                "\"package_version\": \"" + sampleCase.older() + "\""));
    return copy;
  }

  @Test
  @DisplayName("kubeadm-upgrade's only finding is that it cannot be uninstalled")
  void kubeadmUpgrade() {
    String result =
        CommandResult.of(Map.of(), "package", "validate", SAMPLES + "/kubeadm-upgrade").toString();
    assertTrue(result.contains("no uninstall") && result.contains("0 errors, 1 warning"), result);
  }

  @Test
  @DisplayName("every other sample passes validate --strict")
  void valid() throws IOException {
    try (Stream<Path> samples = Files.list(SAMPLES)) {
      List<Path> folders =
          samples
              .filter(Files::isDirectory)
              .filter(path -> !path.endsWith("kubeadm-upgrade"))
              .sorted()
              .toList();
      assertEquals(7, folders.size(), folders::toString);
      for (Path sample : folders) {
        assertEquals(
            new CommandResult(0, sample + ": good\n", ""),
            CommandResult.of(Map.of(), "package", "validate", sample.toString(), "--strict"));
      }
    }
  }
}
