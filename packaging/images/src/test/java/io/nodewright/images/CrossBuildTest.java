package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.images.debian.DebianPackage;
import io.nodewright.images.debian.DebianPackages;
import io.nodewright.images.debian.DebianRoot;
import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.program.ImageDefinition;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.TarReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Cross-builds the agent's image for the other architecture.
@Tag("slow")
class CrossBuildTest {
  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
  private static final Platform OTHER =
      Platform.ALL.stream().filter(each -> !each.isCurrent()).findFirst().orElseThrow();

  /// The ELF `e_machine` value of each architecture.
  private static final Map<String, Integer> MACHINES = Map.of("amd64", 62, "arm64", 183);

  private static final Map<String, String> EMULATORS =
      Map.of("amd64", "qemu-x86_64-static", "arm64", "qemu-aarch64-static");

  @TempDir private Path folder;

  @Test
  @DisplayName("every binary in the image is for the target architecture")
  void programs() throws IOException {
    BuiltImage image = build("one");
    assertEquals(folder.resolve("one/linux-" + OTHER.architecture()), image.archive().getParent());
    assertEquals(OTHER.architecture(), image.layout().architecture());
    String config = Files.readString(image.layout().blob(image.layout().config().digest()));
    assertTrue(config.contains("\"architecture\":\"" + OTHER.architecture() + "\""), config);
    Map<String, Integer> machines = machines(image.layout());
    for (String program :
        List.of("usr/bin/bash", "opt/java/bin/java", "opt/java/lib/server/libjvm.so")) {
      assertTrue(machines.containsKey(program), program);
    }
    machines.values().removeIf(machine -> machine.equals(MACHINES.get(OTHER.architecture())));
    assertEquals(Map.of(), machines);
    assertTrue(Files.readString(image.sbom()).contains("openjdk-"), "Java is a component");
  }

  @Test
  @DisplayName("a cross-build is reproducible, and its agent runs a step under emulation")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void runs() throws IOException {
    BuiltImage image = build("one");
    assertEquals(image.layout().manifest(), build("two").layout().manifest());
    Path root = Files.createDirectories(folder.resolve("root"));
    for (Path layer : image.layout().layerFiles(OTHER.architecture())) {
      new ChildProcess(List.of("tar", "-xzf", layer.toString(), "-C", root.toString())).run();
    }
    Path host = hostWithStep();
    String output = new ChildProcess(agent(root, "apply", host.toString(), "/copy")).run();
    assertTrue(output.contains("the step ran"), output);
  }

  /// The command that runs the image's agent under QEMU, without chroot.
  private List<String> agent(Path root, String... arguments) throws IOException {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("env", "NODEWRIGHT_AGENT_ROOT_MODE=prefix", "COPY_RESOLV=false"));
    words.addAll(List.of("SKYHOOK_RESOURCE_ID=a-0-1_a_1.0.0", emulator().toString()));
    words.addAll(List.of("-L", root.toString(), root.resolve("opt/java/bin/java").toString()));
    for (String line : Files.readAllLines(root.resolve("opt/nodewright/program/java.arguments"))) {
      words.add(line.replaceAll("(^|:)/opt", "$1" + root + "/opt"));
    }
    words.addAll(List.of(arguments));
    return words;
  }

  private Path emulator() throws IOException {
    DebianPackage one =
        new DebianPackages(folder.resolve("emulator")).fetchAlone("qemu-user-static");
    DebianRoot.unpack(List.of(one), folder.resolve("qemu"));
    return folder.resolve("qemu/usr/bin").resolve(EMULATORS.get(OTHER.architecture()));
  }

  private Path hostWithStep() throws IOException {
    Path host = folder.resolve("host");
    Path copy = Files.createDirectories(host.resolve("copy"));
    Path step = Files.createDirectories(copy.resolve("skyhook_dir")).resolve("a.sh");
    Files.writeString(step, "#!/bin/sh\necho the step ran\n");
    Files.setPosixFilePermissions(step, PosixFilePermissions.fromString("rwxr-xr-x"));
    String listed =
        """
        {"name":"a","path":"a.sh","arguments":[],"returncodes":[0],"on_host":true,
         "idempotence":true,"upgrade_step":false}
        """;
    Files.writeString(
        copy.resolve("config.json"),
        """
        {"schema_version":"v1","package_name":"a","package_version":"1.0.0",
         "expected_config_files":[],"modes":{"apply":[%s],"apply-check":[%s]}}
        """
            .formatted(listed, listed));
    return host;
  }

  /// The ELF `e_machine` value of every binary in the image, keyed by path.
  private static Map<String, Integer> machines(ImageLayout image) throws IOException {
    Map<String, Integer> machines = new TreeMap<>();
    for (Path layer : image.layerFiles(OTHER.architecture())) {
      try (InputStream in = new GZIPInputStream(Files.newInputStream(layer))) {
        new TarReader(in)
            .each(
                (entry, content) -> {
                  byte[] head = content.readNBytes(20);
                  if (head.length == 20 && head[0] == 0x7f && head[1] == 'E' && head[2] == 'L') {
                    machines.put(entry.path(), head[18] & 0xff);
                  }
                });
      }
    }
    return machines;
  }

  private BuiltImage build(String name) throws IOException {
    String version = ProjectVersion.of(PROJECT);
    AptAssumptions.assumeDebianKeyring();
    assumeTrue(
        Files.exists(PROJECT.resolve("apps/agent/target/nodewright-agent-" + version + ".jar")),
        "the agent's jar is not built: run the phase package or verify");
    Path jdk = Path.of(System.getProperty("java.home"));
    return new ImageBuild(
            ImageDefinition.AGENT,
            new RuntimeSource.Debian(OTHER, "", folder.resolve("keep"), jdk),
            new BuildSettings(
                PROJECT,
                folder.resolve(name),
                folder.resolve("keep"),
                "nodewright",
                version,
                version,
                "",
                true))
        .run();
  }
}
