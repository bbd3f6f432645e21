package io.nodewright.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressOrderTest {
  @ParameterizedTest
  @CsvSource({
    "metrics, 10.0.0.7, true",
    "metrics, 127.0.0.1, false",
    "metrics, 169.254.172.2, false",
    "localhost, 127.0.0.1, true"
  })
  void ipv4ComesFirstOnlyWhereItCanBeReached(String host, String ownIpv4, boolean first) {
    int both = LookupPolicy.IPV4 | LookupPolicy.IPV6;
    LookupPolicy usual = LookupPolicy.of(both | LookupPolicy.IPV4_FIRST);
    List<InetAddress> own =
        List.of(InetAddress.ofLiteral(ownIpv4), InetAddress.ofLiteral("fd00::7"));

    assertEquals(
        first ? usual.characteristics() : both,
        AddressOrder.of(host, usual, own).characteristics());
  }
}
