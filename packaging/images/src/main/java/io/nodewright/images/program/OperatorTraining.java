package io.nodewright.images.program;

import io.nodewright.images.process.Folders;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The operator's AOT training run: starts it against an empty fake cluster, waits until it is
/// ready, and shuts it down.
final class OperatorTraining implements ImageDefinition.AotTraining {
  private static final Duration READY_WITHIN = Duration.ofMinutes(3);
  private static final long PAUSE_MILLIS = 100;

  @Override
  public void run(List<String> java) throws IOException {
    Path folder = Files.createTempDirectory("nodewright-operator");
    try (TrainingApiServer server = new TrainingApiServer(_ -> Optional.empty())) {
      Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.tokenKubeconfig());
      String probe = "127.0.0.1:" + freePort();
      Path log = folder.resolve("log");
      Map<String, String> environment = new TreeMap<>();
      environment.put("PATH", "/usr/bin:/bin");
      environment.put("NAMESPACE", "nodewright");
      environment.put("AGENT_IMAGE", "nodewright/agent:training");
      environment.put("KUBECONFIG", kubeconfig.toString());
      environment.put("PROBE_PORT", probe);
      environment.put("METRICS_PORT", "127.0.0.1:" + freePort());
      environment.put("ENABLE_WEBHOOKS", "false"); // the port is fixed and may be in use
      Process process = TrainingRun.start(java, environment, log);
      boolean ready = awaitReady(process, URI.create("http://" + probe + "/readyz"));
      process.destroy();
      TrainingRun.awaitEnd(process);
      if (!ready) {
        throw new IOException(
            "the operator did not become ready during AOT training: " + TrainingRun.logTail(log));
      }
    } finally {
      Folders.remove(folder);
    }
  }

  private static boolean awaitReady(Process process, URI probe) throws IOException {
    Instant end = Instant.now().plus(READY_WITHIN);
    while (process.isAlive() && Instant.now().isBefore(end)) {
      if (answers(probe)) {
        return true;
      }
      try {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }
    return false;
  }

  private static boolean answers(URI probe) {
    try {
      HttpURLConnection asked = (HttpURLConnection) probe.toURL().openConnection();
      asked.setReadTimeout((int) Duration.ofSeconds(3).toMillis());
      return asked.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false; // not listening yet
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
