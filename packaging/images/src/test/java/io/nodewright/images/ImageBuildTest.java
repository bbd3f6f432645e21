package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.program.ImageContents;
import io.nodewright.images.program.ImageDefinition;
import io.nodewright.oci.layer.PackedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Builds the agent's image from real Debian packages and jars.
@Tag("sandbox")
@Tag("slow")
class ImageBuildTest {
  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

  @TempDir private Path folder;

  @Test
  @DisplayName("two builds without an AOT cache have the same digest and SBOM")
  void reproducible() throws IOException {
    AptAssumptions.assumeApt();
    String version = ProjectVersion.of(PROJECT);
    assumeTrue(
        Files.exists(PROJECT.resolve("apps/agent/target/nodewright-agent-" + version + ".jar")),
        "the agent's jar is not built: run the phase package or verify");
    BuiltImage one = build("one", version);
    BuiltImage two = build("two", version);
    assertEquals(one.layout().manifest(), two.layout().manifest());
    assertEquals(one.plainDigest(), one.layout().manifest().digest());
    assertEquals(-1, Files.mismatch(one.archive(), two.archive()));
    assertEquals(-1, Files.mismatch(one.sbom(), two.sbom()));
    assertEquals(
        List.of("Debian packages", "java files", "lib files", "packages files", "program files"),
        one.layers().stream().map(PackedLayer::title).toList());
    String components = Files.readString(one.sbom());
    for (String expected : List.of("pkg:deb/", "bash", "java-runtime", "jackson-core")) {
      assertTrue(components.contains(expected), expected);
    }
    assertReadsNonAsciiNames(one);
    assertFalse(Files.exists(folder.resolve("one/work/agent")), "the scratch directory is removed");
  }

  /// Checks that the agent reads a non-ASCII path even if a package sets `LC_ALL` or JVM options.
  private void assertReadsNonAsciiNames(BuiltImage image) throws IOException {
    Path root = Files.createDirectory(folder.resolve("root"));
    for (Path layer : image.layout().layerFiles(Platform.current().architecture())) {
      new ChildProcess(List.of("tar", "-xzf", layer.toString(), "-C", root.toString())).run();
    }
    String script =
        """
        sample=$(printf 'z\\303\\274rich')
        cp -r "$1" "$0/$sample"
        shift
        exec unshare -rmpfn --root "$0" --mount-proc \
          env -i LC_ALL=C JAVA_TOOL_OPTIONS=-XX:+UseG1GC "$@" validate "/$sample" --json
        """;
    List<String> command =
        new ArrayList<>(
            List.of("sh", "-ec", script, root.toString(), PROJECT + "/samples/packages/motd"));
    command.addAll(new ImageContents(ImageDefinition.AGENT, root).entrypoint(false));
    assertEquals("[]\n", new ChildProcess(command).run());
  }

  private BuiltImage build(String name, String version) throws IOException {
    return new ImageBuild(
            ImageDefinition.AGENT,
            RuntimeSource.of(
                Platform.current(),
                "",
                folder.resolve("keep"),
                Path.of(System.getProperty("java.home"))),
            new BuildSettings(
                PROJECT,
                folder.resolve(name),
                folder.resolve("keep"),
                "nodewright",
                version,
                version,
                "",
                false))
        .run();
  }
}
