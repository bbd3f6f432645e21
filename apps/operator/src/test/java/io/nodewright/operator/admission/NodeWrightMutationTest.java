package io.nodewright.operator.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class NodeWrightMutationTest {
  @ParameterizedTest
  @CsvSource({
    "600, needs a unit",
    "1.5, needs a unit",
    "\"600\", is not a duration",
    "\"-1d\", is not a duration"
  })
  void namesTheFieldAndItsValue(String value, String problem) {
    assertEquals(
        "spec.packages.app.stageTimeout: %s %s; use e.g. 90s, 10m or 1h30m"
            .formatted(value, problem),
        refusal("0", value));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "null", "\"0\"", "\"1h30m\""})
  void acceptsZeroAndDurations(String value) {
    assertEquals("", refusal("null", value));
  }

  @Test
  void toleratesAMalformedValueThatIsAlreadyStored() {
    assertEquals("", refusal("\"1d\"", "\"1d\""));
  }

  private static String refusal(String stored, String value) {
    return new NodeWrightMutation()
        .admit(new AdmissionRequest("uid", "UPDATE", "nw", withTimeout(value), withTimeout(stored)))
        .refusal();
  }

  private static JsonNode withTimeout(String value) {
    return JsonMapper.shared()
        .readTree("{\"spec\": {\"packages\": {\"app\": {\"stageTimeout\": %s}}}}".formatted(value));
  }
}
