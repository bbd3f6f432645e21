package io.nodewright.operator.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.nodewright.operator.connection.Connection;
import io.nodewright.operator.http.HttpCall;
import io.nodewright.operator.http.HttpCredentials;
import io.nodewright.operator.settings.InvalidSettingsException;
import io.nodewright.operator.settings.OperatorSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The proxy variables apply to each of the operator's clients. A JVM cannot change its own
/// environment, so the clients run in another.
class ProxiedClientsTest {
  @TempDir Path folder;

  @Test
  void everyClientFollowsTheSameRules() throws IOException, InterruptedException {
    assertProxied("http_proxy", "api.test", "prometheus.test", "hooks.test");
  }

  @Test
  void allProxyStillAppliesToTheApiServer() throws IOException, InterruptedException {
    assertProxied("ALL_PROXY", "api.test");
  }

  private void assertProxied(String variable, String... hosts)
      throws IOException, InterruptedException {
    Set<String> requests = ConcurrentHashMap.newKeySet();
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          try (exchange) {
            requests.add(
                exchange.getRequestURI().getHost()
                    + " "
                    + exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            exchange.sendResponseHeaders(404, -1);
          }
        });
    proxy.start();
    // An empty hosts file keeps the clients from resolving any name.
    ProcessBuilder clients =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + Files.createFile(folder.resolve("hosts")),
                "-cp",
                System.getProperty("java.class.path"),
                Clients.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile());
    clients.environment().clear();
    clients.environment().put("LANG", "C.UTF-8"); // Java needs it for non-ASCII paths
    clients
        .environment()
        .putAll(
            Map.of(
                variable,
                "a:b@127.0.0.1:" + proxy.getAddress().getPort(),
                "NO_PROXY",
                "*.corp.test, 10.0.0.0/8,::1",
                "KUBERNETES_MASTER",
                "http://api.test",
                "KUBERNETES_AUTH_TRYKUBECONFIG",
                "false",
                "KUBERNETES_AUTH_TRYSERVICEACCOUNT",
                "false",
                "AGENT_IMAGE",
                "example/agent:1",
                "PROMETHEUS_URL",
                "http://prometheus.test"));
    try {
      clients.start().waitFor();
    } finally {
      proxy.stop(0);
    }

    assertEquals(
        Stream.of(hosts).map(host -> host + " Basic YTpi").collect(Collectors.toSet()),
        requests,
        Files.readString(folder.resolve("log")));
  }

  static final class Clients {
    private Clients() {}

    static void main(String[] arguments) throws IOException, InvalidSettingsException {
      try (KubernetesClient client = Connection.open(new Interceptor() {})) {
        client.raw("/version");
      }
      IO.println(
          new PrometheusClient(OperatorSettings.from(System.getenv()).prometheus()).query("up"));
      for (String host : List.of("hooks.test", "direct.corp.test")) {
        HttpCall.send(
            HttpRequest.newBuilder(URI.create("http://" + host + "/")),
            HttpCredentials.read(Path.of(arguments[0])),
            HttpResponse.BodyHandlers.discarding());
      }
    }
  }
}
