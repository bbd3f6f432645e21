package io.nodewright.sandbox.binaries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class KubeBinariesTest {
  private static final KubeProgram KUBECTL = KubeProgram.ALL.getLast();

  @TempDir private Path home = Path.of("");

  @BeforeEach
  void createPathWithoutCondaOrGo() throws IOException {
    for (String tool : List.of("grep", "uname", "mkdir", "flock", "rm", "tail", "touch")) {
      script(tool, "exec " + HostPrograms.path(tool) + " \"$@\"");
    }
  }

  @Test
  @Tag("sandbox")
  void providesTheRequestedVersion() throws IOException {
    Path bin =
        KubeBinaries.of(System.getenv())
            .withKubernetes(KubernetesVersion.OLDEST)
            .provide(List.of(KUBECTL));

    Process kubectl = new ProcessBuilder(bin + "/kubectl", "version", "--client").start();
    String output = new String(kubectl.getInputStream().readAllBytes(), UTF_8);
    assertTrue(output.contains(KubernetesVersion.OLDEST.gitVersion()), output);
  }

  @Test
  void namesTheCommandToRunWhenThereIsNoInstaller() {
    IOException error = assertThrows(IOException.class, this::provideKubectl);

    assertTrue(error.toString().contains("cannot install kubectl"), error::toString);
    assertTrue(error.toString().contains("Python 3.10 or later with pip"), error::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"micromamba", "mamba", "conda"})
  void removesAPackageWithTheWrongChecksum(String client) throws IOException {
    script("uname", "echo Linux x86_64");
    script(
        client,
        """
        [ "$1" != --version ] || exit 0
        for spec; do :; done
        mkdir -p "$4/bin" "$4/conda-meta"
        touch "$4/bin/kubectl" "$0.ran"
        echo '{"sha256": "00"}' >"$4/conda-meta/${spec//=/-}.json"
        """);

    assertThrows(IOException.class, this::provideKubectl);

    assertTrue(Files.exists(home.resolve(client + ".ran")));
    assertFalse(cache().has(KUBECTL));
    assertFalse(Files.exists(home.resolve("my cache/nodewright/conda/kubernetes-client-1.34.3")));
  }

  @Test
  void aCachedProgramNeedsNoInstaller() throws IOException {
    cache().exclusively(() -> cache().link(KUBECTL, script("kubectl", "true")));

    assertEquals(cache().folder(), provideKubectl());
    assertFalse(cache().has(KUBECTL.at(KubernetesVersion.OLDEST)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.31", "v1.31", "1.31.4", " v1.31.4 "})
  void parsesTheUsualSpellingsOfAVersion(String text) {
    assertEquals(KubernetesVersion.V1_31, KubernetesVersion.parse(text));
  }

  @Test
  void anUnknownVersionListsTheChoices() {
    assertEquals(
        "Kubernetes version \"1.3\" is not available; use one of 1.30, 1.31, 1.32, 1.33, 1.34, 1.35, 1.36, 1.37",
        assertThrows(IllegalArgumentException.class, () -> KubernetesVersion.parse("1.3"))
            .getMessage());
  }

  private Path provideKubectl() throws IOException {
    return KubeBinaries.of(Map.of("PATH", home.toString(), "XDG_CACHE_HOME", home + "/my cache"))
        .provide(List.of(KUBECTL));
  }

  private ProgramCache cache() {
    return new ProgramCache(
        home.resolve("my cache/nodewright-kube/" + KubeProgram.KUBERNETES_VERSION));
  }

  private Path script(String name, String body) throws IOException {
    Path file = home.resolve(name);
    Files.writeString(file, "#!" + HostPrograms.path("bash") + "\n" + body);
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }
}
