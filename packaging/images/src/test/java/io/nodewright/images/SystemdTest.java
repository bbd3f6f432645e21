package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.program.ImageDefinition;
import io.nodewright.oci.image.ImageLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the agent image against real systemd. The checks are in `src/test/systemd/scenario.sh`.
@Tag("slow")
class SystemdTest {

  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

  private static String output = "";

  @BeforeAll
  static void runScenario(@TempDir Path folder) throws IOException {
    SystemdMachine machine = new SystemdMachine(folder);
    machine.install();
    String version = ProjectVersion.of(PROJECT);
    Path keep = CacheDirectory.folder().resolve("nodewright-images");
    RuntimeSource foundation =
        RuntimeSource.of(Platform.current(), "", keep, Path.of(System.getProperty("java.home")));
    BuildSettings settings =
        new BuildSettings(
            PROJECT, folder.resolve("images"), keep, "nodewright", version, version, "", true);
    unpack(
        new ImageBuild(ImageDefinition.AGENT, foundation, settings).run().layout(), machine.root());
    output = machine.run();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service_restart_applies_the_dropin",
        "missing_unit_fails",
        "restart_all_services_applies_sysctls",
        "restart_all_services_without_procps",
        "replaced_file_keeps_its_acl",
        "noexec_is_named",
        "reboot_happens_once"
      })
  void passes(String check) {
    assertTrue(output.lines().anyMatch(("PASS " + check)::equals), output);
  }

  private static void unpack(ImageLayout image, Path guest) throws IOException {
    Path root = Files.createDirectory(guest.resolve("image"));
    for (Path layer : image.layerFiles("amd64")) {
      new ChildProcess(List.of("tar", "-xzf", layer.toString(), "-C", root.toString())).run();
    }
    JsonNode config = new JsonMapper().readTree(image.blob(image.config().digest())).path("config");
    Files.write(
        guest.resolve("image.command"),
        Stream.of("Env", "Entrypoint")
            .flatMap(key -> config.path(key).valueStream())
            .map(JsonNode::asString)
            .toList());
  }
}
