package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests, with the real Helm, which answers of a registry let `./nodewright release` publish.
@Tag("sandbox")
class ReleaseGuardTest {

  @ParameterizedTest
  @CsvSource({"404, true", "401, false", "403, false", "400, false"})
  void onlyAMissingVersionIsPublished(int status, boolean publishes) throws Exception {
    HttpServer registry =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    registry.createContext(
        "/",
        HttpHandlers.of(
            status,
            Headers.of(),
            "{\"errors\":[{\"code\":\"DENIED\",\"message\":\"user: not found\"}]}"));
    registry.start();
    try {
      ProcessBuilder guard =
          new ProcessBuilder(
                  "bash",
                  "-c",
                  ". tools/lib/release.sh; die() { echo \"$*\"; exit 1; }; require_unpublished")
              .directory(Helm.CHART.resolve("..").toFile());
      guard
          .environment()
          .putAll(
              Map.of(
                  "helm",
                  KubeBinaries.of(System.getenv())
                      .provide(List.of(KubeProgram.HELM))
                      .resolve("helm")
                      .toString(),
                  "registry",
                  "localhost:" + registry.getAddress().getPort(),
                  "version",
                  "1.2.3",
                  "http",
                  "--plain-http"));
      Process process = guard.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertEquals(publishes, process.waitFor() == 0, output);
      assertEquals(!publishes, output.startsWith("cannot tell"), output);
    } finally {
      registry.stop(0);
    }
  }
}
