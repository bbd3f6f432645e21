package io.nodewright.agent.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretMaskTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "NODEWRIGHT_SECRET_ENV", "A,B,C", "A", "ab1d", "B", "1defg", "C", "{\r\n  pässword\r\n}");

  @ParameterizedTest
  @CsvSource({
    "x ab1d y, x ***** y",
    "abab1d, ab*****",
    "ab1defg, *****",
    "ab1def, *****ef",
    "ab1, ab1",
    "a line that is longer than a fragment: ab1d., a line that is longer than a fragment: *****.",
    "{ pässword ü }, { ***** ü }"
  })
  void theResultIsTheSameForEverySizeOfRead(String printed, String expected) throws IOException {
    byte[] bytes = printed.getBytes(StandardCharsets.UTF_8);
    for (int size = 1; size <= bytes.length; size++) {

      ByteArrayOutputStream out = new ByteArrayOutputStream();
      SecretMask mask =
          new SecretMask(
              SecretMask.secretsIn(ENVIRONMENT), (masked, count) -> out.write(masked, 0, count));
      for (int at = 0; at < bytes.length; at += size) {
        mask.write(Arrays.copyOfRange(bytes, at, at + size), Math.min(size, bytes.length - at));
      }
      mask.finish();
      assertEquals(expected, out.toString(StandardCharsets.UTF_8));
    }
  }
}
