package io.nodewright.operator.settings;

import java.net.InetSocketAddress;

/// The address that one of the operator's servers listens on, if it is enabled.
public sealed interface ListenAddress {

  record Disabled() implements ListenAddress {}

  /// A server that listens on a TCP port.
  ///
  /// @param host a name or address; empty for all interfaces
  /// @param port 1 to 65535
  record HostPort(String host, int port) implements ListenAddress {

    public InetSocketAddress address() {
      return host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
    }
  }
}
