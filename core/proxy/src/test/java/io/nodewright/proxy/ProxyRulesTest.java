package io.nodewright.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `NO_PROXY` matching, which follows the rules of Go programs such as kubectl.
class ProxyRulesTest {

  @ParameterizedTest(name = "{0} with NO_PROXY={1}: {2}")
  @DisplayName("NO_PROXY matches a server by name, domain or network")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://api.example.com     | example.com           | true
          https://api.example.com     | 'x, .example.com'     | true
          https://api.example.com     | *.example.com         | true
          https://example.com         | .example.com          | false
          https://myexample.com       | example.com           | false
          https://api.example.com     | *                     | true
          https://10.1.2.3:6443       | 10.0.0.0/8            | true
          https://11.1.2.3:6443       | 10.0.0.0/8            | false
          https://10.1.2.3:6443       | 10.1.2.3              | true
          https://[fd00::1]:6443      | fd00::/8              | true
          https://example.com:6443    | example.com:6443      | true
          https://example.com:6443    | example.com:443       | false
          https://api.example.com     | .example.com:443      | true
          https://10.1.2.3:6443       | 10.1.2.3:6443         | true
          https://[fd00::1]:6443      | [fd00::1]:6443        | true
          https://[fd00::1]:6443      | fd00::1               | true
          https://localhost:6443      | ''                    | true
          https://127.0.0.1:6443      | ''                    | true
          https://api.example.com     | ''                    | false
          """)
  void spared(String server, String list, boolean spared) {
    Map<String, String> environment = Map.of("https_proxy", "proxy:3128", "NO_PROXY", list);
    assertEquals(
        spared,
        ProxyRules.of(URI.create(server), "", environment).isEmpty(),
        environment::toString);
  }
}
