package io.nodewright.agent.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportedValuesTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 7, 4096})
  void valuesDisplaceNoMessageHoweverTheOutputIsSplit(int chunk) {
    String pin = "nodewright.pin=" + "x".repeat(2500);
    byte[] output =
        ("nodewright.nvidia.com is down\n" + pin + "\n\na nodewright.held=1\nnode")
            .getBytes(StandardCharsets.UTF_8);
    OutputTail messages = new OutputTail();
    ReportedValues values = new ReportedValues(messages);

    for (int from = 0; from < output.length; from += chunk) {
      values.append(
          Arrays.copyOfRange(output, from, from + chunk), Math.min(chunk, output.length - from));
    }
    values.finish();

    assertEquals(List.of(pin), values.lines());
    assertEquals(
        List.of("nodewright.nvidia.com is down", "a nodewright.held=1", "node"), messages.lines());
  }
}
