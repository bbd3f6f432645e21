package io.nodewright.systemtest.proxy;

import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.nodewright.sandbox.Sandbox;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLContext;

/// An HTTPS proxy on the loopback address that injects [NetworkFaults] between the operator and a
/// sandbox's API server.
///
/// It terminates TLS only to tell requests and watches apart. It changes no byte and has no
/// credentials, so the operator keeps its connection pool and its ServiceAccount's permissions.
final class FaultyProxy implements Closeable {

  private final URI apiServer;
  private final SSLContext serverTls;
  private final SSLContext clientTls = SSLContext.getInstance("TLS");
  private final NetworkFaults faults;
  private final HeldWatches held = new HeldWatches();
  private final ServerSocket listening = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  FaultyProxy(Sandbox sandbox, NetworkFaults faults) throws IOException, GeneralSecurityException {
    this.faults = faults;
    apiServer = URI.create(sandbox.clientConfig().getMasterUrl());
    serverTls = sandbox.controlPlane().serverTls();
    clientTls.init(null, SSLUtils.trustManagers(sandbox.clientConfig()), null);
    threads.execute(this::accept);
  }

  String url() {
    return "https://localhost:" + listening.getLocalPort();
  }

  /// Delivers no event of `resource`, such as `jobs`, until the hold is closed. The watches stay
  /// open, and new ones are held too.
  HeldWatches.Hold holdWatches(String resource) {
    return held.hold(resource);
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
    } catch (IOException | RejectedExecutionException _) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client) {
    String host = apiServer.getHost();
    try (client;
        Socket server = new Socket(host, apiServer.getPort())) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      new FaultyConnection(
              serverTls.getSocketFactory().createSocket(client, null, true),
              clientTls.getSocketFactory().createSocket(server, host, server.getPort(), true),
              faults,
              held)
          .relayUntilCut();
      // Only the TCP sockets are closed, so neither side gets TLS's orderly shutdown.
    } catch (IOException _) {
      // The API server is unavailable, which the client sees as a cut connection.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
