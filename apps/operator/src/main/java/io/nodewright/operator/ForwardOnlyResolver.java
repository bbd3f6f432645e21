package io.nodewright.operator;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/// Turns off reverse DNS lookups in this JVM, which loads the class as a service.
///
/// The JDK's HTTPS server looks up each client's name before the handshake, and has no setting
/// against it. While the cluster's DNS does not answer, that outlasts a webhook's timeout and
/// blocks a carrier of the virtual threads.
public final class ForwardOnlyResolver extends InetAddressResolverProvider {
  @Override
  public InetAddressResolver get(Configuration configuration) {
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        return configuration
            .builtinResolver()
            .lookupByName(host, AddressOrder.of(host, policy, AddressOrder.ownAddresses()));
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        throw new UnknownHostException("reverse lookups are disabled");
      }
    };
  }

  @Override
  public String name() {
    return "forward-only";
  }
}
