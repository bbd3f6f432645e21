package io.nodewright.systemtest.resilience;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A TCP proxy to a local port that can lose its connections without closing them, as a load
/// balancer or NAT gateway does.
final class BlackholeProxy implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();

  BlackholeProxy(int targetPort) throws IOException {
    Thread.startVirtualThread(() -> accept(targetPort));
  }

  String url() {
    return "https://127.0.0.1:" + server.getLocalPort();
  }

  /// Discards all further traffic on the open connections. New connections still work.
  void silence() {
    silenced.addAll(sockets);
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void accept(int targetPort) {
    try {
      while (true) {
        Socket client = server.accept();
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        sockets.addAll(List.of(client, target));
        Thread.startVirtualThread(() -> forward(client, target));
        Thread.startVirtualThread(() -> forward(target, client));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private void forward(Socket from, Socket to) {
    byte[] buffer = new byte[8192];
    try {
      for (int n; (n = from.getInputStream().read(buffer)) >= 0; ) {
        if (!silenced.contains(from)) {
          to.getOutputStream().write(buffer, 0, n);
        }
      }
    } catch (IOException e) {
      // One side closed its connection.
    }
  }
}
