package io.nodewright.operator.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Parsing of `PROMETHEUS_HEADERS`.
class PrometheusHeadersTest {

  @Test
  void headersAreReadAndOnlyTheirNamesAreLogged() throws InvalidSettingsException {
    OperatorSettings settings = read("X-Scope-OrgID: a|b\n\n X-Api-Key:c: d, e\n");
    assertEquals(
        Map.of("X-Scope-OrgID", "a|b", "X-Api-Key", "c: d, e"), settings.prometheus().headers());
    assertEquals(
        "X-Scope-OrgID: [redacted], X-Api-Key: [redacted]",
        settings.effective().get("PROMETHEUS_HEADERS"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "X-Scope-OrgID=hidden | one \"Name: value\" per line",
        "Two Words: hidden | not a list of HTTP headers",
        "X-Scope-OrgID: | the value of X-Scope-OrgID is empty",
        "X-Scope-OrgID: hiddené | not printable ASCII",
        "'A: hidden\na: hidden' | a appears twice",
        "host: hidden | host belongs to the HTTP client",
        "Authorization: Bearer hidden | in the Secret that prometheusSecret or alertmanagerSecret names"
      })
  void aBadHeaderIsRefusedWithoutQuotingItsValue(String text, String problem) {
    String message =
        String.valueOf(assertThrows(InvalidSettingsException.class, () -> read(text)).getMessage());
    assertTrue(message.contains("PROMETHEUS_HEADERS") && message.contains(problem), message);
    assertFalse(message.contains("hidden"), message);
  }

  private static OperatorSettings read(String headers) throws InvalidSettingsException {
    return OperatorSettings.from(
        Map.of("AGENT_IMAGE", "example.com/agent:7.0.0", "PROMETHEUS_HEADERS", headers));
  }
}
