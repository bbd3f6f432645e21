package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A real Prometheus server with one critical alert, which fires until it is resolved.
final class LocalPrometheus implements AutoCloseable {
  private static final String RULES =
      """
      groups:
        - name: test
          rules: [{alert: EtcdDown, expr: "vector(%d) > 0", labels: {severity: critical}}]
      """;

  private final HttpClient client = HttpClient.newHttpClient();
  private final String address;
  private final Path rules;
  private final Process process;

  LocalPrometheus(Path folder, String address) throws IOException {
    this.address = address;
    rules = Files.writeString(folder.resolve("rules.yml"), RULES.formatted(1));
    Files.writeString(
        folder.resolve("prometheus.yml"),
        "{global: {evaluation_interval: 500ms}, rule_files: [rules.yml]}");
    Path program =
        KubeBinaries.of(System.getenv())
            .provide(List.of(KubeProgram.PROMETHEUS))
            .resolve("prometheus");
    process =
        new ProcessBuilder(
                program.toString(), "--web.listen-address=" + address, "--web.enable-lifecycle")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
  }

  void awaitAlert() {
    Await.until(
        "the alert fires",
        Duration.ofMinutes(2),
        () -> post("/api/v1/query?query=ALERTS").contains("firing"));
  }

  void resolveAlert() throws IOException {
    Files.writeString(rules, RULES.formatted(0));
    assertEquals("", post("/-/reload"));
  }

  private String post(String path) {
    return client
        .sendAsync(
            HttpRequest.newBuilder(URI.create("http://" + address + path))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .thenApply(HttpResponse::body)
        .exceptionally(Throwable::toString)
        .join();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    client.close();
  }
}
