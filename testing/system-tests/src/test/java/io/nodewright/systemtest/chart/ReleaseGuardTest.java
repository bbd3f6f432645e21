package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

  @Test
  void aRealRegistryGetsEachVersionOnlyOnce(@TempDir Path directory) throws Exception {
    String address = OperatorProcess.freeAddress();
    Process registry = startRegistry(directory, address);
    try {
      Await.until("the registry listens", Duration.ofMinutes(1), () -> listens(address));
      assertEquals(new Result(0, ""), run("require_unpublished", address));
      pushChart(directory, address, "1.2.2");
      assertEquals(new Result(0, ""), run("require_unpublished", address));
      pushChart(directory, address, "1.2.3");
      assertEquals(
          new Result(1, address + " already has version 1.2.3; raise <revision> in pom.xml\n"),
          run("require_unpublished", address));
    } finally {
      registry.destroyForcibly().waitFor();
    }
  }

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
    assertEquals(2, result.output().split("/charts/nodewright", -1).length, result.output());
  }

  private static Process startRegistry(Path directory, String address) throws IOException {
    Path config =
        Files.writeString(
            directory.resolve("config.yml"),
            "{version: 0.1, storage: {inmemory: {}}, http: {addr: '%s'}}".formatted(address));
    ProcessBuilder registry =
        new ProcessBuilder(program(KubeProgram.REGISTRY), "serve", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    registry.environment().clear();
    registry.environment().put("OTEL_TRACES_EXPORTER", "none");
    return ChildProcesses.start(registry);
  }

  private static boolean listens(String address) {
    try (InputStream _ = URI.create("http://" + address + "/v2/").toURL().openStream()) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static void pushChart(Path directory, String address, String version) throws IOException {
    Helm helm = new Helm(directory);
    helm.run("package", Helm.CHART.toString(), "--version", version, "-d", directory.toString());
    String archive = directory.resolve("nodewright-" + version + ".tgz").toString();
    Helm.Result pushed = helm.run("push", archive, "oci://" + address + "/charts", "--plain-http");
    assertEquals(0, pushed.status(), pushed.err());
  }

  private static String program(KubeProgram program) throws IOException {
    return KubeBinaries.of(System.getenv())
        .provide(List.of(program))
        .resolve(program.name())
        .toString();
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
      return run(function, "localhost:" + registry.getAddress().getPort());
    } finally {
      registry.stop(0);
    }
  }

  private static Result run(String function, String registry)
      throws IOException, InterruptedException {
    ProcessBuilder guard =
        new ProcessBuilder("bash", "-c", SET_UP + function)
            .directory(Helm.CHART.resolve("..").toFile());
    guard.environment().putAll(Map.of("helm", program(KubeProgram.HELM), "registry", registry));
    Process process = guard.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  private record Result(int status, String output) {}
}
