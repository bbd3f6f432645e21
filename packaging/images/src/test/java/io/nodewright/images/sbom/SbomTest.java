package io.nodewright.images.sbom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.nodewright.images.debian.DebianPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SbomTest {
  @TempDir private Path folder;

  @Test
  @DisplayName("a Debian package URL encodes the epoch's colon and a plus sign")
  void debian() throws IOException {
    SbomComponent component =
        SbomComponent.of(
            new DebianPackage("zlib1g", "1:1.2.13+dfsg-1", "amd64", file("z.deb")), "debian-12");
    assertEquals(
        "pkg:deb/debian/zlib1g@1%3A1.2.13%2Bdfsg-1?arch=amd64&distro=debian-12", component.purl());
  }

  @Test
  @DisplayName("a jar's coordinates come from its path in a Maven repository")
  void jar() throws IOException {
    SbomComponent component =
        SbomComponent.ofJar(
            Path.of("io/fabric8/kubernetes-client/8.0.0/kubernetes-client-8.0.0.jar"),
            file("k.jar"));
    assertEquals("pkg:maven/io.fabric8/kubernetes-client@8.0.0?type=jar", component.purl());
    assertEquals("io.fabric8", component.group());
  }

  @Test
  @DisplayName("a path that is not in Maven repository layout is rejected")
  void noJar() {
    assertThrows(IOException.class, () -> SbomComponent.ofJar(Path.of("x.jar"), file("x.jar")));
  }

  @Test
  @DisplayName("the SBOM is deterministic CycloneDX 1.6")
  void list() throws IOException {
    SbomComponent java = SbomComponent.ofJava("Example", "25.0.3+9-LTS");
    String text = new Sbom("nodewright/agent:1", List.of(java)).text();
    assertEquals(text, new Sbom("nodewright/agent:1", List.of(java)).text());
    JsonNode list = new JsonMapper().readTree(text);
    assertEquals("CycloneDX", list.path("bomFormat").asString(""));
    assertEquals("1.6", list.path("specVersion").asString(""));
    assertEquals(
        "nodewright/agent", list.path("metadata").path("component").path("name").asString(""));
    assertEquals("25.0.3+9-LTS", list.path("components").path(0).path("version").asString(""));
  }

  private Path file(String name) throws IOException {
    return Files.writeString(folder.resolve(name), "content");
  }
}
