package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.binaries.DebianPackages;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A real Alertmanager on a loopback port, with clustering off.
public final class LocalAlertmanager implements AutoCloseable {
  private final HttpClient client = HttpClient.newHttpClient();
  private final String address = OperatorProcess.freeAddress();
  private final Process process;

  public LocalAlertmanager(Path folder) throws IOException {
    assumeTrue(
        System.getenv("ALERTMANAGER") != null || DebianPackages.available(),
        "without apt, set ALERTMANAGER to the path of an Alertmanager");
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            "{route: {receiver: none}, receivers: [{name: none}]}");
    Path log = folder.resolve("alertmanager.log");
    process =
        ChildProcesses.start(
            new ProcessBuilder(
                    RolloutCluster.project()
                        .resolve("tools/alertmanager")
                        .toAbsolutePath()
                        .toString(),
                    "--config.file=" + config,
                    "--storage.path=" + folder.resolve("alertmanager"),
                    "--web.listen-address=" + address,
                    "--cluster.listen-address=")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile()));
    Await.until(
        "Alertmanager is ready", Duration.ofMinutes(5), () -> !process.isAlive() || ready());
    assertTrue(process.isAlive(), Files.readString(log));
  }

  public String url() {
    return "http://" + address;
  }

  /// All silences, including expired ones.
  List<JsonNode> silences() {
    return send(request("silences")).valueStream().toList();
  }

  /// Fires an alert with these labels, and returns whether Alertmanager mutes it.
  public boolean mutes(Map<String, String> labels) {
    String alerts = JsonMapper.shared().writeValueAsString(List.of(Map.of("labels", labels)));
    send(
        request("alerts")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(alerts)));
    JsonNode wanted = JsonMapper.shared().valueToTree(labels);
    JsonNode alert =
        send(request("alerts"))
            .valueStream()
            .filter(each -> each.path("labels").equals(wanted))
            .findFirst()
            .orElseThrow();
    return !alert.at("/status/silencedBy").isEmpty();
  }

  private boolean ready() {
    try {
      return send(request("status")).has("config");
    } catch (CompletionException _) {
      return false;
    }
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(url() + "/api/v2/" + path));
  }

  private JsonNode send(HttpRequest.Builder request) {
    HttpResponse<String> response =
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    assertEquals(200, response.statusCode(), response.body());
    return JsonMapper.shared().readTree(response.body());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    client.close();
  }
}
