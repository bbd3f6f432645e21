package io.nodewright.sandbox.pod;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// The kubelet endpoint behind `kubectl logs`, shared by all nodes. It listens on loopback and
/// requires a client certificate from the cluster CA.
public final class ContainerLogServer implements AutoCloseable {
  private static final Pattern PATH = Pattern.compile("/containerLogs/([^/]+)/([^/]+)/([^/]+)");

  private final KubernetesClient client;
  private final Path logs;
  private final HttpsServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /// Starts serving the pod log directories in `logs` on a free port.
  public ContainerLogServer(KubernetesClient client, Path logs, SSLContext tls) throws IOException {
    this.client = client;
    this.logs = logs;
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = tls.getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  /// The port that nodes advertise as their kubelet's.
  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try {
      Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
      if (!path.matches()) {
        throw new IllegalArgumentException("sandbox nodes serve only container logs");
      }
      LogQuery query = LogQuery.parse(exchange.getRequestURI());
      PodResource pod = client.pods().inNamespace(path.group(1)).withName(path.group(2));
      stream(pod, path.group(3), query, exchange);
    } catch (IllegalArgumentException e) {
      exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_REQUEST, 0);
      exchange
          .getResponseBody()
          .write(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      exchange.close();
    }
  }

  private void stream(PodResource resource, String container, LogQuery query, HttpExchange exchange)
      throws IOException, InterruptedException {
    Pod pod = resource.require();
    int attempt = status(pod, container).map(status -> attempt(status, query)).orElse(-1);
    if (attempt < 0) {
      throw new IllegalArgumentException(
          "container \"%s\" in pod \"%s\" %s"
              .formatted(
                  container,
                  pod.getMetadata().getName(),
                  query.previous() ? "has no previous run" : "is waiting to start"));
    }
    exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
    Path file = PodFolders.logOf(pod, container, attempt, logs);
    if (Files.exists(file)) { // simulated containers have no output
      query.copy(file, exchange.getResponseBody(), () -> running(resource, container, attempt));
    }
  }

  /// The run that `query` asks for, counted from 0; negative if there is none.
  private static int attempt(ContainerStatus status, LogQuery query) {
    if (status.getState().getWaiting() != null) {
      boolean ran = status.getLastState() != null && status.getLastState().getTerminated() != null;
      return ran ? status.getRestartCount() : -1;
    }
    return status.getRestartCount() - (query.previous() ? 1 : 0);
  }

  private static boolean running(PodResource resource, String container, int attempt) {
    return Optional.ofNullable(resource.get())
        .flatMap(pod -> status(pod, container))
        .filter(
            status -> status.getRestartCount() == attempt && status.getState().getRunning() != null)
        .isPresent();
  }

  private static Optional<ContainerStatus> status(Pod pod, String container) {
    return Stream.concat(
            pod.getStatus().getInitContainerStatuses().stream(),
            pod.getStatus().getContainerStatuses().stream())
        .filter(status -> status.getName().equals(container))
        .findFirst();
  }
}
