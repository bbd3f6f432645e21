package io.nodewright.systemtest.kill;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A raw HTTP request received by the proxy.
final class ProxiedRequest {

  private static final List<String> CONNECTION_HEADERS =
      List.of("host", "connection", "upgrade", "http2-settings");

  private final String method;
  private final String target;
  private final List<String> headers;
  private final byte[] body;

  private ProxiedRequest(String method, String target, List<String> headers, byte[] body) {
    this.method = method;
    this.target = target;
    this.headers = headers;
    this.body = body;
  }

  /// Reads the first request of a connection.
  ///
  /// @throws IOException if the connection closes without a complete one
  static ProxiedRequest read(InputStream from) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line = line(from); !line.isEmpty(); line = line(from)) {
      lines.add(line);
    }
    if (lines.isEmpty()) {
      throw new IOException("the connection closed without a request");
    }
    String start = lines.removeFirst();
    int length = 0;
    for (String header : lines) {
      String name = nameOf(header);
      if (name.equals("content-length")) {
        length = Integer.parseInt(header.substring(header.indexOf(':') + 1).trim());
      }
      if (name.equals("transfer-encoding")) {
        throw new IllegalStateException("chunked requests are not supported: " + start);
      }
    }
    // A kill can cut the body short, and the API server would wait a minute for the rest.
    byte[] body = new byte[length];
    new DataInputStream(from).readFully(body);
    int first = start.indexOf(' ');
    return new ProxiedRequest(
        start.substring(0, first), start.substring(first + 1, start.lastIndexOf(' ')), lines, body);
  }

  String method() {
    return method;
  }

  String path() {
    return URI.create(target).getPath();
  }

  String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /// Forwards the request. Except for a WebSocket, adds `Connection: close`, so that the response
  /// ends with the connection.
  void send(OutputStream to, String host) throws IOException {
    boolean webSocket =
        headers.stream().anyMatch(h -> h.toLowerCase(Locale.ROOT).equals("upgrade: websocket"));
    StringBuilder head = new StringBuilder("%s %s HTTP/1.1".formatted(method, target));
    head.append("\r\nHost: ").append(host);
    for (String header : headers) {
      if (webSocket
          ? !nameOf(header).equals("host")
          : !CONNECTION_HEADERS.contains(nameOf(header))) {
        head.append("\r\n").append(header);
      }
    }
    head.append(webSocket ? "" : "\r\nConnection: close").append("\r\n\r\n");
    to.write(head.toString().getBytes(StandardCharsets.US_ASCII));
    to.write(body);
    to.flush();
  }

  private static String nameOf(String header) {
    return header.substring(0, header.indexOf(':')).toLowerCase(Locale.ROOT);
  }

  private static String line(InputStream from) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = from.read(); c >= 0 && c != '\n'; c = from.read()) {
      if (c != '\r') {
        line.write(c);
      }
    }
    return line.toString(StandardCharsets.US_ASCII);
  }
}
