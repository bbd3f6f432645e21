package io.nodewright.sandbox.controlplane;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Reserves loopback ports for child processes, which bind them some seconds later.
public final class FreePorts {
  // Below Linux's ephemeral range, so that an outgoing connection cannot take the port first.
  private static final int FIRST = 20_000;
  private static final int END = 30_000;
  private static final int ATTEMPTS = 1000;

  /// A UDP socket for each reserved TCP port number, held until this JVM exits. Other sandboxes
  /// skip a number whose UDP port is taken.
  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  private FreePorts() {}

  /// Returns a free TCP port that no other sandbox on this machine will choose.
  public static synchronized int reserve() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(FIRST, END);
      try {
        RESERVATIONS.add(new DatagramSocket(port, loopback));
        new ServerSocket(port, 1, loopback).close();
        return port;
      } catch (BindException _) {
        // In use; try another.
      }
    }
    throw new IOException("no free loopback port between %d and %d".formatted(FIRST, END));
  }
}
