package io.nodewright.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/// A local port that refuses connections: bound by this process, but not listening.
final class ClosedPort {

  private static final Socket RESERVED = new Socket();

  static final String ADDRESS = reserve();

  private ClosedPort() {}

  private static String reserve() {
    try {
      RESERVED.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      return "127.0.0.1:" + RESERVED.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
