package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests, with the real Helm and cosign, which answers of a registry let `./nodewright release`
/// publish.
@Tag("sandbox")
class ReleaseGuardTest {
  private static final String SET_UP =
      """
      set -eu
      ROOT=$PWD version=1.2.3 http=(--plain-http)
      die() { echo "$*"; exit 1; }
      . tools/lib/toolchain.sh
      . tools/lib/release.sh
      cosign=$(find_tool cosign)
      """;

  @ParameterizedTest
  @ValueSource(strings = {"MANIFEST_UNKNOWN", "NAME_UNKNOWN", "NOT_FOUND"})
  void aMissingVersionIsPublished(String code) throws Exception {
    assertEquals(new Result(0, ""), run("require_unpublished", 404, error(code)));
  }

  @ParameterizedTest
  @CsvSource({"400, DENIED", "401, DENIED", "403, DENIED", "403, NAME_UNKNOWN", "404, DENIED"})
  void anyOtherErrorStopsTheRelease(int status, String code) throws Exception {
    assertStopped(run("require_unpublished", status, error(code)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<html>404 Not Found</html>", "default backend - 404", ""})
  void a404FromAProxyStopsTheRelease(String page) throws Exception {
    assertStopped(run("require_unpublished", 404, page));
  }

  @Test
  void theRegistryIsAskedAgainBeforeThePush() throws Exception {
    assertStopped(run("release_push", 403, error("DENIED")));
  }

  private static void assertStopped(Result result) {
    assertEquals(1, result.status(), result.output());
    assertTrue(result.output().startsWith("cannot tell"), result.output());
  }

  private static String error(String code) {
    return "{\"errors\":[{\"code\":\"%s\",\"message\":\"user: not found\"}]}".formatted(code);
  }

  private static Result run(String function, int status, String body)
      throws IOException, InterruptedException {
    HttpServer registry =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    registry.createContext("/", HttpHandlers.of(200, Headers.of(), "{}"));
    registry.createContext("/v2/charts/", HttpHandlers.of(status, Headers.of(), body));
    registry.start();
    try {
      ProcessBuilder guard =
          new ProcessBuilder("bash", "-c", SET_UP + function)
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
                  "localhost:" + registry.getAddress().getPort()));
      Process process = guard.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.waitFor(), output);
    } finally {
      registry.stop(0);
    }
  }

  private record Result(int status, String output) {}
}
