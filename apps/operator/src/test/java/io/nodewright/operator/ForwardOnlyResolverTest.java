package io.nodewright.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ForwardOnlyResolverTest {
  /// This is the call that the JDK's HTTPS server makes. A lookup would find `localhost`.
  @Test
  void aClientsAddressIsNotLookedUp() {
    var client = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 1);
    assertEquals("127.0.0.1", client.getHostName());
  }

  @Test
  void namesAreResolved() throws UnknownHostException {
    assertTrue(InetAddress.getByName("localhost").isLoopbackAddress());
  }
}
