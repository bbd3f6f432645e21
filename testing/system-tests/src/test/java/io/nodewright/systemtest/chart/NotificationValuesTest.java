package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that the chart mounts a receiver's Secret where the operator looks for it.
@Tag("sandbox")
@Tag("slow")
class NotificationValuesTest {
  private static final List<String> VALUES =
      List.of("notifications[0].secret=chat", "notifications[0].format=slack");

  @Test
  void aSecretThatIsCreatedAfterTheInstallIsUsed() throws IOException {
    List<String> bodies = new CopyOnWriteArrayList<>();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    try (TestFolder folder = new TestFolder();
        Sandbox sandbox =
            TestSandboxes.startForOperator(
                SandboxOptions.in(folder.resolve("sandbox")).withNodes(0).withHollowNodes(1));
        OperatorProcess _ = ChartRelease.install(sandbox, VALUES).startOperator()) {
      sandbox.apply(
          """
          apiVersion: v1
          kind: Secret
          metadata: {name: chat, namespace: %s}
          stringData: {url: "http://127.0.0.1:%d/"}
          """
              .formatted(OperatorProcess.NAMESPACE, receiver.getAddress().getPort()));
      sandbox.apply(
          """
          apiVersion: nodewright.nvidia.com/v1alpha1
          kind: NodeWright
          metadata: {name: gpu-tuning}
          spec: {packages: {motd: {version: 1.0.0, image: nodewright.local/motd}}}
          """);

      Await.until("a notification arrives", Duration.ofMinutes(2), () -> !bodies.isEmpty());

      assertTrue(bodies.getFirst().contains("gpu-tuning"), bodies::toString);
    } finally {
      receiver.stop(0);
    }
  }
}
