package io.nodewright.systemtest.kill;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import javax.net.SocketFactory;

/// An HTTP proxy between the operator and the API server. Reads and watches are forwarded
/// unchanged; a [WriteInterceptor] decides what happens to each write. Each request uses its own
/// connection, so no connection of a killed operator is reused.
final class WriteProxy implements Closeable {

  private static final List<String> READS = List.of("GET", "HEAD", "OPTIONS");

  private final URI server;
  private final SocketFactory upstream;
  private final WriteInterceptor interceptor;
  private final ServerSocket listening;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Phaser writesInFlight = new Phaser(1);

  /// @param apiServer the admin client configuration
  WriteProxy(Config apiServer, WriteInterceptor interceptor) throws IOException {
    this.server = URI.create(apiServer.getMasterUrl());
    this.interceptor = interceptor;
    try {
      this.upstream = SSLUtils.sslContext(apiServer).getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IOException("no TLS to " + server, e);
    }
    this.listening = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  /// A kubeconfig that points to this proxy. It needs no credentials, because the proxy
  /// authenticates as the admin.
  String kubeconfig() {
    return """
        apiVersion: v1
        kind: Config
        clusters: [{name: proxy, cluster: {server: "http://127.0.0.1:%d"}}]
        users: [{name: proxy, user: {}}]
        contexts: [{name: proxy, context: {cluster: proxy, user: proxy}}]
        current-context: proxy
        """
        .formatted(listening.getLocalPort());
  }

  /// Waits until the API server has answered every write that was sent to it.
  void awaitWrites() {
    writesInFlight.arriveAndAwaitAdvance();
  }

  @Override
  public void close() throws IOException {
    listening.close();
    threads.shutdownNow();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        threads.execute(() -> serve(client));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client) {
    try (client) {
      client.setTcpNoDelay(true);
      ProxiedRequest request = ProxiedRequest.read(client.getInputStream());
      if (READS.contains(request.method())) {
        relay(request, client);
      } else {
        write(request, client);
      }
    } catch (IOException e) {
      // One side disconnected; the other is closed too.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(ProxiedRequest request, Socket client)
      throws IOException, InterruptedException {
    WriteRequest write = new WriteRequest(request.method(), request.path(), request.text());
    switch (interceptor.intercept(write)) {
      case PASSES -> client.getOutputStream().write(answer(request));
      case DIES_BEFORE -> interceptor.awaitDrop();
      case DIES_AFTER -> {
        byte[] answer = answer(request);
        if (new String(answer, 0, 12, StandardCharsets.US_ASCII).startsWith("HTTP/1.1 2")) {
          interceptor.stored(write);
          interceptor.awaitDrop();
        } else {
          interceptor.refused(write);
          client.getOutputStream().write(answer);
        }
      }
    }
  }

  private byte[] answer(ProxiedRequest request) throws IOException {
    writesInFlight.register();
    try (Socket api = connect()) {
      request.send(api.getOutputStream(), server.getAuthority());
      return api.getInputStream().readAllBytes();
    } finally {
      writesInFlight.arriveAndDeregister();
    }
  }

  /// Copies bytes in both directions until one side closes. Works for plain responses, watches and
  /// WebSockets.
  private void relay(ProxiedRequest request, Socket client) throws IOException {
    try (Socket api = connect()) {
      request.send(api.getOutputStream(), server.getAuthority());
      threads.execute(() -> pump(client, api));
      api.getInputStream().transferTo(client.getOutputStream());
    }
  }

  /// Copies until `from` closes, as when the operator is killed, and then closes `to`.
  private static void pump(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side disconnected.
    }
  }

  private Socket connect() throws IOException {
    Socket socket = upstream.createSocket(server.getHost(), server.getPort());
    socket.setTcpNoDelay(true);
    return socket;
  }
}
