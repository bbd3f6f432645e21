package io.nodewright.cli;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;

/// A SOCKS 5 and HTTP proxy that forwards every connection to one server, whatever address was
/// requested.
final class FakeProxy implements AutoCloseable {

  private static final int SOCKS = 5;

  private final ServerSocket listener;
  private final URI server;
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /// @param server the URL to forward to
  FakeProxy(String server) {
    this(server, ServerSocketFactory.getDefault());
  }

  FakeProxy(String server, ServerSocketFactory sockets) {
    try {
      this.server = URI.create(server);
      listener = sockets.createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::serve);
  }

  /// The proxy's `host:port`.
  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /// The request of each connection: the target address, and any `Proxy-Authorization` header.
  List<String> requests() {
    return List.copyOf(requests);
  }

  private void serve() {
    while (true) {
      try {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> forward(client));
      } catch (IOException e) {
        return; // the proxy was closed
      }
    }
  }

  private void forward(Socket client) {
    try (client;
        Socket upstream = new Socket(server.getHost(), server.getPort())) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      int first = in.read();
      if (first == SOCKS) {
        socks(in, client);
      } else {
        String head = (char) first + head(in);
        requests.add(
            head.lines()
                .filter(line -> line.matches("(GET|CONNECT|Proxy-Authorization:) .*"))
                .collect(Collectors.joining("; ")));
        if (head.startsWith("CONNECT")) {
          client
              .getOutputStream()
              .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        } else {
          upstream.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
        }
      }
      Thread.ofVirtual().start(() -> copy(upstream, client));
      copy(client, upstream);
    } catch (IOException e) {
      // the client disconnected
    }
  }

  /// Performs the SOCKS 5 handshake (RFC 1928), for a domain name and without authentication.
  private void socks(DataInputStream in, Socket client) throws IOException {
    in.readNBytes(in.read());
    client.getOutputStream().write(new byte[] {SOCKS, 0});
    in.readNBytes(4);
    String name = new String(in.readNBytes(in.read()), StandardCharsets.UTF_8);
    requests.add(name + ":" + in.readUnsignedShort());
    client.getOutputStream().write(new byte[] {SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0});
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (!head.toString().endsWith("\r\n\r\n")) {
      head.append((char) in.read());
    }
    return head.toString();
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
      to.shutdownOutput();
    } catch (IOException e) {
      // one side closed the connection
    }
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
