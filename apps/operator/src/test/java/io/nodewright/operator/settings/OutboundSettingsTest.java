package io.nodewright.operator.settings;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutboundSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NOTIFICATIONS | chat=teams | use SECRET=cloudevents or SECRET=slack",
        "NOTIFICATIONS | chat=slack,chat=cloudevents | chat appears twice",
        "NOTIFICATIONS | https://example.com/hidden=slack | not a valid object name",
        "NOTIFICATIONS_CLUSTER_NAME | <!here> | not a valid object name",
        "ALERTMANAGER_URL | http://me:hidden@example.com | without credentials",
        "PROMETHEUS_URL | http://example.com?key=hidden | without credentials or a query"
      })
  void aBadValueIsRefusedWithoutQuotingACredential(String name, String value, String problem) {
    Map<String, String> environment = Map.of("AGENT_IMAGE", "agent:1", name, value);
    String message =
        String.valueOf(
            assertThrows(InvalidSettingsException.class, () -> OperatorSettings.from(environment))
                .getMessage());
    assertTrue(message.contains(name) && message.contains(problem), message);
    assertFalse(message.contains("hidden"), message);
  }
}
